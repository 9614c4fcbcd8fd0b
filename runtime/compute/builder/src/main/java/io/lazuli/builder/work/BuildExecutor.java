package io.lazuli.builder.work;

import io.lazuli.api.ApiException;
import io.lazuli.fabric.service.LocalAgent;
import io.lazuli.host.StartFailure;
import io.lazuli.host.agent.HostParts;
import io.lazuli.host.code.Errors;
import io.lazuli.host.log.LineStream;
import io.lazuli.kernel.Asking;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.Failures;
import io.lazuli.packing.PackingException;
import io.lazuli.packing.recipe.Language;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.periodic.Periodic;
import io.lazuli.spec.agent.ImageSupport;
import io.lazuli.spec.conf.InvalidPackageException;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.Tenancy;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Executes builds on this node. It makes no file and starts no process until it is asked to. Any thread; blocks. */
public final class BuildExecutor {

    private static final Logger LOG = LoggerFactory.getLogger(BuildExecutor.class);
    private static final Duration SWEEP_INTERVAL = Duration.ofSeconds(30);
    private static final Duration AGENT_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(30);
    /** An exception is not logged whole, because its messages may have secrets. */
    private static final int LOGGED_FRAMES = 8;
    private static final InstanceKey PROBE = new InstanceKey("toolchains", Workspace.ROLE, 0);

    private final BuildLimits limits;
    private final Supplier<HostParts> host;
    private final BuildDirectories directories;
    private final BuildCaches caches;
    private final BuildSpace space;

    /** @param background removes the files of ended builds */
    public BuildExecutor(BuildLimits limits, Path data, Supplier<HostParts> host, Clock clock, Executor background) {
        this.limits = limits;
        this.host = host;
        this.directories = new BuildDirectories(data.toAbsolutePath());
        this.caches = new BuildCaches(data.toAbsolutePath(), directories, limits, clock, BuildCaches.currentBoot());
        this.space = new BuildSpace(directories, caches, () -> host.get().disk(), clock, background);
    }

    /** For a service of a compute node that starts after the roles. It does not block. */
    public static BuildExecutor start(ServiceContext node) {
        LocalAgent agent = node.require(LocalAgent.class);
        BuildExecutor executor = new BuildExecutor(BuildLimits.of(node.config()), node.place().directory(),
                () -> Blocking.await(Asking.ask(agent.actor(), HostParts.Request::new, AGENT_TIMEOUT, node.system())),
                node.machineClock(), node.blocking());
        node.blocking().execute(executor::sweep);
        node.repeat(new Periodic.OnEveryNode("build-files", SWEEP_INTERVAL, executor::sweep));
        return executor;
    }

    public BuildLimits limits() {
        return limits;
    }

    public HostParts host() {
        return host.get();
    }

    BuildCaches caches() {
        return caches;
    }

    /**
     * Runs a build on the calling thread, which must be a platform thread. None of its processes is left when this returns.
     *
     * @param source a {@link SourceArchive}
     * @param lines get its log, one at a time, from several threads
     * @param stop its completion stops the build
     */
    public <R> BuildOutcome<R> run(
            BuildJob job, Path source, Consumer<String> lines, CompletionStage<?> stop, BuildTask<R> task) {
        Cancellation cancellation = new Cancellation();
        MaskedLog log = new MaskedLog(lines, BuildMask.of(job), limits.logBytes(), cancellation);
        stop.whenComplete((result, failure) -> cancellation.cancel(Cancellation.STOPPED));
        Future<?> timer = cancellation.cancelAfter(limits.timeout(),
                "it took longer than " + limits.timeout().toSeconds() + " s; raise lazuli.builds.timeout");
        try {
            cancellation.allowInterrupt();
            Path directory = directories.take(job.cacheName());
            try {
                Workspace workspace = new Workspace(this, job, source, directory, log, cancellation);
                return new BuildOutcome.Succeeded<>(runIn(workspace, directory, cancellation, task));
            } finally {
                cancellation.forbidInterrupt();
                space.release(directory);
            }
        } catch (IOException | PackingException | InvalidPackageException | InterruptedException | RuntimeException e) {
            String reason = cancellation.reason().orElseGet(() -> describe(job, Failures.cause(e), log));
            return reason.equals(Cancellation.STOPPED) ? new BuildOutcome.Stopped<>()
                    : new BuildOutcome.Failed<>(log.cleanMessage(reason));
        } finally {
            timer.cancel(false);
            cancellation.forbidInterrupt();
            log.close();
        }
    }

