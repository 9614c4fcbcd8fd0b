package io.lazuli.builder.control;

import io.lazuli.api.ApiException;
import io.lazuli.builder.work.BuildFailure;
import io.lazuli.builder.work.BuildOutcome;
import io.lazuli.fabric.api.FabricAsking;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.ServiceRefusal;
import io.lazuli.kernel.pacing.Backoff;
import io.lazuli.kernel.pacing.RetryPolicy;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import io.lazuli.storage.store.StoreUnavailableException;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One build on this node, from its record to its stored end. It has a platform thread, with which its sandboxes would die. */
final class BuildExecution implements BuildRunner.Execution {

    /** Repeats a call while the storage is busy or has no leader. The attempts outlast a failover of the store. */
    static final RetryPolicy RETRIES =
            new RetryPolicy(10, Backoff.exponential(100, 5_000), failure -> isTemporary(Failures.cause(failure)));

    private static final Logger LOG = LoggerFactory.getLogger(BuildExecution.class);

    /** Does the build itself, and blocks. */
    interface Work {
        BuildOutcome<BuildProduct> run(BuildRecord build, Consumer<String> lines, CompletionStage<?> stop) throws IOException;
    }

    private final BuildRecord build;
    private final BuildCatalog catalog;
    private final BuildLogBuffer log;
    private final Runnable meter;
    private final CompletableFuture<Void> stop = new CompletableFuture<>();
    private final AtomicBoolean flushing = new AtomicBoolean();
    private final CompletableFuture<Void> ended;

    /** @param meter counts the time since its last call, and does not block */
    BuildExecution(BuildRecord build, BuildCatalog catalog, BuildLogStore logs, Runnable meter, Work work) {
        this.build = build;
        this.catalog = catalog;
        this.meter = meter;
        this.log = new BuildLogBuffer(segments -> logs.append(build.id(), segments));
        this.ended = CompletableFuture.runAsync(
                () -> finish(outcomeOf(work)), task -> Thread.ofPlatform().name("build").daemon().start(task));
    }

    @Override
    public CompletionStage<?> ended() {
        return ended;
    }

    @Override
    public void stop() {
        stop.completeAsync(() -> null, Thread::startVirtualThread);
    }

    @Override
    public void flush() {
        meter.run();
        if (flushing.compareAndSet(false, true)) {
            CompletableFuture.runAsync(log::flush, Thread::startVirtualThread).whenComplete((done, failure) -> {
                if (failure != null) {
                    LOG.debug("the log of {} is stored later", build, failure);
                }
                flushing.set(false);
            });
        }
    }

    private BuildOutcome<BuildProduct> outcomeOf(Work work) {
        try {
            return work.run(build, log, stop);
        } catch (BuildFailure e) {
            return new BuildOutcome.Failed<>(e.getMessage());
        } catch (IOException | RuntimeException | Error e) {
            LOG.warn("this node cannot run {}", build, e);
            return new BuildOutcome.Failed<>("the node cannot run it: " + FabricAsking.rootMessage(e));
        }
    }

    /** If the store stays away, the runner's next poll finds the build lost. */
    private void finish(BuildOutcome<BuildProduct> outcome) {
        meter.run();
        try {
            RETRIES.callUnchecked(() -> {
                log.flush();
                switch (outcome) {
                    case BuildOutcome.Succeeded<BuildProduct> done -> catalog.succeed(build, done.result());
                    case BuildOutcome.Failed<BuildProduct> failed -> catalog.end(build, BuildState.FAILED, failed.reason());
                    // Every other stop follows an end that is stored already.
                    case BuildOutcome.Stopped<BuildProduct> stopped ->
                        catalog.end(build, BuildState.LOST, build.node() + " was stopped; deploy again");
                }
                return null;
            });
        } catch (RuntimeException e) {
            LOG.warn("the end of {} is not stored: {}", build, e.toString());
        }
    }

    private static boolean isTemporary(Throwable failure) {
        return switch (failure) {
            case StoreUnavailableException unavailable -> true;
            case StorageException refused ->
                refused.error() == StorageErrorCode.SERVER_BUSY || refused.error() == StorageErrorCode.OPERATION_TIMED_OUT;
            case ServiceRefusal refusal -> refusal.isTemporary();
            case ApiException refused -> refused.status() == 503;
            default -> failure instanceof TimeoutException;
        };
    }
}
