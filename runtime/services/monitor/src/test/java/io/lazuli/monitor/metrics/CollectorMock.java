package io.lazuli.monitor.metrics;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** Takes OTLP over HTTP. The numbers are those of the fields in the protocol's {@code trace.proto}. */
final class CollectorMock implements AutoCloseable {

    static final String KEY = "collector-key";

    record Span(String traceId, String id, String parentId, String name) {}

    final BlockingQueue<Span> spans = new LinkedBlockingQueue<>();
    private final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);

    CollectorMock() throws IOException {
        server.createContext("/v1/traces", exchange -> {
            UnknownFieldSet export = UnknownFieldSet.parseFrom(exchange.getRequestBody());
            if (KEY.equals(exchange.getRequestHeaders().getFirst("api-key"))) {
                for (UnknownFieldSet span : children(children(children(List.of(export), 1), 2), 2)) {
                    spans.add(new Span(hex(span, 1), hex(span, 2), hex(span, 4), bytes(span, 5).toStringUtf8()));
                }
            }
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/";
    }

    private static List<UnknownFieldSet> children(List<UnknownFieldSet> parents, int field) throws IOException {
        List<UnknownFieldSet> children = new ArrayList<>();
        for (UnknownFieldSet parent : parents) {
            for (ByteString child : parent.getField(field).getLengthDelimitedList()) {
                children.add(UnknownFieldSet.parseFrom(child));
            }
        }
        return children;
    }

    private static ByteString bytes(UnknownFieldSet message, int field) {
        return ByteString.copyFrom(message.getField(field).getLengthDelimitedList());
    }

    private static String hex(UnknownFieldSet message, int field) {
        return HexFormat.of().formatHex(bytes(message, field).toByteArray());
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
