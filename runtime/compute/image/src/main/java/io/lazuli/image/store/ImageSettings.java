package io.lazuli.image.store;

import com.typesafe.config.Config;
import io.lazuli.kernel.SettingsReader;
import java.time.Duration;

/** The settings below {@code lazuli.images}. */
record ImageSettings(long maxImageBytes, long maxUndeployedBytes, long uploadGraceMillis, long unusedGraceMillis) {

    private static final long MIN_BYTES = 1 << 10;
    private static final long MAX_BYTES = 1L << 40;
    private static final long MIN_GRACE_MILLIS = 1_000;
    private static final long MAX_GRACE_MILLIS = Duration.ofDays(30).toMillis();

    static ImageSettings of(Config config) {
        SettingsReader reader = new SettingsReader(config).under("lazuli.images");
        return new ImageSettings(
                reader.bytesIn("max-size", MIN_BYTES, MAX_BYTES), reader.bytesIn("max-undeployed", MIN_BYTES, MAX_BYTES),
                reader.millisIn("upload-grace", MIN_GRACE_MILLIS, MAX_GRACE_MILLIS),
                reader.millisIn("unused-grace", MIN_GRACE_MILLIS, MAX_GRACE_MILLIS));
    }
}
