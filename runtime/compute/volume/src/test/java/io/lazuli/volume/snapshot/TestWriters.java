package io.lazuli.volume.snapshot;

import io.lazuli.host.volume.VolumeWriter;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/** Threads of the test as the writers of a volume. They hold the lock for each write. */
final class TestWriters implements VolumeWriter {

    interface Step {

        void run() throws IOException;
    }

    final ReentrantLock lock = new ReentrantLock(true);
    Set<Long> pids = Set.of(ProcessHandle.current().pid());
    Step beforePause = () -> {};
    BooleanSupplier holds = () -> true;
    int pauses;
    volatile boolean isPaused;

    @Override
    @SuppressWarnings("LockNotBeforeTry")
    public Pause pause() throws IOException {
        lock.lock();
        pauses++;
        beforePause.run();
        isPaused = true;
        return new Pause() {
            @Override
            public boolean hasHeld() {
                return holds.getAsBoolean();
            }

            @Override
            public void close() {
                isPaused = false;
                lock.unlock();
            }
        };
    }

    @Override
    public Set<Long> pids() {
        return pids;
    }

    /** Repeats a step in another thread, until the result is closed. */
    AutoCloseable repeat(Step step) {
        AtomicBoolean isClosed = new AtomicBoolean();
        FutureTask<Void> task = new FutureTask<>(() -> {
            while (!isClosed.get()) {
                lock.lock();
                try {
                    step.run();
                } finally {
                    lock.unlock();
                }
            }
            return null;
        });
        Thread.ofPlatform().daemon().start(task);
        return () -> {
            isClosed.set(true);
            task.get();
        };
    }
}
