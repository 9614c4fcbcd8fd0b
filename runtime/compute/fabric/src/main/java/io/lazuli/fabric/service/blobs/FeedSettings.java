package io.lazuli.fabric.service.blobs;

import com.typesafe.config.Config;
import io.lazuli.kernel.SettingsReader;

/** The settings below {@code lazuli.fabric.blobs}. */
public record FeedSettings(int maxBacklog, int maxContainers, long roundMillis) {

    public static FeedSettings of(Config config) {
        SettingsReader blobs = new SettingsReader(config).under("lazuli.fabric.blobs");
        return new FeedSettings(blobs.intIn("max-backlog", 1, 10_000_000), blobs.intIn("max-containers", 1, 10_000),
                blobs.millisIn("search-interval", 100, 60_000));
    }
}
