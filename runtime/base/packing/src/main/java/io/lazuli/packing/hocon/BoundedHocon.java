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

/** Gives a stranger's text to the library only if it is within the {@link HoconLimits}. */
public final class BoundedHocon {

    /**
     * Costly texts of a process take turns with those of a like cost, which bounds their heap and processors. An ordinary text
     * has fewer steps than the first key, and never waits. The requests in progress bound the queues.
     */
    private static final NavigableMap<Long, Lock> LANES_BY_STEPS =
            new TreeMap<>(Map.of(100_000L, new ReentrantLock(true), 1_000_000L, new ReentrantLock(true)));

    private BoundedHocon() {}

    /**
     * Parses and resolves a text, without variables and system properties. The result has no comments.
     *
     * @param options have the description of the origin, and refuse includes
     * @throws ConfigException if the text is invalid or beyond a limit
     */
    public static ConfigObject parse(String text, ConfigParseOptions options, HoconLimits limits) {
        String origin = options.getOriginDescription();
        String code = HoconTokens.withoutComments(text, origin);
        HoconOutline outline = new HoconOutline(code, origin, limits);
        boolean complete = outline.isComplete();
        Map.Entry<Long, Lock> lane = LANES_BY_STEPS.floorEntry(HoconCost.check(outline, origin, limits) + code.length());
        Lock turn = lane == null ? new ReentrantLock() : lane.getValue();
        turn.lock();
        try {
            Config parsed = ConfigFactory.parseString(code, options);
            if (!complete) {
                throw new ConfigException.Generic(origin + ": its size cannot be checked; write it in simpler syntax");
            }
            return parsed.resolve(ConfigResolveOptions.noSystem()).root();
        } finally {
            turn.unlock();
        }
    }
}
