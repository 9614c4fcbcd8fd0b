package io.lazuli.host;

import io.lazuli.kernel.Failures;
import java.util.Objects;
import java.util.concurrent.TimeoutException;

/** Why a node does not start code. The message is a line for people. */
public final class StartFailure extends RuntimeException {

    private static final long serialVersionUID = 1;

    public enum Kind {
        /** A later try may succeed. */
        TEMPORARY,
        /** Another node may succeed. */
        NO_SANDBOX,
        /** It counts as a failure of the code, so an update is undone. */
        LASTING
    }

    private final Kind kind;

    public StartFailure(Kind kind, String message) {
        super(message);
        this.kind = kind;
    }

    /** The failure itself if it is of this class, else a temporary one. */
    public static StartFailure of(String what, Throwable failure) {
        Throwable cause = Failures.cause(failure);
        return cause instanceof StartFailure known ? known : new StartFailure(Kind.TEMPORARY, what + ": "
                + (cause instanceof TimeoutException ? "no answer in time"
                        : Objects.toString(cause.getMessage(), cause.toString())));
    }

    public Kind kind() {
        return kind;
    }
}
