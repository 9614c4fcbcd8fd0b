package io.lazuli.kernel.config;

import java.util.regex.Pattern;

/** Tells settings that may be secret from others, by their look. In doubt a setting is secret. */
public final class Secrets {

    private static final Pattern NAME = Pattern.compile(
            "(?i)pass|pwd|secret|token|credential|key|private|auth|connection|webhook|signature|salt"
                    + "|(?<![a-z])(sas|dsn)(?![a-z])");
    private static final Pattern VALUE = Pattern.compile(
            "(?i)(key|signature|password|pwd|secret|token|sig)(=|\" ?:)|://[^/\\s@]{1,500}@|-----BEGIN|bearer "
                    + "|[a-z0-9+/]{86}==");

    private Secrets() {}

    /** Whether {@code lazuli config} masks a plain setting. Logs of builds and command lines follow the same rule. */
    public static boolean isMasked(String name, String value) {
        return !value.isEmpty() && isSecret(name, value);
    }

    public static boolean isSecret(String name, String value) {
        return NAME.matcher(name).find() || VALUE.matcher(value).find();
    }
}
