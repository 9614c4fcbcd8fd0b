package io.lazuli.kernel;

import com.typesafe.config.Config;
import java.util.Optional;

/** Reads how far development mode opens a node. The configuration may lack the defaults. */
public final class DevelopmentMode {

    public static final String SECURE = "lazuli.development.secure";
    public static final String ACCOUNT_KEY = "lazuli.development.account-key";

    private static final String MODE = "lazuli.mode";

    private DevelopmentMode() {}

    public static boolean isOn(Config config) {
        return !config.hasPath(MODE) || config.getString(MODE).equals("development");
    }

    /** Whether it is on, with the checks of production, as after {@code lazuli secure}. */
    public static boolean isSecured(Config config) {
        return isOn(config) && config.hasPath(SECURE) && new SettingsReader(config).bool(SECURE);
    }

    /** Whether workflows need no credential, copies and webhooks go anywhere, and the gateway's errors tell details. */
    public static boolean isOpen(Config config) {
        return isOn(config) && !isSecured(config);
    }

    /** The key that replaces the published one of {@code devstoreaccount1}, in Base64. */
    public static Optional<String> accountKey(Config config) {
        return Optional.of(ACCOUNT_KEY).filter(config::hasPath).map(new SettingsReader(config)::stringOrEmpty)
                .filter(key -> !key.isBlank());
    }
}
