package io.lazuli.kernel;

/**
 * The time as logic sees it: passed in, so that tests decide it. {@link #epochMillis} is the wall clock (what people and
 * protocols mean, may jump); {@link #nanos} only ever grows and is for measuring how long something takes, in this
 * process only.
 */
public interface Clock {

    /** Milliseconds since 1970-01-01T00:00Z. */
    long epochMillis();

    /** Nanoseconds since an arbitrary moment, monotonic. */
    long nanos();

    /**
     * What ended by this date may be destroyed. Earlier than {@link #epochMillis} while it is not certain that the time which has passed since is
     * true: after the wall clock has jumped ahead, for a day ({@link CloudClock}).
     */
    default long settledMillis() {
        return epochMillis();
    }

    /** Since this date the wall clock has gone on without a jump: what began <em>and</em> ended since then may be destroyed, too. */
    default long steadySinceMillis() {
        return 0;
    }

    /** The last jump of the date, as long as something short may be under way that was to end by the old one; else {@link Step#NONE}. */
    default Step recentStep() {
        return Step.NONE;
    }

    /** The date jumped from the one to the other while time went on. */
    record Step(long beforeMillis, long afterMillis) {

        public static final Step NONE = new Step(Long.MAX_VALUE, Long.MAX_VALUE);
        /** What ends by a date that is further away is not moved. */
        public static final long REACH_MILLIS = 120_000;

        /** When that ends, by the new date, which was to end at {@code endsMillis} and was under way at the jump. */
        public long moved(long endsMillis) {
            boolean underWay = endsMillis > beforeMillis && endsMillis - beforeMillis <= REACH_MILLIS;
            return underWay ? endsMillis - beforeMillis + afterMillis : endsMillis;
        }
    }

    static Clock system() {
        return SystemClock.INSTANCE;
    }

    /** The machine's clocks. */
    enum SystemClock implements Clock {
        INSTANCE;

        @Override
        public long epochMillis() {
            return System.currentTimeMillis();
        }

        @Override
        public long nanos() {
            return System.nanoTime();
        }
    }
}
