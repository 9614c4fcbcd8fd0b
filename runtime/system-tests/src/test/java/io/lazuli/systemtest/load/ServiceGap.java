package io.lazuli.systemtest.load;

/** The longest time in which no operation of one kind succeeded for any client. */
final class ServiceGap {

    private long lastNanos = System.nanoTime();
    private long longestNanos;
    private long successes;

    synchronized void success() {
        long now = System.nanoTime();
        longestNanos = Math.max(longestNanos, now - lastNanos);
        lastNanos = now;
        successes++;
        notifyAll();
    }

    /** How many operations have succeeded. */
    synchronized long successes() {
        return successes;
    }

    /** Returns when {@code goal} operations have succeeded in all. @throws AssertionError after {@code timeoutMillis} */
    synchronized void awaitTotal(long goal, long timeoutMillis) throws InterruptedException {
        long deadline = System.nanoTime() + timeoutMillis * 1_000_000;
        while (successes < goal) {
            long leftMillis = (deadline - System.nanoTime()) / 1_000_000;
            if (leftMillis <= 0) {
                throw new AssertionError(
                        (goal - successes) + " more operations should have succeeded in " + timeoutMillis + " ms");
            }
            wait(leftMillis);
        }
    }

    synchronized double longestSeconds() {
        return longestNanos / 1e9;
    }

    synchronized void restart() {
        lastNanos = System.nanoTime();
        longestNanos = 0;
    }
}
