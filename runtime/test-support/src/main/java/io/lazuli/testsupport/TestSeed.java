package io.lazuli.testsupport;

/** The seed of a test's random choices. */
public final class TestSeed {

    private static final long FIXED = 1;

    private TestSeed() {}

    /**
     * Prints and returns {@code -Dlazuli.seed}. Without that property the seed is fixed, and only the {@link LongForm} gets a
     * new one at each call. So a test that needs several different values takes them from one generator.
     */
    public static long get() {
        long seed = Long.getLong("lazuli.seed", LongForm.choose(FIXED, System.nanoTime()));
        Class<?> caller = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE).getCallerClass();
        System.out.println(caller.getSimpleName() + ": -Dlazuli.seed=" + seed);
        return seed;
    }
}
