package io.lazuli.packing.hocon;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigResolveOptions;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/** Gives a stranger's text to the library only if it is within the {@link HoconLimits}. */
public final class BoundedHocon {

    /**
     * Costly texts of a process take turns with those of a like cost, which bounds their heap and processors. An ordinary text
     * has fewer steps than the first key, and never waits. The requests in progress bound the queues.
     */
    private static final NavigableMap<Long, Lock> LANES_BY_STEPS =
            new TreeMap<>(Map.of(100_000L, new ReentrantLock(true), 1_000_000L, new ReentrantLock(true)));
    /** A file has 256 KiB at most. The text that stands for a Procfile or a compose file is longer than that file. */
    private static final int MAX_TEXT_CHARS = 1 << 20;
    private static final int STEPS_PER_CHAR = 2;

    private record Estimate(long steps, boolean complete) {}

    private BoundedHocon() {}

    /**
     * Parses and resolves a text, without variables and system properties. The result has no comments.
     *
     * @param options have the description of the origin, and refuse includes
     * @throws ConfigException if the text is invalid or beyond a limit
     */
    public static ConfigObject parse(String text, ConfigParseOptions options, HoconLimits limits) {
        String origin = options.getOriginDescription();
        if (text.length() > MAX_TEXT_CHARS) {
            throw new HoconLimitException(origin, "it has more than " + MAX_TEXT_CHARS + " characters; define fewer roles");
        }
        String code = HoconTokens.withoutComments(text, origin);
        long readingSteps = (long) STEPS_PER_CHAR * code.length();
        // The outline is large, so it is gone before the second wait.
        Estimate estimate = inLane(readingSteps, () -> {
            HoconOutline outline = new HoconOutline(code, origin, limits);
            return new Estimate(HoconCost.check(outline, origin, limits), outline.isComplete());
        });
        return inLane(readingSteps + estimate.steps(), () -> {
            Config parsed = ConfigFactory.parseString(code, options);
            if (!estimate.complete()) {
                throw new ConfigException.Generic(origin + ": its size cannot be checked; write it in simpler syntax");
            }
            return parsed.resolve(ConfigResolveOptions.noSystem()).root();
        });
    }

    private static <T> T inLane(long steps, Supplier<T> work) {
        Map.Entry<Long, Lock> lane = LANES_BY_STEPS.floorEntry(steps);
        if (lane == null) {
            return work.get();
        }
        Lock lock = lane.getValue();
        lock.lock();
        try {
            return work.get();
        } finally {
            lock.unlock();
        }
    }
}
