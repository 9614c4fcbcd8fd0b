package io.lazuli.storage.conformance.cloud;

/** Tells a test whether to run its long form, as {@code mvn verify -Plong} does, or its short one with a fixed plan. */
public final class LongForm {

    private static final long SHORT_FORM_SEED = 1;

    private LongForm() {}

    public static boolean isOn() {
        return System.getProperty("lazuli.fault.long") != null;
    }

    /** The value for the form that runs. */
    public static <T> T choose(T inShortForm, T inLongForm) {
        return isOn() ? inLongForm : inShortForm;
    }

    /** Prints and returns {@code lazuli.seed}. Without it, only the long form has a new seed in each run. */
    public static long seed() {
        long seed = Long.getLong("lazuli.seed", choose(SHORT_FORM_SEED, System.nanoTime()));
        System.out.println("seed " + seed);
        return seed;
    }
}
