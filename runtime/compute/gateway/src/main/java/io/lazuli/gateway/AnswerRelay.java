package io.lazuli.gateway;

import io.lazuli.gateway.grpc.GrpcCall;
import io.lazuli.gateway.grpc.GrpcHeaders;
import io.lazuli.gateway.grpc.GrpcStatus;
import io.lazuli.gateway.http.AnswerDecoder;
import io.lazuli.gateway.http.HopByHop;
import io.lazuli.gateway.http.OwnCookies;
import io.lazuli.gateway.http.RequestHead;
import io.lazuli.gateway.policy.GzipEncoder;
import io.lazuli.gateway.policy.GzipNegotiation;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;

/** Passes the answer to one request on, compresses it if its role asks for that, and counts its bytes. */
final class AnswerRelay {

    private static final int MAX_STATUS = 999;
    private static final String EVENT_STREAM = "text/event-stream";

    enum Progress { MORE, COMPLETE, INVALID }

    private final ProxyLoop loop;
    private final Downstream client;
    private final RequestHead request;
    private final Expectation expectation;
    /** Each of these three is null unless it applies. */
    private final GrpcCall call;
    private final GzipNegotiation compression;
    private GzipEncoder gzip;
    private int status;
    private boolean eventStream;
    private long upstreamIdleNanos;
    private long unreportedBytesIn;
    private long unreportedBytesOut;
    private boolean reported;

    AnswerRelay(ProxyLoop loop, Downstream client, RequestHead request, Expectation expectation, GrpcCall call,
            boolean compresses) {
        this.loop = loop;
        this.client = client;
        this.request = request;
        this.expectation = expectation;
        this.call = call;
        compression = compresses && call == null ? new GzipNegotiation(request) : null;
    }

    /** @param message from the {@code AnswerDecoder} */
    Progress pass(Object message) {
        if (message instanceof ByteBuf tunnelled) {
            write(tunnelled);
            return Progress.MORE;
        }
        if (message instanceof HttpResponse head) {
            return passHead(head);
        }
        HttpContent content = (HttpContent) message;
        if (content.decoderResult().isFailure()) {
            return Progress.INVALID;
        }
        passBody(call == null ? content.content() : call.answerBody(content.content()));
        if (call != null && call.isStopped()) {
            endBody(GrpcHeaders.trailers(GrpcStatus.UNAVAILABLE, GrpcCall.NOT_READY));
            return Progress.COMPLETE;
        }
        if (content instanceof LastHttpContent last && begun() && !tunnel()) {
            endBody(last.trailingHeaders());
            return Progress.COMPLETE;
        }
        return Progress.MORE;
    }

    private void passBody(ByteBuf content) {
        if (gzip == null) {
            write(content);
        } else {
            writeAndRelease(gzip.encode(content));
        }
    }

    private void write(ByteBuf content) {
        unreportedBytesOut += content.readableBytes();
        client.writeBody(content);
    }

    private void writeAndRelease(ByteBuf content) {
        try {
            write(content);
        } finally {
            content.release();
        }
    }

    void passWhole(HttpResponse head, byte[] body) {
        pass(head);
        LastHttpContent content = new DefaultLastHttpContent(Unpooled.wrappedBuffer(body));
        pass(content);
        content.release();
    }

    private Progress passHead(HttpResponse head) {
        int code = head.status().code();
        HttpHeaders headers = head.headers();
        if (head.decoderResult().isFailure() || code < HttpResponseStatus.CONTINUE.code() || code > MAX_STATUS
                || HopByHop.hasUnknownCoding(headers)) {
            return Progress.INVALID;
        }
        OwnCookies.removeFromAnswer(headers);
        if (code >= HttpResponseStatus.OK.code()) {
            passFinalHead(head);
        } else if (code == HttpResponseStatus.SWITCHING_PROTOCOLS.code()) {
            if (!request.webSocket() || !HopByHop.upgradesToWebSocket(headers)) {
                return Progress.INVALID;
            }
            status = code;
            HopByHop.replace(headers, false, true);
            client.beginTunnel(head);
        } else if (code == HttpResponseStatus.CONTINUE.code()) {
            expectation.instanceContinued();
            askForBody();
        } else if (!request.http10()) {
            HopByHop.replace(headers, false, false);
            client.interimAnswer(head);
        }
        return Progress.MORE;
    }

