package io.lazuli.bench;

import java.io.IOException;
import java.util.List;

/** Measures one or more rows of the table of waits for one distribution. The trials of two distributions take turns. */
interface WaitTrial {

    /** Starts and warms up what all rounds share. That must be idle between rounds, while the other distribution is measured. */
    default void prepare() throws IOException, InterruptedException {}

    /** Returns the same rows each time. */
    List<WaitFigure> round() throws IOException, InterruptedException;

    /** The number of rounds, given {@code --rounds}. A long trial takes fewer, and a short one more. */
    default int rounds(int asked) {
        return asked;
    }
}
