package io.lazuli.role;

/**
 * A message as a {@link QueueRole} gets it.
 *
 * @param id the same in every attempt; a message that is put back from the poison queue has a new one
 * @param text at most 64 KiB in UTF-8; already decoded if the role has {@code encoding = base64}
 * @param attempt 1 to {@code maxAttempts}
 * @param maxAttempts the role's {@code max-attempts}
 */
public record RoleMessage(String id, String text, int attempt, int maxAttempts) {

    /** Whether a failure now moves the message to the poison queue. */
    public boolean isLastAttempt() {
        return attempt >= maxAttempts;
    }

    /**
     * The change that the message tells of, in a role with the key {@code blobs}.
     *
     * @throws IllegalStateException if it is any other message
     */
    public BlobChange blob() {
        return BlobChange.parse(text);
    }
}
