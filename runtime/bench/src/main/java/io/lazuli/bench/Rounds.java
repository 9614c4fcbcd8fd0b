package io.lazuli.bench;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Warms loads up and measures them in turns, so that a drift of the machine meets all alike.
 *
 * @param warmUp of all loads together
 * @param time of one measurement
 */
record Rounds(Duration warmUp, int count, Duration time) {

    /** A load that comes later can make the JIT discard code of an earlier one. */
    private static final int WARM_UP_PASSES = 3;

    interface Load {
        ClosedLoop.Result run(Duration time) throws IOException, InterruptedException;
    }

    /** All the time for which {@link #medians} runs its loads, if there is one. */
    Duration total() {
        return warmUp.plus(time.multipliedBy(count));
    }

    Rounds withWarmUp(Duration other) {
        return new Rounds(other, count, time);
    }

    /** By name, the round with the median rate. A request that fails in a measurement fails the benchmark. */
    Map<String, ClosedLoop.Result> medians(Map<String, Load> loads) throws IOException, InterruptedException {
        warm(loads);
        Map<String, List<ClosedLoop.Result>> results = new LinkedHashMap<>();
        for (int round = 1; round <= count; round++) {
            for (Map.Entry<String, Load> load : loads.entrySet()) {
                ClosedLoop.Result result = run(load, time, "round " + round);
                if (result.failures() > 0) {
                    throw new IOException(result.failures() + " requests have failed in '" + load.getKey() + "'");
                }
                results.computeIfAbsent(load.getKey(), first -> new ArrayList<>()).add(result);
            }
        }
        Map<String, ClosedLoop.Result> medians = new LinkedHashMap<>();
        results.forEach((name, all) -> medians.put(
                name, all.stream().sorted(Comparator.comparing(ClosedLoop.Result::perSecond)).toList().get(count / 2)));
        return medians;
    }

    void warm(Map<String, Load> loads) throws IOException, InterruptedException {
        for (int pass = 0; pass < WARM_UP_PASSES; pass++) {
            for (Map.Entry<String, Load> load : loads.entrySet()) {
                run(load, warmUp.dividedBy((long) WARM_UP_PASSES * loads.size()), "warm-up");
            }
        }
    }

    ClosedLoop.Result median(String name, Load load) throws IOException, InterruptedException {
        return medians(Map.of(name, load)).get(name);
    }

    private static ClosedLoop.Result run(Map.Entry<String, Load> load, Duration time, String stage)
            throws IOException, InterruptedException {
        ClosedLoop.Result result = load.getValue().run(time);
        System.err.printf(Locale.ROOT, "%s: %s: %,.0f/s, %d failed%n",
                stage, load.getKey(), result.perSecond(), result.failures());
        return result;
    }
}
