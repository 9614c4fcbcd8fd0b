package io.lazuli.kernel.config;

import java.util.regex.Pattern;

/** Tells settings that may be secret from others, by their look. In doubt a setting is secret. */
public final class Secrets {

    /** {@code $(secret:KEY)}, with the key as its group. It stands for a secret in a role with {@code embed-secrets}. */
    public static final Pattern REFERENCE = Pattern.compile("\\$\\(secret:([A-Za-z0-9._-]+)\\)");

    /** A reference with what marks its place as that of a secret. */
    private static final Pattern REFERENCE_IN_PLACE = Pattern.compile("(?i)(?<=://)[^/\\s@]{0,500}" + REFERENCE + "@|"
            + "(?:(?:key|signature|password|pwd|secret|token|sig)(?:=|\" ?: ?)[\"']?|bearer )?" + REFERENCE);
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

    /** Whether a plain setting deserves a warning. With a {@link #REFERENCE} only the rest of its value counts. */
    public static boolean isInClear(String name, String value) {
        return REFERENCE.matcher(value).find() ? isSecret("", REFERENCE_IN_PLACE.matcher(value).replaceAll(""))
                : isMasked(name, value);
    }

    public static boolean isSecret(String name, String value) {
        return NAME.matcher(name).find() || VALUE.matcher(value).find();
    }
}
