package io.lazuli.role.delivery;

import java.util.regex.Pattern;

/**
 * What {@code service.conf} says about the messages of a role.
 *
 * @param name of the queue; empty if the role has none
 * @param concurrency how many handlers one instance runs at once
 * @param base64 whether a message is the Base64 of UTF-8 text
 * @param retryDelayMillis after the first failed attempt
 * @param visibilityTimeoutMillis how long a message stays hidden without a renewal
 */
public record QueueOptions(
        String name, int concurrency, int maxAttempts, boolean base64, long retryDelayMillis, long visibilityTimeoutMillis) {

    /** Of roles without a queue. Its other values are the defaults. */
    public static final QueueOptions NONE = new QueueOptions("", 16, 5, false, 1_000, 30_000);
    public static final String POISON_SUFFIX = "-poison";
    public static final int MAX_CONCURRENCY = 1_000;
    public static final int MAX_ATTEMPTS = 1_000;
    public static final long MAX_RETRY_DELAY_MILLIS = 3_600_000;

    private static final int MAX_NAME_CHARS = 63;
    private static final Pattern NAME = Pattern.compile("[a-z0-9](-?[a-z0-9]){2,62}");

    /** The same for another queue. Throws as {@link #checkName}. */
    public QueueOptions withName(String other) {
        checkName(other, POISON_SUFFIX);
        return new QueueOptions(other, concurrency, maxAttempts, base64, retryDelayMillis, visibilityTimeoutMillis);
    }

    /** Where messages go after their last attempt. */
    public String poisonQueue() {
        return name + POISON_SUFFIX;
    }

    /** Throws an {@link IllegalArgumentException} unless a queue can have this name, also with the suffix. */
    public static void checkName(String name, String suffix) {
        int maxChars = MAX_NAME_CHARS - suffix.length();
        if (name.length() > maxChars || !NAME.matcher(name).matches()) {
            throw new IllegalArgumentException("the name of a queue must have 3 to " + maxChars
                    + " characters: a-z, 0-9 and single hyphens, none at its start or end, not '" + name + "'");
        }
    }
}
