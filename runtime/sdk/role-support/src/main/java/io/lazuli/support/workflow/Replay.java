package io.lazuli.support.workflow;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * The thread of one replay, and its decision. The decision is made first, and only then an {@link Error} leads out of the code.
 * So nothing that the code catches, or does in a {@code finally} block, can change it.
 *
 * <p>A run that is cached does not leave at its wait. It decides, and parks until its next episode comes or it is dropped.
 */
final class Replay {

    /** Code that has caught the error so often does that in a loop. */
    private static final int MAX_EXITS = 1_000;
    private static final int CHECKS_PER_PAUSE = 16_384;
    private static final long PAUSE_NANOS = 1_000_000;
    private static final ThreadLocal<Boolean> REPLAYING = new ThreadLocal<>();

    private record Turn(Episode episode, CompletableFuture<Decision> decision) {}

    /** Leads out of the code. It takes no suppressed exceptions and no stack trace. */
    static final class Exit extends Error {

        Exit() {
            super("the workflow waits, and a later replay goes on; do not catch this", null, false, false);
        }
    }

    final WorkflowCode code;
    final String workflowId;
    final String executionId;
    private final RunCache cache;
    private final boolean mayPark;
    /** Of the present episode. */
    private volatile CompletableFuture<Decision> decision = new CompletableFuture<>();
    /** What the parked code waits for. It completes with null when the run is dropped. */
    private volatile CompletableFuture<Turn> next = CompletableFuture.completedFuture(null);
    private final AtomicLong weightBytes = new AtomicLong();
    private Thread thread;
    private int exits;
    private int checks;

    Replay(WorkflowCode code, Episode episode, RunCache cache) {
        this.code = code;
        this.workflowId = episode.workflowId();
        this.executionId = episode.executionId();
        this.cache = cache;
        this.mayPark = cache.takes(episode);
        weightBytes.set(RunCache.weightOf(episode));
    }

    static boolean isOnThisThread() {
        return REPLAYING.get() != null;
    }

    /**
     * @param episode the one that this object was made for
     * @param maxTicks of a second each. A process that was paused has used only one
     */
    Decision decide(Episode episode, int maxTicks) throws InterruptedException {
        // The thread takes the history out, so that a parked run does not keep it.
        AtomicReference<Episode> first = new AtomicReference<>(episode);
        CompletableFuture<Decision> made = decision;
        // The JVM keeps all virtual threads that run, except those of an executor that nobody refers to. See exit.
        ExecutorService executor = Executors.newThreadPerTaskExecutor(task -> {
            thread = code.newThread("workflow " + workflowId, task);
            return thread;
        });
        executor.execute(() -> run(new Course(this, first.getAndSet(null))));
        executor.shutdown();
        return await(made, maxTicks);
    }

    /** Continues a parked run. Empty if that was dropped. */
    Optional<Decision> resume(Episode episode, int maxTicks) throws InterruptedException {
        Turn turn = new Turn(episode, new CompletableFuture<>());
        weightBytes.addAndGet(RunCache.weightOf(episode));
        return next.complete(turn) ? Optional.of(await(turn.decision, maxTicks)) : Optional.empty();
    }

    /** A parked run leaves its code, as one that is not cached does at each wait. */
    void drop() {
        next.complete(null);
    }

    boolean isParked() {
        return !next.isDone();
    }

    /** Runs when this run is parked no more. */
    void onWake(Runnable action) {
        next.thenRun(action);
    }

    /** A call keeps its input for further attempts, and a compensation until it runs. */
    void weigh(String input) {
        weightBytes.addAndGet(RunCache.weightOf(input));
    }

    /** About what its history takes of the heap. */
    long weightBytes() {
        return weightBytes.get();
    }

    /**
     * Makes the decision, and returns the next episode if the run is cached until then. Otherwise it leaves with {@link Exit}.
     *
     * @param atWork whether a step or a child runs
     */
    Episode awaitNext(Decision.Proceed made, boolean atWork) {
        // All workflows share the role's object, so a lock on it must not last.
        if (!mayPark || Thread.holdsLock(code.role) || Thread.holdsLock(code.role.getClass()) || isDecided()) {
            throw decided(made);
        }
        CompletableFuture<Turn> awaited = new CompletableFuture<>();
        next = awaited;
        cache.limitIdleTime(awaited, atWork);
        Turn turn = decision.complete(made) ? awaited.join() : null;
        if (turn == null) {
            drop();
            throw exit();
        }
        decision = turn.decision;
        return turn.episode;
    }

    private Decision await(CompletableFuture<Decision> made, int maxTicks) throws InterruptedException {
        try {
            for (int tick = 0; tick < maxTicks; tick++) {
                try {
                    return made.get(1, TimeUnit.SECONDS);
                } catch (TimeoutException stillRuns) {
                    cache.noteSlowRun(thread);
                }
            }
            made.complete(new Decision.Hold("the code has not come to a wait within " + maxTicks + " s"
                    + placeIn(thread.getStackTrace()) + "; work that blocks or takes long belongs in a step"));
            thread.interrupt();
            return made.get();
        } catch (InterruptedException e) {
            made.cancel(false);
            drop();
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

    /** Whether the role's own code has asked for what the thread waits for. */
    static boolean isBlockedInRoleCode(StackTraceElement[] stack) {
        return Stream.of(stack).filter(frame -> frame.getModuleName() == null).findFirst()
                .filter(frame -> !isOwn(frame.getClassName())).isPresent();
    }

    private static boolean isOwn(String className) {
        return className.startsWith("io.lazuli.support.") || className.startsWith("io.lazuli.role.");
    }

    private void run(Course course) {
        REPLAYING.set(true);
        try {
            Decision last = course.follow();
            decision.complete(last);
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
