package io.lazuli.database.query;

import com.typesafe.config.Config;
import io.lazuli.database.model.ReaderLogin;
import io.lazuli.kernel.SettingsReader;
import java.time.Duration;

/** The settings below {@code lazuli.database.query}. */
record QuerySettings(int maxRunning, Duration maxWait, Limits shown, Limits downloaded, Duration sendTimeout) {

    private static final long MAX_MILLIS = ReaderLogin.MAX_SESSION.minusMinutes(1).toMillis();

    static QuerySettings read(Config config) {
        SettingsReader query = new SettingsReader(config).under("lazuli.database.query");
        long maxBytes = query.bytesIn("max-bytes", 1 << 10, 64 << 20);
        return new QuerySettings(query.intIn("max-running", 2, 256), Duration.ofMillis(query.millisIn("max-wait", 0, 60_000)),
                new Limits(timeout(query), query.intIn("max-rows", 1_000, 1_000_000), maxBytes, maxBytes),
                new Limits(timeout(query.under("download")), query.intIn("download.max-rows", 1, 1_000_000_000),
                        query.bytesIn("download.max-bytes", 1 << 10, 2L << 30), maxBytes),
                Duration.ofMillis(query.millisIn("download.send-timeout", 1_000, Duration.ofDays(1).toMillis())));
    }

    private static Duration timeout(SettingsReader settings) {
        return Duration.ofMillis(settings.millisIn("timeout", 100, MAX_MILLIS));
    }
}
