package io.lazuli.testkit;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The time of one test, and the threads that run its role code. It knows when all of them wait, so time moves only when nothing
 * else can happen. Its monitor also guards whatever those threads wait for.
 */
final class TestClock implements InstantSource {

    static final Duration FOREVER = Duration.ofDays(365_000);
    private static final long POLL_MILLIS = 5;

    private record Wait(BooleanSupplier condition, Supplier<Instant> until) {}

    private record Timer(Instant due, Runnable task) {}

    private final Set<Thread> threads = new HashSet<>();
    private final Map<Thread, Wait> waits = new HashMap<>();
    private final List<Timer> timers = new ArrayList<>();
    private volatile Instant now;
    private volatile Duration patience = Duration.ofSeconds(60);

    TestClock(Instant start) {
        now = start;
    }

    @Override
    public Instant instant() {
        return now;
    }

    Instant after(Duration duration) {
        return now.plus(duration.compareTo(FOREVER) < 0 ? duration : FOREVER);
    }

    Duration patience() {
        return patience;
    }

    void patience(Duration realTime) {
        patience = realTime;
    }

    /** Runs role code on a thread that {@link #settle} waits for. */
    synchronized Thread start(String name, Runnable code) {
        Thread thread = Thread.ofPlatform().daemon().name(name).start(() -> {
            try {
                code.run();
            } finally {
                change(() -> threads.remove(Thread.currentThread()));
            }
        });
        threads.add(thread);
        return thread;
    }

    /** Changes something that a thread may wait for. */
    synchronized void change(Runnable change) {
        change.run();
        notifyAll();
    }

    /** Returns what cancels the task, and tells whether that was in time. The task must not block. */
    synchronized BooleanSupplier schedule(Duration delay, Runnable task) {
        Timer timer = new Timer(after(delay), task);
        change(() -> timers.add(timer));
        return () -> {
            synchronized (this) {
                return timers.remove(timer);
            }
        };
    }

    /** For role code: waits for the condition or the time. Both are read under the monitor. */
    synchronized void park(BooleanSupplier condition, Supplier<Instant> until) throws InterruptedException {
        Wait wait = new Wait(condition, until);
        change(() -> waits.put(Thread.currentThread(), wait));
        try {
            while (!isOver(wait)) {
                wait();
            }
        } finally {
            waits.remove(Thread.currentThread());
        }
    }

    void park(BooleanSupplier condition) throws InterruptedException {
        park(condition, () -> Instant.MAX);
    }

    /** For role code: waits for an event, at most for that time. */
    void park(CompletableFuture<?> event, long maxMillis) throws InterruptedException {
        Instant until = after(Duration.ofMillis(maxMillis));
        event.whenComplete((value, failure) -> change(() -> {}));
        park(event::isDone, () -> until);
    }

    synchronized void settle() {
        await("the roles to wait in pause, receive or stopped", this::isIdle);
    }

    /** Stops at each moment that something waits for. */
    void advance(Duration duration) {
        advance(duration, () -> false);
    }

    /** Moves no further when the condition holds. */
    synchronized void advance(Duration duration, BooleanSupplier done) {
        Instant end = after(duration);
        settle();
        while (now.isBefore(end) && !done.getAsBoolean()) {
            now = Stream.concat(timers.stream().map(Timer::due), waits.values().stream().map(wait -> wait.until().get()))
                    .filter(end::isAfter).min(Comparator.naturalOrder()).orElse(end);
            List<Timer> due = timers.stream().filter(timer -> !timer.due().isAfter(now)).toList();
            change(() -> timers.removeAll(due));
            due.forEach(timer -> timer.task().run());
            settle();
        }
    }

    /** For the test: waits in real time. */
    void await(String what, BooleanSupplier condition) {
        long startNanos = System.nanoTime();
        while (!condition.getAsBoolean()) {
            synchronized (this) {
                if (System.nanoTime() - startNanos > patience.toNanos()) {
                    throw timedOut(what);
                }
                try {
                    wait(POLL_MILLIS);
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    throw new AssertionError("interrupted while waiting for " + what, e);
                }
            }
        }
    }

    private boolean isIdle() {
        return waits.keySet().containsAll(threads) && waits.values().stream().noneMatch(this::isOver);
    }

    private boolean isOver(Wait wait) {
        return wait.condition().getAsBoolean() || !wait.until().get().isAfter(now);
    }

    private AssertionError timedOut(String what) {
        AssertionError error = new AssertionError("waited " + patience.toMillis() + " ms of real time for " + what);
        for (Thread thread : threads) {
            Exception place = new Exception(thread.getName() + " is here");
            place.setStackTrace(thread.getStackTrace());
            error.addSuppressed(place);
        }
        return error;
    }
}
