package io.lazuli.backup.work;

import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupException.Reason;

/** An interrupt ends a run with a {@link BackupException}, and the thread's flag stays set. */
public final class Interrupts {

    private Interrupts() {}

    public static BackupException failure() {
        Thread.currentThread().interrupt();
        return new BackupException(Reason.FAILED, "interrupted");
    }

    public static void check() {
        if (Thread.currentThread().isInterrupted()) {
            throw failure();
        }
    }

    /** Runs a step that gives something up, also on an interrupted thread. False if it failed. */
    public static boolean cleanUp(Runnable step) {
        boolean interrupted = Thread.interrupted();
        try {
            step.run();
            return true;
        } catch (RuntimeException e) {
            return false;
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Waits for the thread's end, also on an interrupted thread. */
    static void join(Thread thread) {
        boolean interrupted = Thread.interrupted();
        while (thread.isAlive()) {
            try {
                thread.join();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
