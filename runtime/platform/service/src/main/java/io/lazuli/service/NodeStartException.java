package io.lazuli.service;

/** Why a node cannot start, in one line for the person who started it. */
public final class NodeStartException extends RuntimeException {

    public NodeStartException(String message) {
        super(message, null, false, false);
    }

    public static Throwable rootOf(Throwable failure) {
        Throwable root = failure;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return root;
    }
}
