package io.lazuli.storage.store;

/** The short form of a fault test repeats one plan. The long form, with {@code -Plong}, tries a new one in each run. */
public final class FaultPlan {

    private static final long SHORT_FORM_SEED = 1;

    private FaultPlan() {}

    public static boolean isLong() {
        return System.getProperty("lazuli.fault.long") != null;
    }

    /** Prints the seed. {@code -Dlazuli.seed} gives another. */
    public static long seed(Class<?> test) {
        long seed = Long.getLong("lazuli.seed", isLong() ? System.nanoTime() : SHORT_FORM_SEED);
        System.out.println(test.getSimpleName() + ": -Dlazuli.seed=" + seed);
        return seed;
    }
}
