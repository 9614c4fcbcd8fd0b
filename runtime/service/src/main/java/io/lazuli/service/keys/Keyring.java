package io.lazuli.service.keys;

import java.util.concurrent.CompletionStage;

/**
 * Encrypts small values before they are stored, under the cloud's master key. Any thread.
 *
 * <p>A {@code context} says what the value is, such as {@code account/photos}. A sealed value opens only with the context that
 * it was sealed with.
 */
public interface Keyring {

    /** Returns the text to store. That is the value itself in a cloud that has no master key. */
    CompletionStage<String> seal(String context, String value);

    /** Returns the value, also of a text that was stored in clear. It fails if this node lacks the master key. */
    CompletionStage<String> open(String context, String stored);
}
