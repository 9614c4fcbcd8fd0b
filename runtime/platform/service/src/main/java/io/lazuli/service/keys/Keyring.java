package io.lazuli.service.keys;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Encrypts small values before they are stored, under the cloud's master key. Any thread. Stages fail with a
 * {@link KeyringException}, or with what the store fails with.
 *
 * <p>A {@code context} says what the value is, such as {@code account/photos}. A sealed value opens only with the context that
 * it was sealed with.
 */
public interface Keyring {

    /** Of every sealed text. A generation, a colon and Base64 follow. */
    String SEALED_PREFIX = "lazuli-sealed:";

    /** For tests of parts that store values as they are. */
    Keyring NONE = new Keyring() {
        @Override
        public CompletionStage<String> seal(String context, String value) {
            return CompletableFuture.completedStage(value);
        }

        @Override
        public CompletionStage<String> open(String context, String stored) {
            return CompletableFuture.completedStage(stored);
        }
    };

    /** Whether a stored text is encrypted. Generation 0 marks a clear value that only looks so. */
    static boolean isSealed(String stored) {
        return stored.startsWith(SEALED_PREFIX) && !stored.startsWith(SEALED_PREFIX + "0:");
    }

    /** Returns the text to store. It is in clear in a cloud that has no master key. */
    CompletionStage<String> seal(String context, String value);

    /** Returns the value, also of a text that was stored in clear. It needs no store once this node knows the generation. */
    CompletionStage<String> open(String context, String stored);

    /** How many master keys the cloud has had, as far as this node knows. It is 0 while values are stored in clear. */
    default int generation() {
        return 0;
    }
}
