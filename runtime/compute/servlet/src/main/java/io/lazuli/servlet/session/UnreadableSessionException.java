package io.lazuli.servlet.session;

/** The storage has answered, but this version of the application cannot use what it holds. */
final class UnreadableSessionException extends Exception {

    UnreadableSessionException(String what, Throwable cause) {
        super(what + ": " + cause, cause);
    }
}
