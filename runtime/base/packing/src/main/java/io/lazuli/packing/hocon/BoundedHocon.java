package io.lazuli.packing.hocon;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigResolveOptions;
import io.lazuli.packing.input.ListingPool;
import io.lazuli.packing.input.StoredInput;
import java.time.Duration;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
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
    private static final Duration MAX_WAIT = Duration.ofMinutes(2);

    private record Estimate(long steps, boolean complete) {}

    private BoundedHocon() {}

    /**
     * Parses and resolves a text, without variables and system properties. The result has no comments.
     *
     * @param options have the description of the origin, and refuse includes
     * @throws ConfigException if the text is invalid or beyond a limit
     * @throws ListingPool.BusyException if a costly text has waited too long for its turn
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
                throw new HoconLimitException(origin, "its size cannot be checked; write it in simpler syntax");
            }
            return parsed.resolve(ConfigResolveOptions.noSystem()).root();
        });
    }

    /** The same for the text of a {@link StoredInput}, which no limit refuses. */
    public static ConfigObject parseStored(String text, ConfigParseOptions options) {
        Supplier<ConfigObject> resolver =
                () -> ConfigFactory.parseString(text, options).resolve(ConfigResolveOptions.noSystem()).root();
        try {
            return OversizedText.known(text).map(known -> known.read(resolver))
                    .orElseGet(() -> parse(text, options, HoconLimits.FILE));
        } catch (HoconLimitException oversized) {
            return OversizedText.of(text).read(resolver);
        }
    }

    private static <T> T inLane(long steps, Supplier<T> work) {
        Map.Entry<Long, Lock> lane = LANES_BY_STEPS.floorEntry(steps);
        return lane == null ? work.get() : inTurn(lane.getValue(), work);
    }

    static <T> T inTurn(Lock lock, Supplier<T> work) {
        acquire(lock);
        try {
            return work.get();
        } finally {
            lock.unlock();
        }
    }

    static void acquire(Lock lock) {
        try {
            if (!lock.tryLock(MAX_WAIT.toSeconds(), TimeUnit.SECONDS)) {
                throw new ListingPool.BusyException("the node is busy with other large service.conf files; try again");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CompletionException(e);
        }
    }
}
