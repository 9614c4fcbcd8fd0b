package io.lazuli.support.workflow;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * The thread of one replay, and its decision. The decision is made first, and only then an {@link Error} leads out of the code.
 * So nothing that the code catches, or does in a {@code finally} block, can change it.
 */
final class Replay {

    /** Code that has caught the error so often does that in a loop. */
    private static final int MAX_EXITS = 1_000;
    private static final int CHECKS_PER_PAUSE = 16_384;
    private static final long PAUSE_NANOS = 1_000_000;
    private static final ThreadLocal<Boolean> REPLAYING = new ThreadLocal<>();

    /** Leads out of the code. It takes no suppressed exceptions and no stack trace. */
    static final class Exit extends Error {

        Exit() {
            super("the workflow waits, and a later replay goes on; do not catch this", null, false, false);
        }
    }

    final WorkflowCode code;
    final Episode episode;
    private final CompletableFuture<Decision> decision = new CompletableFuture<>();
    private Thread thread;
    private int exits;
    private int checks;

    Replay(WorkflowCode code, Episode episode) {
        this.code = code;
        this.episode = episode;
    }

    static boolean isOnThisThread() {
        return REPLAYING.get() != null;
    }

    /** @param maxTicks of a second each. A process that was paused has used only one */
    Decision decide(int maxTicks) throws InterruptedException {
        // The JVM keeps all virtual threads that run, except those of an executor that nobody refers to. See exit.
        ExecutorService executor = Executors.newThreadPerTaskExecutor(task -> {
            thread = code.newThread("workflow " + episode.workflowId(), task);
            return thread;
        });
        executor.execute(this::run);
        executor.shutdown();
        try {
            for (int tick = 0; tick < maxTicks; tick++) {
                try {
                    return decision.get(1, TimeUnit.SECONDS);
                } catch (TimeoutException stillRuns) {
                    continue;
                }
            }
            decision.complete(new Decision.Hold("the code has not come to a wait within " + maxTicks + " s"
                    + placeIn(thread.getStackTrace()) + "; work that blocks or takes long belongs in a step"));
            thread.interrupt();
            return decision.get();
        } catch (InterruptedException e) {
            decision.cancel(false);
            thread.interrupt();
            throw e;
        } catch (ExecutionException e) {
            throw (OutOfMemoryError) e.getCause();
        }
    }

    boolean isDecided() {
        return decision.isDone();
    }

    /** Comes first in each call that the code makes. */
    void check() {
        if (Thread.currentThread() != thread) {
            String reason = "the code uses its Workflow on another thread" + placeIn(new Throwable().getStackTrace())
                    + "; use flow.start and flow.all for parallel work";
            decision.complete(new Decision.Hold(reason));
            throw new IllegalStateException(reason);
        }
        if (++checks % CHECKS_PER_PAUSE == 0) {
            // Code that spins would keep its carrier from all other virtual threads, also from the one that has to hold it.
            // After a mere yield the carrier may take the same thread again.
            LockSupport.parkNanos(PAUSE_NANOS);
        }
        if (isDecided()) {
            throw exit();
        }
    }

    /** Returns what the caller has to throw. */
    Exit decided(Decision made) {
        decision.complete(made);
        return exit();
    }

    /** Returns what the caller has to throw. The reason gets the line of the code. */
    Exit held(String reason) {
        return decided(new Decision.Hold(reason + placeIn(new Throwable().getStackTrace())));
    }

    /** The innermost line of role code, with a space in front. Empty if there is none. */
    static String placeIn(StackTraceElement[] stack) {
        return Stream.of(stack).filter(frame -> frame.getModuleName() == null && !isOwn(frame.getClassName())).findFirst()
                .filter(frame -> frame.getFileName() != null)
                .map(frame -> " (" + frame.getFileName() + ":" + frame.getLineNumber() + ")").orElse("");
    }

    private static boolean isOwn(String className) {
        return className.startsWith("io.lazuli.support.") || className.startsWith("io.lazuli.role.");
    }

    private void run() {
        REPLAYING.set(true);
        try {
            decision.complete(new Course(this).follow());
        } catch (OutOfMemoryError e) {
            decision.completeExceptionally(e);
        } catch (Throwable e) {
            // An error, such as a missing class, is one of the package and not of this workflow. An exit has its decision.
            if (!isDecided()) {
                decision.complete(new Decision.Hold(
                        "the code has thrown " + Failure.of(e, true).summary() + placeIn(e.getStackTrace())));
            }
        }
    }

    /** No error leads out of a loop that catches all. Its thread is then parked for good, and so becomes garbage. */
    private Exit exit() {
        exits++;
        while (exits > MAX_EXITS) {
            Thread.interrupted();
            LockSupport.park();
        }
        return new Exit();
    }
}
