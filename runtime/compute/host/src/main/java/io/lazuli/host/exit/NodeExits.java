package io.lazuli.host.exit;

import io.lazuli.host.ExitCall;
import io.lazuli.host.packages.CodeRun;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the cloud which instance ends this node, before it is started on the next one. While the instance's code waits
 * in {@code Runtime.exit}, the call is written to this node's disk and reported. What could not be reported then is
 * reported after the node's next start.
 */
public final class NodeExits {

    private static final Logger LOG = LoggerFactory.getLogger(NodeExits.class);
    private static final long ATTEMPT_MILLIS = 10_000;
    private static final long PAUSE_MILLIS = 1_000;
    /** With the time of an attempt, the longest that this holds up the end of a process: 21 s. */
    private static final int ATTEMPTS_AT_EXIT = 2;
    /** Some 18 minutes; what is not reported then is left to the next start. */
    private static final int ATTEMPTS_AT_START = 100;

    private final NodeId node;
    private final ExitNotes notes;
    private final Function<ExitCall, CompletionStage<Void>> reports;
    private final Clock clock;
    /**
     * By run, so that the exits of a run's several threads are one; each of them waits until it has been dealt with.
     */
    private final Map<CodeRun, CompletableFuture<Void>> exits = new ConcurrentHashMap<>();

    NodeExits(NodeId node, Path directory, Function<ExitCall, CompletionStage<Void>> reports, Clock clock) {
        this.node = node;
        this.notes = new ExitNotes(directory);
        this.reports = reports;
        this.clock = clock;
    }

    /**
     * From now on the exits of roles in this JVM are reported, and those that an earlier process of this node has kept.
     *
     * @param directory is made when there is something to keep
     * @param reports completes when the cloud has noted the call durably; may be asked again for the same call
     */
    public static void watch(NodeId node, Path directory, Function<ExitCall, CompletionStage<Void>> reports, Clock clock) {
        NodeExits exits = new NodeExits(node, directory, reports, clock);
        ExitWatch.listen(exits::onExit);
        exits.reportKept();
    }

    /** Returns when the exit has been reported, or is left to the next start. */
    void onExit(CodeRun run) {
        exits.computeIfAbsent(run, first -> {
            LOG.error("instance {} ends this node", run.key(), new Throwable("exit was called here"));
            return onThread(() -> keepAndReport(new ExitCall(run.key(), run.generation(), node, clock.epochMillis())));
        }).join();
    }

    private void keepAndReport(ExitCall call) {
        try {
            notes.keep(call);
        } catch (IOException e) {
            LOG.warn("cannot keep that {} has called exit", call.key(), e);
        }
        report(call, ATTEMPTS_AT_EXIT);
    }

    CompletableFuture<Void> reportKept() {
        return onThread(() -> {
            try {
                for (ExitCall call : notes.all()) {
                    report(call, ATTEMPTS_AT_START);
                }
            } catch (IOException e) {
                LOG.warn("cannot read which instances have ended this node", e);
            }
        });
    }

    private void report(ExitCall call, int attempts) {
        for (int attempt = 1; !isReported(call, attempt, attempts) && attempt < attempts; attempt++) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(PAUSE_MILLIS));
        }
    }

    private boolean isReported(ExitCall call, int attempt, int attempts) {
        try {
            reports.apply(call).toCompletableFuture().orTimeout(ATTEMPT_MILLIS, TimeUnit.MILLISECONDS).join();
        } catch (RuntimeException e) {
            LOG.warn("the cloud has not noted yet that {} has called exit (attempt {} of {}): {}",
                    call.key(), attempt, attempts, Failures.cause(e).toString());
            return false;
        }
        try {
            notes.forget(call);
        } catch (IOException e) {
            LOG.warn("cannot remove the note that {} has called exit; it is reported again, which is harmless", call.key(), e);
        }
        return true;
    }

    /** A thread of its own: the role's may be interrupted, and roles may occupy those that carry virtual ones. */
    private static CompletableFuture<Void> onThread(Runnable work) {
        return CompletableFuture.runAsync(work, task -> Thread.ofPlatform().daemon().name("node-exits").start(task));
    }
}
