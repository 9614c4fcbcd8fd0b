package io.lazuli.storage.workflow;

import io.lazuli.testsupport.TestSeed;
import java.util.SplittableRandom;

/** The randomness of property tests. */
public final class Seeds {

    private Seeds() {}

    /** Prints its seed, and takes that of {@code -Dlazuli.seed}. */
    public static SplittableRandom random() {
        return new SplittableRandom(TestSeed.get());
    }
}
