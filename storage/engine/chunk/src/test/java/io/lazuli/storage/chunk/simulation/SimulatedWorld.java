package io.lazuli.storage.chunk.simulation;

import io.lazuli.kernel.ManualClock;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;

/**
 * The time, chance and scheduling of a simulation. Only one task runs at a time, until it ends or sleeps in simulated time.
 * So blocking code runs unchanged, and the seed decides the order. The thread that creates the world is its first task.
 */
final class SimulatedWorld implements AutoCloseable {

    /** @param resumes whether the action hands the turn to a sleeping thread, or else is a new task */
    private record Wakeup(long atMillis, long sequence, Runnable action, boolean resumes) {}

    final ManualClock clock = new ManualClock(1_800_000_000_000L);
    final Random random;
    private final Queue<Wakeup> wakeups =
            new PriorityQueue<>(Comparator.comparingLong(Wakeup::atMillis).thenComparingLong(Wakeup::sequence));
    private long sequence;
    private boolean faulty = true;
    private boolean open = true;
    private Throwable firstFailure;

    SimulatedWorld(long seed) {
        random = new Random(seed);
    }

    void spawn(Runnable task) {
        schedule(0, task, false);
    }

    /** Repeats a step at random intervals while the condition holds and the world is open. */
    void repeat(int maxIntervalMillis, BooleanSupplier condition, Runnable step) {
        schedule(random.nextInt(maxIntervalMillis), () -> {
            if (open && condition.getAsBoolean()) {
                step.run();
                repeat(maxIntervalMillis, condition, step);
            }
        }, false);
    }

    void sleep(long millis) {
        Semaphore turn = new Semaphore(0);
        schedule(millis, turn::release, true);
        if (wakeups.element().resumes()) {
            dispatch();
        } else {
            Thread.startVirtualThread(this::dispatch);
        }
        turn.acquireUninterruptibly();
    }

    /** Says whether a fault of this probability happens now. */
    boolean strikes(double probability) {
        return faulty && random.nextDouble() < probability;
    }

    void mayPause(double probability, int maxMillis) {
        if (strikes(probability)) {
            sleep(random.nextInt(maxMillis));
        }
    }

    void endFaults() {
        faulty = false;
    }

    <T> T anyOf(Collection<T> choices) {
        return List.copyOf(choices).get(random.nextInt(choices.size()));
    }

    /** Keeps a failure for {@link #throwIfFailed}, because the code under test would catch it. */
    void fail(Throwable failure) {
        if (firstFailure == null) {
            firstFailure = failure;
        }
    }

    void throwIfFailed() {
        if (firstFailure != null) {
            throw new AssertionError(firstFailure.toString(), firstFailure);
        }
    }

    /** Lets all tasks end. */
    @Override
    public void close() {
        faulty = false;
        open = false;
        while (!wakeups.isEmpty()) {
            sleep(60_000);
        }
    }

    private void schedule(long delayMillis, Runnable action, boolean resumes) {
        wakeups.add(new Wakeup(clock.epochMillis() + delayMillis, sequence++, action, resumes));
    }

    /** Runs new tasks on this thread until it is the turn of one that sleeps. */
    private void dispatch() {
        Wakeup next;
        do {
            next = wakeups.remove();
            clock.advanceMillis(next.atMillis() - clock.epochMillis());
            try {
                next.action().run();
            } catch (RuntimeException | Error e) {
                fail(e);
            }
        } while (!next.resumes());
    }
}
