package io.lazuli.gateway;

import io.lazuli.gateway.http.Page;
import io.lazuli.gateway.http.RequestHead;
import io.lazuli.gateway.http2.Http2Fields;
import io.lazuli.gateway.http2.InstanceMessages;
import io.lazuli.gateway.http2.MessageStream;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Headers;
import java.util.function.Consumer;

/** One attempt over HTTP/2. Its forwarder gets the same objects as from an HTTP/1 connection. */
final class UpstreamStream extends MessageStream implements UpstreamTransport {

    private final ProxyLoop loop;
    private final UpstreamSession session;
    /** Null once it has left. */
    private RequestForwarder forwarder;
    /** Null until the head is written. */
    private InstanceMessages messages;
    private boolean requestEnded;
    private boolean answerEnded;

    UpstreamStream(ProxyLoop loop, UpstreamSession session, RequestForwarder forwarder) {
        super(session);
        this.loop = loop;
        this.session = session;
        this.forwarder = forwarder;
    }

    void report(Consumer<RequestForwarder> event) {
        if (forwarder != null) {
            event.accept(forwarder);
        }
    }

    /** Streams fail within writes and while Netty iterates over them, where no new attempt may begin. */
    void reportLater(Consumer<RequestForwarder> event) {
        if (forwarder != null) {
            loop.execute(() -> report(event));
        }
    }

    @Override
    public void writeHead(RequestHead request, String target, CharSequence principalLines) {
        messages = new InstanceMessages(request);
        requestEnded = request.bodyBytes() == 0;
        writeIfAllowed(messages.requestFields(target, principalLines));
    }

    @Override
    public void endBody(HttpHeaders trailers) {
        requestEnded = true;
        if (trailers.isEmpty()) {
            writeEnd(trailers);
        } else {
            writeIfAllowed(Http2Fields.add(trailers, Http2Fields.newFields()));
        }
    }

    /** Servers answer fields above their limit by closing the connection, which carries the requests of others too. */
    private void writeIfAllowed(Http2Headers fields) {
        long maxBytes = session.maxPeerHeaderListBytes();
        if (Http2Fields.listBytes(fields) <= maxBytes) {
            writeHeaders(fields, requestEnded);
            return;
        }
        reportLater(waiting -> waiting.reject(Page.error(HttpResponseStatus.REQUEST_HEADER_FIELDS_TOO_LARGE,
                "The application takes at most " + maxBytes + " bytes of headers, including those that the gateway adds.")));
        reset(Http2Error.CANCEL);
    }

    @Override
    protected void headersReceived(Http2Headers fields, boolean last) {
        answerEnded = last;
        HttpObject message = messages.headOrTrailers(fields);
        pass(message);
        if (last && message instanceof HttpResponse) {
            pass(messages.content(Unpooled.EMPTY_BUFFER, true));
        }
    }

    @Override
    protected void dataReceived(ByteBuf data, boolean last) {
        answerEnded = last;
        pass(messages.content(data, last));
    }

    private void pass(HttpObject message) {
        if (forwarder != null) {
            forwarder.answerReceived(message);
        }
    }

    @Override
    protected void readComplete() {
        report(RequestForwarder::flushAnswer);
    }

    @Override
    protected void drained() {
        report(RequestForwarder::upstreamDrained);
    }

    @Override
    protected void closed(long errorCode) {
        session.streamClosed(this, messages == null ? NOT_RESET : errorCode);
        reportLater(errorCode == NOT_RESET ? RequestForwarder::upstreamEnded : waiting -> waiting.streamReset(errorCode));
    }

    @Override
    public void close() {
        forwarder = null;
        if (!answerEnded) {
            reset(Http2Error.CANCEL);
        } else if (!requestEnded || backlogBytes() > 0) {
            // A server that answers early mostly resets the stream itself, within the same read.
            loop.execute(() -> reset(Http2Error.CANCEL));
        }
    }
}