    private <R> R runIn(Workspace workspace, Path directory, Cancellation cancellation, BuildTask<R> task)
            throws IOException, PackingException, InvalidPackageException, InterruptedException {
        boolean succeeded = false;
        DiskGuard guard = new DiskGuard(
                workspace.job().tenancy().project(), directory, workspace.host().disk(), limits.diskBytes(), cancellation);
        try (guard) {
            guard.start(space);
            workspace.unpack();
            R result = task.run(workspace);
            cancellation.check();
            succeeded = true;
            return result;
        } catch (BuildFailure | IOException e) {
            // A tool may meet a full disk before the guard does.
            guard.checkFreeSpace();
            throw e;
        } finally {
            cancellation.forbidInterrupt();
            workspace.close(succeeded);
        }
    }

    private static String describe(BuildJob job, Throwable failure, MaskedLog log) {
        if (failure instanceof InterruptedException) {
            return Cancellation.STOPPED;
        }
        if (failure instanceof BuildFailure || failure instanceof PackingException || failure instanceof StartFailure
                || failure instanceof InvalidPackageException || failure instanceof ApiException) {
            return failure.getMessage();
        }
        String reason = Errors.cut(log.cleanMessage(failure.toString()));
        LOG.warn("The node cannot run {}: {} at {}", job, reason,
                Stream.of(failure.getStackTrace()).limit(LOGGED_FRAMES).toList());
        return "the node cannot run it: " + reason;
    }

    /** The versions of a language that a build would find here now. It is empty if they cannot be found out. */
    public List<String> versions(Language language, boolean sandbox) {
        return findVersions(language, sandbox).orElse(List.of());
    }

    /** The same, but empty if the probe has not come to its end. */
    public Optional<List<String>> findVersions(Language language, boolean sandbox) {
        Cancellation cancellation = new Cancellation();
        Future<?> timer = cancellation.cancelAfter(PROBE_TIMEOUT, "no answer in time");
        try {
            Path directory = directories.take("probe-" + UUID.randomUUID());
            try {
                HostParts parts = host();
                List<String> found = new NodeShell(parts, PROBE, sandbox,
                        new BuildProcesses(parts, PROBE, "", 0, cancellation, LineStream::new))
                        .versions(language, directory);
                cancellation.check();
                return Optional.of(found);
            } finally {
                cancellation.forbidInterrupt();
                space.release(directory);
            }
        } catch (IOException | InterruptedException | RuntimeException e) {
            LOG.warn("Cannot find the node's versions of {}: {}", language.word(), e.toString());
            return Optional.empty();
        } finally {
            timer.cancel(false);
            cancellation.forbidInterrupt();
        }
    }

    /**
     * Why this node cannot run a build of the project. A disk that other builds have filled is no reason, since it frees again.
     *
     * @param containers whether the build needs an image or a Dockerfile
     */
    public Optional<String> problem(Tenancy tenancy, boolean containers) {
        HostParts parts = host();
        boolean network = containers || tenancy.network();
        return (space.mayRecover() ? Optional.<String>empty() : diskProblem())
                .or(() -> lack(containers, "run images", () -> parts.containers().check().thenApply(ImageSupport::problem)))
                .or(() -> lack(network || tenancy.sandbox(), "run a sandbox", parts.sandboxes()::tryOne))
                .or(() -> lack(network, "make a network", parts.networks()::tryOne));
    }

    /** Why no build may start on this node's disk now. */
    public Optional<String> diskProblem() {
        try {
            return DiskGuard.shortage(host().disk());
        } catch (IOException e) {
            return Optional.of("the node cannot read its disk: " + e.getMessage());
        }
    }

    private static Optional<String> lack(boolean needed, String ability, Supplier<CompletionStage<String>> trial) {
        return Optional.of(needed ? Blocking.await(trial.get()) : "").filter(problem -> !problem.isEmpty())
                .map(problem -> "the node cannot " + ability + ": " + problem);
    }

    void sweep() {
        space.sweep();
    }
}
