package io.lazuli.host.queue;

/** What a {@link QueueReceiver} needs of whoever runs its instance. No method blocks. */
public interface Supervision {

    /** Whether an earlier run of the instance has ended by itself or was recycled. */
    boolean isRestart();

    /** Whether the instance is being stopped for a missed heartbeat, which is no planned stop. */
    boolean isHung();

    /** Ends the instance now, with its process where it has one. */
    void giveUp();
}
