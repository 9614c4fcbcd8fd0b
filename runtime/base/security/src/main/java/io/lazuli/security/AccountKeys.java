package io.lazuli.security;

import java.util.List;
import java.util.Optional;

/** Which keys an account's owner may sign with. Called on event loops: answers from memory, at once. */
@FunctionalInterface
public interface AccountKeys {

    String NODE_KEY_HEADER = "x-ms-lazuli-node-key";

    /**
     * The account's one or two keys, either of which is good; empty if there is no such account.
     *
     * @throws KeysUnknownException if this node has not heard of the cloud's accounts yet, or not for too long
     */
    List<SigningKey> keysOf(String account);

    /** Whether the account has switched its keys off. What they sign is genuine then, but allows nothing. */
    default boolean areOff(String account) {
        return false;
    }

    /**
     * A key that exists only in the memory of this node. With it the node signs requests to its own front ends, for any account,
     * and marks them with {@link #NODE_KEY_HEADER}. It counts also while an account's keys are off.
     */
    default Optional<SigningKey> nodeKey() {
        return Optional.empty();
    }
}
