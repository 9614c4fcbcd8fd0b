package io.lazuli.role.delivery;

import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * What {@code service.conf} says about the messages of a role.
 *
 * @param name of the queue; empty if the role has none, and for one with {@code blobs} until {@link #of} has named it
 * @param concurrency how many handlers one instance runs at once
 * @param base64 whether a message is the Base64 of UTF-8 text
 * @param retryDelayMillis after the first failed attempt
 * @param visibilityTimeoutMillis how long a message stays hidden without a renewal
 * @param blobs {@code CONTAINER[/PREFIX]} if the cloud puts the changes of blobs into the queue; else empty
 */
public record QueueOptions(
        String name, int concurrency, int maxAttempts, boolean base64, long retryDelayMillis, long visibilityTimeoutMillis,
        String blobs) {

    /** Of roles without a queue. Its other values are the defaults. */
    public static final QueueOptions NONE = new QueueOptions("", 16, 5, false, 1_000, 30_000);
    public static final String POISON_SUFFIX = "-poison";
    public static final int MAX_CONCURRENCY = 1_000;
    public static final int MAX_ATTEMPTS = 1_000;
    public static final long MAX_RETRY_DELAY_MILLIS = 3_600_000;

    private static final int MAX_NAME_CHARS = 63;
    private static final int DIGEST_CHARS = 8;
    private static final Pattern NAME = Pattern.compile("[a-z0-9](-?[a-z0-9]){2,62}");

    /** A node of an earlier version sends no {@code blobs}. */
    public QueueOptions {
        blobs = blobs == null ? "" : blobs;
    }

    /** For a role that takes no blobs. */
    public QueueOptions(
            String name, int concurrency, int maxAttempts, boolean base64, long retryDelayMillis, long visibilityTimeoutMillis) {
        this(name, concurrency, maxAttempts, base64, retryDelayMillis, visibilityTimeoutMillis, "");
    }

    /** Whether the role has the key {@code blobs}. */
    public boolean takesBlobs() {
        return !blobs.isEmpty();
    }

    /** With the name that the queue has for this role of this deployment. */
    public QueueOptions of(String deployment, String role) {
        return takesBlobs() ? withName(nameForBlobs(deployment, role)) : this;
    }

    /** Of the queue of a role that takes blobs. The digest keeps names apart that are cut short or differ only in hyphens. */
    public static String nameForBlobs(String deployment, String role) {
        String words = "blobs-" + deployment + "-" + role;
        String digest = UUID.nameUUIDFromBytes((deployment + "/" + role).getBytes(StandardCharsets.UTF_8)).toString();
        int maxChars = MAX_NAME_CHARS - POISON_SUFFIX.length() - DIGEST_CHARS - 1;
        return (words.substring(0, Math.min(words.length(), maxChars)) + "-" + digest.substring(0, DIGEST_CHARS))
                .replaceAll("[^a-z0-9]+", "-");
    }

    /** The same for another queue. Throws as {@link #checkName}. */
    public QueueOptions withName(String other) {
        checkName(other, POISON_SUFFIX);
        return new QueueOptions(other, concurrency, maxAttempts, base64, retryDelayMillis, visibilityTimeoutMillis, blobs);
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
