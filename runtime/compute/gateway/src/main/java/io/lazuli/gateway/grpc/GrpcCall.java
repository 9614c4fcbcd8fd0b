package io.lazuli.gateway.grpc;

import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.util.concurrent.TimeUnit;

/** What the gateway knows of one gRPC call: its deadline, its messages and its status. It does no I/O. */
public final class GrpcCall {

    public static final String NOT_READY = "The instance is no longer ready.";

    /** A client's deadline runs from before the gateway's, so it cancels up to this much earlier. */
    private static final long MAX_DEADLINE_LEAD_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long LAST_MESSAGE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final HttpHeaders request;
    private final long startNanos;
    private final long timeoutNanos;
    private final MessageScanner sent = new MessageScanner();
    private final MessageScanner answered = new MessageScanner();
    private boolean foreignAnswer;
    private boolean stopping;
    private long stoppingSinceNanos;
    private GrpcStatus status = GrpcStatus.UNKNOWN;

    public GrpcCall(HttpHeaders request, long startNanos) {
        this.request = request;
        this.startNanos = startNanos;
        timeoutNanos = GrpcHeaders.timeoutNanos(request.get(GrpcHeaders.TIMEOUT));
    }

    public boolean isOverdue(long nowNanos) {
        return nowNanos - startNanos >= timeoutNanos;
    }

    /** Tells the instance how much of the deadline is left. */
    public void sending(long nowNanos) {
        if (timeoutNanos != Long.MAX_VALUE) {
            request.set(GrpcHeaders.TIMEOUT, GrpcHeaders.timeoutText(timeoutNanos - (nowNanos - startNanos)));
        }
    }

    public void requestBody(ByteBuf content) {
        sent.scan(content);
    }

    public boolean isInRequestMessage() {
        return sent.isInMessage();
    }

    public long largestRequestMessageBytes() {
        return sent.largestBytes();
    }

    public void answerHead(HttpResponse head) {
        foreignAnswer = !head.status().equals(HttpResponseStatus.OK)
                || !GrpcHeaders.isGrpc(head.headers().get(HttpHeaderNames.CONTENT_TYPE));
        answerTrailers(head.headers());
    }

    /** Returns the part that the client is to get. It shares the caller's reference. */
    public ByteBuf answerBody(ByteBuf content) {
        return content.slice(content.readerIndex(), answered.scan(content, stopping));
    }

    /**
     * Lets no further message of the answer begin, because a client may report a cut message instead of the status after it.
     * Returns whether the status is due: no message is under way, or its time is over.
     */
    public boolean stop(long nowNanos) {
        if (!stopping) {
            stopping = true;
            stoppingSinceNanos = nowNanos;
        }
        return foreignAnswer || isStopped() || nowNanos - stoppingSinceNanos >= LAST_MESSAGE_NANOS;
    }

    /** Whether the last message after {@link #stop} has passed. */
    public boolean isStopped() {
        return stopping && !answered.isInMessage();
    }

    public void answerTrailers(HttpHeaders trailers) {
        status = GrpcStatus.ofNumber(trailers.getInt(GrpcHeaders.STATUS, status.number()));
    }

    /** Whether the instance has answered with something else than gRPC, which no status can end. */
    public boolean hasForeignAnswer() {
        return foreignAnswer;
    }

    /** Nothing but a second message tells a stream from a unary call. */
    public boolean isStream() {
        return sent.messages() > 1 || answered.messages() > 1;
    }

    public GrpcStatus status() {
        return status;
    }

    /** The status of a call that its client has left. */
    public GrpcStatus statusOfCancel(long nowNanos) {
        return isOverdue(nowNanos + Math.min(MAX_DEADLINE_LEAD_NANOS, timeoutNanos / 2)) ? GrpcStatus.DEADLINE_EXCEEDED
                : GrpcStatus.CANCELLED;
    }

    /** The status after an RST_STREAM of the instance. Servers cancel their calls at the deadline, and when they stop. */
    public GrpcStatus statusOfReset(long errorCode, boolean instanceReady, long nowNanos) {
        if (isOverdue(nowNanos)) {
            return GrpcStatus.DEADLINE_EXCEEDED;
        }
        return instanceReady ? GrpcStatus.ofReset(errorCode) : GrpcStatus.UNAVAILABLE;
    }
}
