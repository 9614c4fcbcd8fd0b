package io.lazuli.gateway.visits;

import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The finished requests of the last minutes. They expire slot by slot, and take at most 10 KiB. Thread-safe. */
public final class VisitWindow {

    public static final int SECONDS = 300;
    private static final int SLOTS = 10;
    private static final long SLOT_NANOS = TimeUnit.SECONDS.toNanos(SECONDS) / SLOTS;

    private static final class Slot {
        final long number;
        final int[] byLatency = new int[VisitTally.BUCKETS];
        int errors;

        Slot(long number) {
            this.number = number;
        }

        VisitTally tally() {
            return new VisitTally(errors, IntStream.range(0, byLatency.length).filter(bucket -> byLatency[bucket] > 0).boxed()
                    .collect(Collectors.toMap(bucket -> bucket, bucket -> (long) byLatency[bucket])));
        }
    }

    /** Each is null until its first request. */
    private final Slot[] slots = new Slot[SLOTS];

    public synchronized void add(int status, long durationNanos, long nowNanos) {
        long number = Math.floorDiv(nowNanos, SLOT_NANOS);
        int index = Math.floorMod(number, SLOTS);
        if (slots[index] == null || slots[index].number != number) {
            slots[index] = new Slot(number);
        }
        slots[index].byLatency[VisitTally.bucketOf(TimeUnit.NANOSECONDS.toMicros(durationNanos))]++;
        slots[index].errors += status >= 500 ? 1 : 0;
    }

    synchronized VisitTally tally(long nowNanos) {
        long expired = Math.floorDiv(nowNanos, SLOT_NANOS) - SLOTS;
        return Stream.of(slots).filter(slot -> slot != null && slot.number > expired).map(Slot::tally)
                .reduce(VisitTally.NONE, VisitTally::plus);
    }
}
