package io.lazuli.security.identity;

/** A credential was not accepted. The message is one line that its sender may read, and repeats nothing of the credential. */
public final class IdentityException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public enum Reason {
        /** It is not genuine, has ended, or is for something else. HTTP's answer is 401. */
        REFUSED,
        /** This node cannot tell now. HTTP's answer is 503. */
        UNAVAILABLE
    }

    private final Reason reason;

    private IdentityException(Reason reason, String message) {
        super(message, null, false, false);
        this.reason = reason;
    }

    public static IdentityException refused(String message) {
        return new IdentityException(Reason.REFUSED, message);
    }

    public static IdentityException unavailable(String message) {
        return new IdentityException(Reason.UNAVAILABLE, message);
    }

    public Reason reason() {
        return reason;
    }
}
