package io.lazuli.gateway.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.util.AsciiString;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Map;

/**
 * Writes the parts of HTTP/1.1 messages, without flushing. Each character becomes the byte that it was decoded from.
 * Netty's own encoder would change the bytes above 127 in a path. One thread at a time.
 */
public final class MessageEncoder {

    private static final String CRLF = "\r\n";
    private static final int INITIAL_BYTES = 1024;

    private byte[] text = new byte[INITIAL_BYTES];
    private int length;

    /** @param moreLines of headers, each with its line end */
    public void requestHead(Channel to, RequestHead request, String target, CharSequence moreLines) {
        put(request.method().name()).put(" ").put(target).put(" HTTP/1.1\r\n").put(moreLines).put(request.headers()).writeTo(to);
    }

    public void answerHead(Channel to, HttpResponse answer) {
        HttpResponseStatus status = answer.status();
        put("HTTP/1.1 ").put(status.codeAsText()).put(" ").put(status.reasonPhrase()).put(CRLF).put(answer.headers()).writeTo(to);
    }

    /** The caller keeps its reference to {@code content}. */
    public void body(Channel to, ByteBuf content, boolean chunked) {
        if (!content.isReadable()) {
            return;
        }
        if (chunked) {
            put(Integer.toHexString(content.readableBytes())).put(CRLF).writeTo(to);
        }
        to.write(content.retain());
        if (chunked) {
            put(CRLF).writeTo(to);
        }
    }

    public void lastChunk(Channel to, HttpHeaders trailers) {
        put("0\r\n").put(trailers).writeTo(to);
    }

    private MessageEncoder put(HttpHeaders headers) {
        for (Iterator<Map.Entry<CharSequence, CharSequence>> all = headers.iteratorCharSequence(); all.hasNext(); ) {
            Map.Entry<CharSequence, CharSequence> header = all.next();
            put(header.getKey()).put(": ").put(header.getValue()).put(CRLF);
        }
        return put(CRLF);
    }

    @SuppressWarnings("deprecation") // This getBytes takes the low byte of each character, which is what is wanted.
    private MessageEncoder put(CharSequence part) {
        int count = part.length();
        if (length + count > text.length) {
            text = Arrays.copyOf(text, 2 * (length + count));
        }
        if (part instanceof AsciiString ascii) {
            ascii.copy(0, text, length, count);
        } else {
            part.toString().getBytes(0, count, text, length);
        }
        length += count;
        return this;
    }

    private void writeTo(Channel to) {
        int count = length;
        length = 0;
        to.write(to.alloc().ioBuffer(count).writeBytes(text, 0, count));
    }
}
