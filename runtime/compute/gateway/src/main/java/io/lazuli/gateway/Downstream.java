package io.lazuli.gateway;

import io.lazuli.gateway.http.Page;
import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpResponse;

/** The client's side of one request: an HTTP/1 connection or an HTTP/2 stream. It owns the framing. Runs on one event loop. */
interface Downstream {

    /** Whether this is a gRPC call over HTTP/2. */
    boolean isGrpc();

    boolean isActive();

    boolean requestComplete();

    /** Empty until the request is complete. */
    HttpHeaders requestTrailers();

    /** Applies back pressure. Bytes that are under way may still be delivered. */
    void pauseBody();

    void resumeBody();

    /** A held request gives up its slot in the port until {@link #endHold}. */
    void beginHold();

    void endHold();

    /** Sends a whole answer of the gateway, and ends the request. A gRPC call gets it as a status. */
    void answer(Page page);

    /** The heads of this and the next method have no hop-by-hop headers. */
    void interimAnswer(HttpResponse head);

    /** @param openEnded whether a body of unknown length follows */
    void beginAnswer(HttpResponse head, boolean openEnded);

    /** Only for a request that asks for a WebSocket. */
    void beginTunnel(HttpResponse head);

    /** The caller keeps its reference to the content. */
    void writeBody(ByteBuf content);

    /** If no body, trailer or flush has followed the head, HTTP/2 ends the stream with the head, as gRPC needs it. */
    void endBody(HttpHeaders trailers);

    /** Follows {@link #endBody}, and flushes. */
    void endAnswer();

    /** Ends an answer so that the client sees that it is incomplete. */
    void cutAnswer();

    /** Logs a defect of the gateway, and ends the request. */
    void abort(RuntimeException cause);

    void flush();

    /** Whether the instance must pause until {@link Exchange#clientDrained}. */
    boolean congested();

    /** About what waits for the client; 0 while that is little. */
    long backlogBytes();

    /** Notes that a byte has moved. */
    void progressed();

    long silentNanos(long nowNanos);
}
