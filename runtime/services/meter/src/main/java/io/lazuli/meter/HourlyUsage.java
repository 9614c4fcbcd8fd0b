package io.lazuli.meter;

import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** The hourly rows of the whole cloud. Any thread. */
public interface HourlyUsage {
    /**
     * Hands over the rows of the hours that start at or after {@code from} and before {@code until}, page by page.
     *
     * @param from a full hour, as is {@code until}
     * @param pages called by one thread at a time, in any order of rows; adds up and returns
     */
    CompletionStage<Void> read(Instant from, Instant until, Consumer<List<UsageRow>> pages);
}
