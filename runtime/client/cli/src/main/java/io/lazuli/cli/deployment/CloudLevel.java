package io.lazuli.cli.deployment;

import io.lazuli.api.image.ImageApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.Lookup;
import io.lazuli.cli.terminal.CliException;

/** Refuses an option early that the cloud's format level does not allow. A node of an earlier release might ignore it. */
final class CloudLevel {

    private CloudLevel() {}

    static boolean hasReached(AdminClient admin, int level) {
        return Lookup.ifSupported(() -> admin.call(ImageApi.SUPPORT)).map(ImageApi.Support::formatLevel).orElse(0) >= level;
    }

    static CliException tooLow(int level, String feature) {
        return new CliException(feature + " needs format level " + level + "; upgrade all nodes first");
    }
}
