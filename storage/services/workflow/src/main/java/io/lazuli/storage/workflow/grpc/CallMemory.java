package io.lazuli.storage.workflow.grpc;

import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.internal.http.HttpServerRequestInternal;
import io.vertx.core.internal.http.HttpServerRequestWrapper;
import io.vertx.grpc.common.GrpcStatus;

/** Bounds the bytes of requests and histories that the calls of one node hold. For the port's event loop. */
final class CallMemory {

    private static final long MAX_CLIENT_BYTES = 40L << 20;
    /** A refused answer means that a step runs again, so clients are refused first. */
    private static final long MAX_ANSWER_BYTES = 64L << 20;

    private long heldBytes;

    /** A request whose body counts as it arrives. The body is dropped unless its call is admitted and open. */
    final class Body extends HttpServerRequestWrapper {

        private Call<?> call;
        private long maxBytes;

        Body(HttpServerRequest request) {
            super((HttpServerRequestInternal) request);
        }

        void belongsTo(Call<?> admitted, boolean answer) {
            call = admitted;
            maxBytes = answer ? MAX_ANSWER_BYTES : MAX_CLIENT_BYTES;
        }

        @Override
        public HttpServerRequest handler(Handler<Buffer> handler) {
            return delegate.handler(handler == null ? null : data -> {
                if (call != null && call.isOpen() && take(call, data.length(), maxBytes)) {
                    handler.handle(data);
                }
            });
        }
    }

    /** Counts a history until its call ends. False if the call has failed for lack of room. */
    boolean take(Call<?> call, long bytes) {
        return take(call, bytes, MAX_CLIENT_BYTES);
    }

    private boolean take(Call<?> call, long bytes, long maxBytes) {
        if (heldBytes + bytes > maxBytes) {
            call.fail(new CallException(GrpcStatus.UNAVAILABLE, "the calls at this node hold " + maxBytes + " bytes; try again"));
            return false;
        }
        heldBytes += bytes;
        call.onEnd(() -> heldBytes -= bytes);
        return true;
    }
}
