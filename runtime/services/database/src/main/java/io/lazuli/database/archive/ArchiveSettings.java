package io.lazuli.database.archive;

import com.typesafe.config.Config;
import io.lazuli.kernel.SettingsReader;
import java.time.Duration;

/** {@code reference.conf} explains them. */
record ArchiveSettings(long retentionMillis, long intervalMillis, long baseIntervalMillis, long testIntervalMillis,
                       long warnAfterMillis) {

    private static final long MIN_MILLIS = 100;
    private static final long MAX_MILLIS = Duration.ofDays(366).toMillis();

    static ArchiveSettings read(Config config) {
        SettingsReader settings = new SettingsReader(config).under("lazuli.database.archive");
        return new ArchiveSettings(settings.millisIn("retention", 0, MAX_MILLIS),
                settings.millisIn("interval", MIN_MILLIS, MAX_MILLIS), settings.millisIn("base-interval", MIN_MILLIS, MAX_MILLIS),
                settings.millisIn("test-interval", MIN_MILLIS, MAX_MILLIS), settings.millisIn("warn-after", 0, MAX_MILLIS));
    }

    boolean isOn() {
        return retentionMillis > 0;
    }
}
