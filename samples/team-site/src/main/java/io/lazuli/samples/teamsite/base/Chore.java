package io.lazuli.samples.teamsite.base;

import java.time.Duration;

/** Periodic work of the clerk. A chore must tolerate a crash at any point, and a second copy of itself. */
public interface Chore {

    /** The pause between two rounds. */
    Duration interval();

    /** One round. A failure is logged, and the next round comes as always. */
    void run();
}
