package io.lazuli.backup.work;

import java.time.Duration;

/** Renews a lease in the background until it is closed. A renewal that fails is made up for by the next one. */
public final class Renewal implements AutoCloseable {

    private final Thread thread;
    private volatile boolean closed;

    public Renewal(Duration period, Runnable renew) {
        thread = Thread.ofVirtual().name("backup-renewal").start(() -> repeat(period, renew));
    }

    private void repeat(Duration period, Runnable renew) {
        while (!closed) {
            try {
                Thread.sleep(period);
                renew.run();
            } catch (InterruptedException e) {
                return;
            } catch (RuntimeException e) {
                // If the lease is lost, the run learns it from its own next call.
                continue;
            }
        }
    }

    /** No renewal is under way when this returns. */
    @Override
    public void close() {
        closed = true;
        thread.interrupt();
        Interrupts.join(thread);
    }
}
