package io.lazuli.gateway.http2;

import io.lazuli.gateway.grpc.GrpcHeaders;
import io.lazuli.gateway.http.AnswerDecoder;
import io.lazuli.gateway.http.RequestHead;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.DecoderResult;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpScheme;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.util.AsciiString;

/**
 * Converts one request to the fields for an instance, and the frames of its answer to the objects of an {@link AnswerDecoder}.
 * What a client of HTTP/1 could misread becomes a content with a failed decoder result.
 */
public final class InstanceMessages {

    private static final long UNKNOWN_LENGTH = -1;

    private final RequestHead request;
    private boolean hasFinalHead;
    private boolean hasBody;
    private long announcedBytes;
    private long bodyBytes;

    public InstanceMessages(RequestHead request) {
        this.request = request;
    }

    /** @param moreLines of headers, each with its line end */
    public Http2Headers requestFields(String target, CharSequence moreLines) {
        String authority = request.target().authority();
        // Servers demand an authority, which HTTP/1.0 may lack, and some demand the scheme of their own connection.
        Http2Headers fields = Http2Fields.newFields().method(request.method().asciiName()).scheme(HttpScheme.HTTP.name())
                .authority(authority.isEmpty() ? "localhost" : authority).path(target);
        if (GrpcHeaders.isGrpc(request.headers().get(HttpHeaderNames.CONTENT_TYPE))) {
            fields.add(HttpHeaderNames.TE, HttpHeaderValues.TRAILERS);
        }
        if (!moreLines.isEmpty()) {
            moreLines.toString().lines().map(line -> line.split(":", 2))
                    .forEach(header -> fields.add(AsciiString.of(header[0]).toLowerCase(), header[1].strip()));
        }
        return Http2Fields.add(request.headers(), fields);
    }

    public HttpObject headOrTrailers(Http2Headers fields) {
        try {
            HttpHeaders headers = Http2Fields.headersOf(fields);
            return hasFinalHead ? end(Unpooled.EMPTY_BUFFER, headers.remove(HttpHeaderNames.CONTENT_LENGTH))
                    : head(Integer.parseInt(String.valueOf(fields.status())), headers);
        } catch (IllegalArgumentException e) {
            return invalid(e.getMessage());
        }
    }

    private HttpResponse head(int status, HttpHeaders headers) {
        HttpResponse head = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(status), headers);
        hasFinalHead = status >= HttpResponseStatus.OK.code();
        hasBody = !AnswerDecoder.hasNoBody(status, request.isHead());
        announcedBytes = hasBody ? HttpUtil.getContentLength(head, UNKNOWN_LENGTH) : UNKNOWN_LENGTH;
        return head;
    }

    /** The content shares the caller's reference to the data. */
    public HttpContent content(ByteBuf data, boolean last) {
        if (!hasFinalHead) {
            return invalid("the answer has no head");
        }
        ByteBuf body = hasBody ? data : Unpooled.EMPTY_BUFFER;
        bodyBytes += body.readableBytes();
        return last ? end(body, EmptyHttpHeaders.INSTANCE) : new DefaultHttpContent(body);
    }

    /** The codec checks lengths too, but takes any answer without data for that to a HEAD. */
    private HttpContent end(ByteBuf body, HttpHeaders trailers) {
        return bodyBytes < announcedBytes ? invalid("the body is missing") : new DefaultLastHttpContent(body, trailers);
    }

    private static HttpContent invalid(String reason) {
        HttpContent content = new DefaultHttpContent(Unpooled.EMPTY_BUFFER);
        content.setDecoderResult(DecoderResult.failure(new IllegalArgumentException(reason)));
        return content;
    }
}
