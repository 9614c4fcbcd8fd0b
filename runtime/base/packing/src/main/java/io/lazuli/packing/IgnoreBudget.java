package io.lazuli.packing;

import java.util.concurrent.atomic.LongAdder;

/** Limits the time that the patterns of one kind of ignore file take for a folder. */
record IgnoreBudget(String fileName, LongAdder steps) {

    /** Of all matches together. It is about what 300 patterns with a star need for the largest folder. */
    static final long MAX_STEPS = 3_000_000_000L;

    IgnoreBudget(String fileName) {
        this(fileName, new LongAdder());
    }

    void check() throws PackingException {
        if (steps.sum() > MAX_STEPS) {
            throw PackingException.tooLarge("the patterns in " + fileName + " take too long for so many files; "
                    + "write fewer or simpler ones");
        }
    }
}