    /** Says 100 to a client that waits for it. */
    void askForBody() {
        if (expectation.close()) {
            client.interimAnswer(new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
        }
    }

    private void passFinalHead(HttpResponse head) {
        HttpHeaders headers = head.headers();
        status = head.status().code();
        if (status < HttpResponseStatus.MULTIPLE_CHOICES.code()) {
            // This is no refusal, and the instance may read the body while it answers.
            askForBody();
        }
        expectation.close();
        // An instance that answers early or expects no body may leave it unread, and take it for the next request.
        boolean reusable = client.requestComplete() && !request.hasUnusualBody() && !expectation.instanceOwesContinue();
        upstreamIdleNanos = reusable ? HopByHop.idleNanos(head, loop.times.upstreamIdleNanos()) : 0;
        if (headers.contains(HttpHeaderNames.TRANSFER_ENCODING) || status == HttpResponseStatus.NO_CONTENT.code()) {
            headers.remove(HttpHeaderNames.CONTENT_LENGTH);
        }
        HopByHop.replace(headers, false, false);
        if (call != null) {
            call.answerHead(head);
        }
        if (compression != null && compression.negotiate(head) && (request.isHead() || loop.shared.gzipEncoders.tryAcquire())) {
            gzip = request.isHead() ? null : new GzipEncoder();
            GzipNegotiation.markCompressed(headers);
        }
        boolean openEnded = !AnswerDecoder.hasNoBody(status, request.isHead())
                && !headers.contains(HttpHeaderNames.CONTENT_LENGTH);
        // Events that answer a POST are its result. The client cannot connect again for the rest.
        eventStream = openEnded && request.method().equals(HttpMethod.GET)
                && headers.get(HttpHeaderNames.CONTENT_TYPE, "").regionMatches(true, 0, EVENT_STREAM, 0, EVENT_STREAM.length());
        client.beginAnswer(head, openEnded);
    }

    void endBody(HttpHeaders trailers) {
        if (call != null) {
            call.answerTrailers(trailers);
        }
        if (gzip != null) {
            writeAndRelease(gzip.finish());
            close();
        }
        client.endBody(trailers);
    }

    /** Ends a gRPC call in the place of its instance. */
    void endCall(GrpcStatus result, String message) {
        if (call.hasForeignAnswer()) {
            client.cutAnswer();
            return;
        }
        if (begun()) {
            client.endBody(GrpcHeaders.trailers(result, message));
        } else {
            client.beginAnswer(GrpcHeaders.trailersOnly(result, message), false);
            client.endBody(EmptyHttpHeaders.INSTANCE);
        }
        client.endAnswer();
    }

    /** Must be called when the request ends. */
    void close() {
        if (gzip != null) {
            gzip.close();
            gzip = null;
            loop.shared.gzipEncoders.release();
        }
    }

    void flush() {
        if (gzip != null) {
            writeAndRelease(gzip.flush());
        }
        client.flush();
    }

    /** The client has sent these bytes of a body or WebSocket. */
    void received(int bytes) {
        unreportedBytesIn += bytes;
    }

    /** Tells the {@link TrafficListener} what is new. What no instance answers is not told. */
    void reportTraffic(String deployment) {
        if (begun() && (!reported || unreportedBytesIn + unreportedBytesOut > 0)) {
            loop.shared.traffic.passed(deployment, reported ? 0 : 1, unreportedBytesIn, unreportedBytesOut);
            reported = true;
            unreportedBytesIn = 0;
            unreportedBytesOut = 0;
        }
    }

    /** Whether the client has been sent a final status. */
    boolean begun() {
        return status != 0;
    }

    /** For a gRPC call this is the equivalent of its own status. */
    int status() {
        return call == null || call.hasForeignAnswer() ? status : call.status().httpStatus();
    }

    boolean tunnel() {
        return status == HttpResponseStatus.SWITCHING_PROTOCOLS.code();
    }

    /** Whether this is a WebSocket, an event stream or a stream of gRPC, which may not end by themselves. */
    boolean stream() {
        return eventStream || tunnel() || (call != null && call.isStream());
    }

    /** How long the connection to the instance may be kept afterwards. */
    long upstreamIdleNanos() {
        return upstreamIdleNanos;
    }
}
