package io.lazuli.cli.admin;

import java.net.HttpURLConnection;

/** The admin API refused a request: {@code {"error":{"code","message"}}} with an HTTP status. */
public final class AdminException extends RuntimeException {

    private final int status;
    private final String code;

    AdminException(int status, String code, String message) {
        super(message, null, false, false);
        this.status = status;
        this.code = code;
    }

    /** The issuer gives no further token. */
    public static AdminException signedOut(String reason) {
        return new AdminException(HttpURLConnection.HTTP_UNAUTHORIZED, "SignedOut",
                "your sign-in has ended: " + reason + "; run 'lazuli login', or 'lazuli logout' to work without it");
    }

    /** The same refusal in other words. */
    public AdminException withMessage(String message) {
        return new AdminException(status, code, message);
    }

    public int status() {
        return status;
    }

    /** Whether the token is not valid, or its grants do not allow the request. */
    public boolean isDenial() {
        return status == HttpURLConnection.HTTP_UNAUTHORIZED || status == HttpURLConnection.HTTP_FORBIDDEN;
    }

    /** Whether the node lacks the route, because it is of an earlier release. */
    public boolean isUnknownRoute() {
        return code.equals("NotFound");
    }

    public String code() {
        return code;
    }
}
