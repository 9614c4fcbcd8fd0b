package io.lazuli.gateway.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseDecoder;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.util.ReferenceCountUtil;
import java.util.List;

/** Decodes the answers of an instance. After a 101 it hands bytes on as they are. */
public final class AnswerDecoder extends HttpResponseDecoder {

    public static final int MAX_HEAD_BYTES = 64 * 1024;

    private boolean toHeadRequest;

    public AnswerDecoder() {
        // Lines may end in a bare LF, as scripts write them. The head is encoded anew for the client.
        // For the same reason chunks may come with a Content-Length, or in HTTP/1.0.
        super(new HttpDecoderConfig()
                .setMaxHeaderSize(MAX_HEAD_BYTES).setMaxChunkSize(Integer.MAX_VALUE).setStrictLineParsing(false)
                .setUseRfc9112TransferEncoding(false));
    }

    public static boolean hasNoBody(int status, boolean toHeadRequest) {
        return toHeadRequest || status < HttpResponseStatus.OK.code() || status == HttpResponseStatus.NO_CONTENT.code()
                || status == HttpResponseStatus.NOT_MODIFIED.code();
    }

    public void expectAnswerTo(RequestHead request) {
        toHeadRequest = request.isHead();
    }

    public int bufferedBytes() {
        return actualReadableBytes();
    }

    @Override
    protected boolean isContentAlwaysEmpty(HttpMessage message) {
        return hasNoBody(((HttpResponse) message).status().code(), toHeadRequest);
    }

    /** The inherited method reports a head that was cut off as invalid. It counts as no answer, so that it is repeated. */
    @Override
    protected void decodeLast(ChannelHandlerContext context, ByteBuf in, List<Object> out) throws Exception {
        super.decodeLast(context, in, out);
        if (!out.isEmpty() && out.getLast() instanceof HttpResponse head && head.decoderResult().isFailure()) {
            ReferenceCountUtil.release(out.removeLast());
        }
    }
}
