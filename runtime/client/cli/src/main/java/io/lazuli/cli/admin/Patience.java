package io.lazuli.cli.admin;

import io.lazuli.cli.terminal.CliException;
import java.net.HttpURLConnection;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** Waits for a cloud that is getting over the loss of a node. */
public final class Patience {

    /** Longer than a cloud needs for that. */
    private static final long MAX_OUTAGE_NANOS = TimeUnit.SECONDS.toNanos(45);
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private Patience() {}

    /** As {@link #patiently}, but it does not wait for a cloud that is not there. */
    public static <R> R ifReachable(Supplier<R> request) {
        try {
            return request.get();
        } catch (AdminException e) {
            if (e.status() != HttpURLConnection.HTTP_UNAVAILABLE) {
                throw e;
            }
            return patiently(request);
        }
    }

    /** Repeats a request while no node answers it. */
    public static <R> R patiently(Supplier<R> request) {
        long firstNanos = System.nanoTime();
        while (true) {
            try {
                return request.get();
            } catch (AdminException | CliException e) {
                boolean refused = e instanceof AdminException answer && answer.status() != HttpURLConnection.HTTP_UNAVAILABLE;
                if (refused || Thread.currentThread().isInterrupted() || System.nanoTime() - firstNanos > MAX_OUTAGE_NANOS) {
                    throw e;
                }
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        }
    }
}
