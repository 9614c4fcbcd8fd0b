package io.lazuli.host.queue;

/** What a {@link QueueReceiver} needs of whoever runs its instance. No method blocks. */
public interface Supervision {

    /** Whether an earlier run of the instance has ended by itself or was recycled. */
    boolean isRestart();

    /** Whether the instance stops for a missed heartbeat or a failure. Its unfinished messages then use an attempt. */
    boolean isStopUnplanned();

    /** Ends the instance now, with its process where it has one. */
    void giveUp();
}
