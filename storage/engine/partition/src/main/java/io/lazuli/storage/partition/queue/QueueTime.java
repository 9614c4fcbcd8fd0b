package io.lazuli.storage.partition.queue;

/**
 * One moment as a queue sees it. Two times are kept apart. <em>Order</em> time goes on steadily whatever a clock does,
 * and over restarts never runs back: it says when messages become visible, and in which order. The <em>date</em> is
 * what clients see and what messages expire by; it follows the clock at once, also back. As long as no clock was wrong,
 * they are the same.
 *
 * @param orderMillis never less than at an earlier decision
 * @param dateMillis since 1970-01-01T00:00Z
 * @param settledMillis what ended by this date may be destroyed
 * @param steadySinceMillis what began and ended since this date, too
 */
record QueueTime(long orderMillis, long dateMillis, long settledMillis, long steadySinceMillis) {

    boolean isOver(long dateMillis) {
        return dateMillis <= this.dateMillis;
    }

    /** Whether what has expired may be removed, or only be hidden, because the date may be wrong. */
    boolean mayRemove(long insertedAtMillis, long expiresAtMillis) {
        return expiresAtMillis <= settledMillis || insertedAtMillis >= steadySinceMillis && isOver(expiresAtMillis);
    }

    /** The date for clients of a place in the order of time. */
    long dateOf(long orderMillis) {
        return orderMillis - this.orderMillis + dateMillis;
    }

    /**
     * About where a message stands that was put at that date; one of the future, by a wrong clock, as if it had come
     * now.
     */
    long orderOf(long dateMillis) {
        return Math.min(dateMillis, this.dateMillis) - this.dateMillis + orderMillis;
    }
}
