package io.lazuli.gateway;

import io.lazuli.gateway.http.RequestHead;
import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http.HttpHeaders;

/** Carries one attempt to an instance: an HTTP/1 connection or an HTTP/2 stream. It owns the framing. */
sealed interface UpstreamTransport permits UpstreamConnection, UpstreamStream {

    /** @param principalLines further headers, each with its line end */
    void writeHead(RequestHead request, String target, CharSequence principalLines);

    /** The caller keeps its reference to the content. */
    void writeData(ByteBuf content);

    /** Only for a request with a body. */
    void endBody(HttpHeaders trailers);

    void flush();

    /** Whether the client must pause until {@link RequestForwarder#upstreamDrained}. */
    boolean congested();

    /** About what waits for the instance. */
    long backlogBytes();

    /** Applies back pressure. Bytes that are under way may still be delivered. */
    void pause();

    void resume();

    /** Cancels what is unfinished. The forwarder gets no further call. */
    void close();
}
