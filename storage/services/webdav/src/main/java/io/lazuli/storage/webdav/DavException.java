package io.lazuli.storage.webdav;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lazuli.kernel.Failures;
import io.lazuli.storage.model.StorageException;
import io.lazuli.storage.protocol.http.ErrorReplies;
import io.lazuli.storage.protocol.http.Reply;
import io.lazuli.storage.store.StoreUnavailableException;
import java.util.concurrent.TimeoutException;

/** A request is refused. It is an answer and no fault, so it has no stack trace. */
final class DavException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final int status;
    /** The element of RFC 4918, 16 that tells programs the cause, as XML. It is empty if there is none. */
    private final String condition;

    /** @param message a sentence for people */
    DavException(int status, String message) {
        this(status, message, "");
    }

    DavException(int status, String message, String condition) {
        super(message, null, false, false);
        this.status = status;
        this.condition = condition;
    }

    static DavException notFound() {
        return new DavException(404, "There is no such file or folder.");
    }

    static DavException conditionFailed() {
        return new DavException(412, "A condition of the request does not hold.");
    }

    static DavException leased() {
        return new DavException(423, "Another program holds a lease on the file.");
    }

    static DavException busy(String message) {
        return new DavException(503, message);
    }

    /** What a client may know of any failure. A fault of ours is logged. */
    static DavException of(Throwable failure, String requestId) {
        Throwable cause = Failures.cause(failure);
        if (cause instanceof DavException refusal) {
            return refusal;
        }
        if (cause instanceof StoreUnavailableException || cause instanceof TimeoutException
                || cause instanceof InterruptedException) {
            return busy("The storage does not answer now. Try again.");
        }
        StorageException error = ErrorReplies.toStorageException(cause, requestId);
        return switch (error.error()) {
            case LEASE_ID_MISSING, LEASE_ID_MISMATCH_WITH_BLOB_OPERATION, LEASE_ALREADY_PRESENT,
                    LEASE_IS_BREAKING_AND_CANNOT_BE_ACQUIRED -> leased();
            case BLOB_ALREADY_EXISTS -> conditionFailed();
            case ACCOUNT_REQUIRES_HTTPS -> new DavException(403, "This port takes passwords only over HTTPS.");
            case NO_AUTHENTICATION_INFORMATION -> new DavException(401, "Sign in with your name and a device password.");
            case OPERATION_TIMED_OUT -> busy("The request has taken too long. It may have been done or not.");
            case UPGRADE_NOT_FINISHED -> busy("Nothing can be changed over WebDAV until all nodes are upgraded.");
            default -> new DavException(error.error().status(), error.details().getOrDefault("Reason",
                    error.details().getOrDefault("AuthenticationErrorDetail", error.error().message())));
        };
    }

    int status() {
        return status;
    }

    Reply reply() {
        if (condition.isEmpty()) {
            return Reply.of(status, "text/plain; charset=utf-8", (getMessage() + "\n").getBytes(UTF_8));
        }
        return Reply.of(status, Multistatus.TYPE,
                (Multistatus.PROLOGUE + "<D:error xmlns:D=\"DAV:\">" + condition + "</D:error>").getBytes(UTF_8));
    }
}
