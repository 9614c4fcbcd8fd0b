package io.lazuli.gateway.grpc;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http2.Http2Error;
import java.util.List;

/** The status codes of gRPC, in the order of their numbers, and their counterparts in HTTP. */
public enum GrpcStatus {
    OK(200), CANCELLED(499), UNKNOWN(500), INVALID_ARGUMENT(400), DEADLINE_EXCEEDED(504), NOT_FOUND(404), ALREADY_EXISTS(409),
    PERMISSION_DENIED(403), RESOURCE_EXHAUSTED(429), FAILED_PRECONDITION(400), ABORTED(409), OUT_OF_RANGE(400),
    UNIMPLEMENTED(501), INTERNAL(500), UNAVAILABLE(503), DATA_LOSS(500), UNAUTHENTICATED(401);

    private static final List<GrpcStatus> BY_NUMBER = List.of(values());

    private final int httpStatus;

    GrpcStatus(int httpStatus) {
        this.httpStatus = httpStatus;
    }

    /** The request log and the metrics show this in place of the 200 that HTTP says. */
    public int httpStatus() {
        return httpStatus;
    }

    int number() {
        return BY_NUMBER.indexOf(this);
    }

    static GrpcStatus ofNumber(int number) {
        return number >= 0 && number < BY_NUMBER.size() ? BY_NUMBER.get(number) : UNKNOWN;
    }

    /** For an answer of the gateway itself. Only a sign-in redirects with 302 or 303. */
    public static GrpcStatus ofRefusal(HttpResponseStatus status) {
        return switch (status.code()) {
            case 302, 303, 401 -> UNAUTHENTICATED;
            case 308 -> FAILED_PRECONDITION;
            case 403 -> PERMISSION_DENIED;
            case 404, 405, 501 -> UNIMPLEMENTED;
            case 408, 504 -> DEADLINE_EXCEEDED;
            case 413, 414, 429, 431 -> RESOURCE_EXHAUSTED;
            case 499 -> CANCELLED;
            case 502, 503 -> UNAVAILABLE;
            default -> INTERNAL;
        };
    }

    /** Returns what a client would make of an RST_STREAM with this code. */
    public static GrpcStatus ofReset(long errorCode) {
        return switch (Http2Error.valueOf(errorCode)) {
            case REFUSED_STREAM -> UNAVAILABLE;
            case CANCEL -> CANCELLED;
            case ENHANCE_YOUR_CALM -> RESOURCE_EXHAUSTED;
            case INADEQUATE_SECURITY -> PERMISSION_DENIED;
            case null, default -> INTERNAL;
        };
    }
}
