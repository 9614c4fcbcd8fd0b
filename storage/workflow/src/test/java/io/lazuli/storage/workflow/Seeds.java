package io.lazuli.storage.workflow;

import java.util.SplittableRandom;

/** The randomness of property tests. */
public final class Seeds {

    private Seeds() {}

    /** Prints its seed, and takes that of {@code -Dlazuli.seed}. */
    public static SplittableRandom random() {
        long seed = Long.getLong("lazuli.seed", System.nanoTime());
        System.out.println("seed " + seed);
        return new SplittableRandom(seed);
    }
}
