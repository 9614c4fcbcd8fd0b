package io.lazuli.storage.workflow.grpc;

import io.lazuli.kernel.Failures;
import io.lazuli.security.KeysUnknownException;
import io.lazuli.security.RefusedException;
import io.lazuli.security.identity.IdentityException;
import io.lazuli.storage.workflow.WorkflowException;
import io.lazuli.storage.workflow.WorkflowException.Reason;
import io.vertx.grpc.common.GrpcStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Ends a call with a status and a sentence. */
final class CallException extends RuntimeException {

    private static final Logger LOG = LoggerFactory.getLogger(CallException.class);

    private final GrpcStatus status;

    CallException(GrpcStatus status, String message) {
        super(message, null, false, false);
        this.status = status;
    }

    static CallException of(Throwable failure) {
        return switch (Failures.cause(failure)) {
            case CallException own -> own;
            case WorkflowException known -> new CallException(statusOf(known.reason()), known.getMessage());
            case KeysUnknownException unknown ->
                    new CallException(GrpcStatus.UNAVAILABLE, "this node does not know the accounts now");
            case RefusedException refused -> new CallException(GrpcStatus.PERMISSION_DENIED,
                    "AuthorizationPermissionMismatch: no data role of the token's principal allows this call on this hub");
            case IdentityException identity -> new CallException(switch (identity.reason()) {
                case REFUSED -> GrpcStatus.UNAUTHENTICATED;
                case UNAVAILABLE -> GrpcStatus.UNAVAILABLE;
            }, identity.getMessage());
            case Throwable other -> {
                LOG.warn("a call on the workflow port has failed", other);
                yield new CallException(GrpcStatus.INTERNAL, "the call has failed; the log of the node says why");
            }
        };
    }

    GrpcStatus status() {
        return status;
    }

    /** Some clients repeat a call that is UNAVAILABLE, so one that may have been done gets another status. */
    private static GrpcStatus statusOf(Reason reason) {
        return switch (reason) {
            case INVALID -> GrpcStatus.INVALID_ARGUMENT;
            case LIMIT, NO_ROOM -> GrpcStatus.RESOURCE_EXHAUSTED;
            case NO_HUB, NO_WORKFLOW -> GrpcStatus.NOT_FOUND;
            case EXISTS -> GrpcStatus.ALREADY_EXISTS;
            case WRONG_STATUS, NODES_TOO_OLD -> GrpcStatus.FAILED_PRECONDITION;
            case BUSY -> GrpcStatus.UNAVAILABLE;
            case TIMED_OUT -> GrpcStatus.DEADLINE_EXCEEDED;
        };
    }
}
