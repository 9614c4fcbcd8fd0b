package io.lazuli.builder.control;

import com.typesafe.config.Config;
import io.lazuli.kernel.SettingsReader;
import java.time.Duration;

/** The settings below {@code lazuli.builds} that limit how many builds run, wait and are kept. */
record QueueSettings(int maxPerNode, int maxPerProject, int maxUnfinished, int maxUnfinishedPerProject, long maxWaitMillis,
        long keepMillis) {

    private static final int MAX_COUNT = 1_000;
    private static final long MIN_MILLIS = 1_000;
    private static final long MAX_MILLIS = Duration.ofDays(3_650).toMillis();

    static QueueSettings of(Config config) {
        SettingsReader reader = new SettingsReader(config).under("lazuli.builds");
        return new QueueSettings(reader.intIn("max-per-node", 0, MAX_COUNT), reader.intIn("max-per-project", 1, MAX_COUNT),
                reader.intIn("max-unfinished", 1, MAX_COUNT), reader.intIn("max-unfinished-per-project", 1, MAX_COUNT),
                reader.millisIn("max-wait", MIN_MILLIS, MAX_MILLIS), reader.millisIn("keep", MIN_MILLIS, MAX_MILLIS));
    }
}
