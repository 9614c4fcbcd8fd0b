package io.lazuli.gateway.http2;

import io.netty.handler.codec.http2.DefaultHttp2Connection;

/** Netty forgets a stream whose head it has refused, and would end the whole connection when its body arrives. */
final class StreamTable extends DefaultHttp2Connection {

    private int lastResetStreamId;

    StreamTable(boolean server) {
        super(server);
    }

    void wasReset(int streamId) {
        lastResetStreamId = Math.max(lastResetStreamId, streamId);
    }

    @Override
    public boolean streamMayHaveExisted(int streamId) {
        return super.streamMayHaveExisted(streamId) || (streamId <= lastResetStreamId && remote().isValidStreamId(streamId));
    }
}
