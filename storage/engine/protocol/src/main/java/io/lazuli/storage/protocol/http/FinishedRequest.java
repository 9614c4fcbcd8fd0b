package io.lazuli.storage.protocol.http;

import io.lazuli.security.StorageService;
import io.vertx.core.http.HttpServerRequest;

/**
 * A storage request that has ended. A batch is one request.
 *
 * @param operation the name of its constant, e.g. {@code PUT_MESSAGE}, or {@link #UNKNOWN_OPERATION}
 * @param write whether the operation is one that changes data, whatever its outcome
 * @param status of the answer, or {@link #NO_ANSWER}
 * @param delivered whether the connection took the whole answer
 * @param bytesIn of the request's body, as far as it was read
 * @param bytesOut of the answer's body, as far as it was written
 * @param head path, query, version and client address; null if the request was refused before they were read.
 *     Valid only during the call of the listener
 * @param http the request line and the headers of request and answer. Valid only during the call of the listener
 */
public record FinishedRequest(
        String requestId, StorageService service, String operation, boolean write, Credentials credentials, int status,
        boolean delivered, long bytesIn, long bytesOut, Times times, ServiceRequest head, HttpServerRequest http) {

    public static final String UNKNOWN_OPERATION = "UNKNOWN";

    /** The client left before there was an answer. The number is the one that nginx logs. */
    public static final int NO_ANSWER = 499;

    /** How the sender was authenticated. Only with the last five is the account known to exist. */
    public enum Credentials {
        /** They were refused, or not looked at. */
        UNVERIFIED,
        ANONYMOUS,
        SAS,
        SHARED_KEY,
        /** A bearer token, whose principal has a role that allows the request. */
        TOKEN,
        /** A signature by a user delegation key, whose owner has such a role. */
        DELEGATION_SAS,
        /** The password of a device, whose user has such a role. */
        PASSWORD;

        /** Whether the account has let the sender in by a key or a role. */
        public boolean areOfAccount() {
            return this != UNVERIFIED && this != ANONYMOUS;
        }
    }

    /**
     * Where the time went. The parts add up to the whole.
     *
     * @param receiveNanos for authorization and for a body that is held whole
     * @param pollNanos waiting for a message, as the client asked
     * @param queuedNanos waiting for memory
     * @param serviceNanos for the operation, with the upload of a streamed body
     * @param sendNanos for the answer, with the reading of a streamed one
     */
    public record Times(long receiveNanos, long pollNanos, long queuedNanos, long serviceNanos, long sendNanos) {

        public long totalNanos() {
            return receiveNanos + pollNanos + queuedNanos + serviceNanos + sendNanos;
        }
    }

    /** As the client named it, so it may not exist; empty if unknown. */
    public String account() {
        return head == null ? "" : head.account();
    }

    /** The answer's {@code x-ms-error-code}, or null. */
    public String errorCode() {
        return http.response().headers().get("x-ms-error-code");
    }
}
