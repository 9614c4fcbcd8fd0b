package io.lazuli.cli.local;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * Cleans up after Ctrl-C or SIGTERM during work that starts processes. A plain shutdown hook would run beside that work,
 * which holds locks and may start the next process. So the hook interrupts the work, and the work's own thread cleans up.
 */
public final class Interruption {

    /** Longer than an orderly stop of a cloud. */
    private static final long PATIENCE_SECONDS = 120;

    private Interruption() {}

    /** Returns what the work returns. After a signal it runs {@code cleanUp} and never returns. Calls must not be nested. */
    public static <T> T guard(Supplier<T> work, Runnable cleanUp) {
        Thread worker = Thread.currentThread();
        CountDownLatch interrupted = new CountDownLatch(1);
        CountDownLatch cleaned = new CountDownLatch(1);
        Thread hook = new Thread(() -> {
            worker.interrupt();
            interrupted.countDown();
            await(cleaned);
        }, "interrupt-work");
        Runtime.getRuntime().addShutdownHook(hook);
        try {
            return work.get();
        } finally {
            if (!remove(hook)) {
                while (interrupted.getCount() > 0) {
                    Thread.onSpinWait();
                }
                Thread.interrupted();
                finish(cleanUp, cleaned);
            }
        }
    }

    /** False if the program is ending. */
    private static boolean remove(Thread hook) {
        try {
            return Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException ending) {
            return false;
        }
    }

    private static void finish(Runnable cleanUp, CountDownLatch cleaned) {
        try {
            cleanUp.run();
        } catch (RuntimeException e) {
            System.err.println("lazuli: " + e.getMessage());
        }
        cleaned.countDown();
        while (true) {
            LockSupport.park();
        }
    }

    private static void await(CountDownLatch cleaned) {
        try {
            if (!cleaned.await(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
                System.err.println("lazuli: ended before all that it had started was stopped");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
