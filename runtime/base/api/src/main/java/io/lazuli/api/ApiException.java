package io.lazuli.api;

/** What a client is answered instead of a reply: an {@link ErrorReply} with an HTTP status. */
public final class ApiException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final int status;
    private final String code;

    /**
     * @param code one word, such as {@code QueueNotFound}
     * @param message one line for people
     */
    public ApiException(int status, String code, String message) {
        super(message);
        this.status = status;
        this.code = code;
    }

    public static ApiException invalid(String message) {
        return new ApiException(400, "InvalidRequest", message);
    }

    /** A limit is reached. Clients repeat the request. */
    public static ApiException busy(String what) {
        return new ApiException(503, "ServerBusy", what + "; try again in a moment");
    }

    /** @param what in the plural, such as {@code tokens} */
    public static ApiException nodesTooOld(String what, int formatLevel) {
        return new ApiException(409, "NodesTooOld",
                what + " need format level " + formatLevel + "; finish the upgrade of all nodes first");
    }

    public static ApiException nothingAt(String path) {
        return new ApiException(404, "NotFound", "there is nothing at " + path);
    }

    /** Whether it is an answer like {@link #busy}, after which a call may be repeated. */
    public static boolean isBusy(Throwable failure) {
        return failure instanceof ApiException refused && refused.status == 503;
    }

    public int status() {
        return status;
    }

    public String code() {
        return code;
    }

    public ErrorReply reply() {
        return new ErrorReply(new ErrorReply.Problem(code, getMessage()));
    }
}
