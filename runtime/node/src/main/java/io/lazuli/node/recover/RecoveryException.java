package io.lazuli.node.recover;

/** Why nothing is recovered, in a sentence for the person who asked. */
final class RecoveryException extends RuntimeException {

    RecoveryException(String message) {
        super(message);
    }
}
