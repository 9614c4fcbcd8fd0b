package io.lazuli.host.instance;

import io.lazuli.host.instance.HealthProbe.Result;
import io.netty.handler.codec.http2.Http2Headers;
import java.io.ByteArrayOutputStream;
import java.net.HttpURLConnection;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Writes the request of gRPC's health check, and judges its answer. It does no I/O. */
final class GrpcHealth {

    private static final String METHOD = "grpc.health.v1.Health/Check";
    private static final String OK = "0";
    private static final String NOT_FOUND = "5";
    private static final String PERMISSION_DENIED = "7";
    private static final String UNIMPLEMENTED = "12";
    private static final String UNAUTHENTICATED = "16";
    /** In the order of their numbers. */
    private static final List<String> SERVING_STATUSES = List.of("UNKNOWN", "SERVING", "NOT_SERVING", "SERVICE_UNKNOWN");
    /** In Protobuf these begin the only field of the request, and that of the answer. */
    private static final int SERVICE_TAG = 0x0a;
    private static final int STATUS_TAG = 0x08;
    private static final int VARINT_BASE = 128;
    /** A flag for compression, and a length of four bytes. */
    private static final int PREFIX_BYTES = 5;
    private static final int MAX_QUOTED_CHARS = 120;

    private final String service;

    /** @param service empty for the whole server */
    GrpcHealth(String service) {
        this.service = service;
    }

    /** Names the call in messages. */
    String text() {
        return METHOD + (service.isEmpty() ? "" : " for '" + service + "'");
    }

    static Http2Headers head(String authority) {
        return Http2Probe.request("POST", authority, "/" + METHOD).add("content-type", "application/grpc").add("te", "trailers")
                .add("grpc-accept-encoding", "identity");
    }

    byte[] body() {
        byte[] name = service.getBytes(StandardCharsets.UTF_8);
        ByteArrayOutputStream message = new ByteArrayOutputStream();
        message.write(SERVICE_TAG);
        int length = name.length;
        for (; length >= VARINT_BASE; length /= VARINT_BASE) {
            message.write(VARINT_BASE + length % VARINT_BASE);
        }
        message.write(length);
        message.writeBytes(name);
        return ByteBuffer.allocate(PREFIX_BYTES + message.size()).put((byte) 0).putInt(message.size()).put(message.toByteArray())
                .array();
    }

    Result judge(Http2Probe.Reply reply) {
        String status = reply.field("grpc-status");
        // Servers that route by HTTP answer an unknown method with 404.
        return switch (status.isEmpty() && reply.status() == HttpURLConnection.HTTP_NOT_FOUND ? UNIMPLEMENTED : status) {
            case OK -> {
                String serving = servingStatus(reply.body());
                yield serving.equals("SERVING") ? Result.PASSED : answered(serving);
            }
            case UNIMPLEMENTED -> service.isEmpty() ? Result.PASSED
                    : answered("UNIMPLEMENTED: add gRPC's health service to the server, or remove 'health-service'");
            case NOT_FOUND -> answered("NOT_FOUND: set 'health-service' to a name that the server's health service knows");
            case PERMISSION_DENIED, UNAUTHENTICATED ->
                    answered("that it needs credentials: let this method pass without them, or set 'protocol = http2'");
            case "" -> answered(reply.status() + " without a grpc-status: a server without gRPC needs 'protocol = http2'");
            default -> answered("the status " + printable(status + " " + decoded(reply.field("grpc-message"))));
        };
    }

    private Result answered(String what) {
        return Result.failed(text() + " answered " + what);
    }

    private static String servingStatus(byte[] body) {
        ByteBuffer message = ByteBuffer.wrap(body);
        if (body.length < PREFIX_BYTES || message.get() != 0 || message.getInt() != message.remaining()) {
            return "something else than one uncompressed message";
        }
        int number = message.remaining() >= 2 && message.get() == STATUS_TAG ? Byte.toUnsignedInt(message.get()) : 0;
        return SERVING_STATUSES.get(number < SERVING_STATUSES.size() ? number : 0);
    }

    private static String decoded(String message) {
        try {
            return URLDecoder.decode(message.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException malformed) {
            return message;
        }
    }

    private static String printable(String text) {
        return text.substring(0, Math.min(text.length(), MAX_QUOTED_CHARS)).replaceAll("\\p{C}", " ").strip();
    }
}
