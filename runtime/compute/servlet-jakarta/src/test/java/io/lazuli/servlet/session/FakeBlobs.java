package io.lazuli.servlet.session;

import io.lazuli.security.HttpDates;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/** The conditional calls of a blob service, with faults and a clock that a test moves. {@code WarIT} uses the real one. */
final class FakeBlobs extends Handler.Abstract {

    record Blob(byte[] bytes, String etag, long modifiedMillis) {}

    final Map<String, Blob> blobs = new ConcurrentHashMap<>();
    final AtomicInteger writes = new AtomicInteger();
    /** So many writes are done, and then answered as if the service were busy. */
    final AtomicInteger answersToLose = new AtomicInteger();
    /** It is never the machine's time. */
    final AtomicLong nowMillis = new AtomicLong(1_000_000_000_000L);
    /** Gets a refusal that the client does not repeat. */
    volatile String refusedMethod = "";

    @Override
    public synchronized boolean handle(Request request, Response response, Callback callback) throws IOException {
        byte[] sent = Request.asInputStream(request).readAllBytes();
        String name = request.getHttpURI().getPath().replace("/account/sessions/", "");
        Blob blob = blobs.get(name);
        String expected = request.getHeaders().get("If-Match");
        String known = request.getHeaders().get("If-None-Match");
        byte[] body = new byte[0];
        response.getHeaders().put("Date", HttpDates.format(nowMillis.get()));
        if (request.getMethod().equals(refusedMethod)) {
            response.setStatus(507);
        } else if (request.getHttpURI().getQuery() != null) {
            body = listing().getBytes(StandardCharsets.UTF_8);
        } else if (blob == null && !"*".equals(known)) {
            response.setStatus(404);
        } else if (blob != null && ("*".equals(known) || (expected != null && !expected.equals(blob.etag())))) {
            response.setStatus(412);
            response.getHeaders().put("x-ms-error-code", "ConditionNotMet");
        } else if (request.getMethod().equals("PUT")) {
            blobs.put(name, new Blob(sent, "e" + writes.incrementAndGet(), nowMillis.get()));
            response.getHeaders().put("ETag", blobs.get(name).etag());
            response.setStatus(answersToLose.getAndUpdate(left -> Math.max(0, left - 1)) > 0 ? 503 : 201);
        } else if (request.getMethod().equals("DELETE")) {
            blobs.remove(name);
        } else if (blob.etag().equals(known)) {
            response.setStatus(304);
        } else {
            response.getHeaders().put("ETag", blob.etag()).put("Last-Modified", HttpDates.format(blob.modifiedMillis()));
            body = blob.bytes();
        }
        response.write(true, ByteBuffer.wrap(body), callback);
        return true;
    }

    private String listing() {
        return blobs.entrySet().stream().map(blob -> "<Blob><Name>" + blob.getKey() + "</Name><Content-Length>1</Content-Length>"
                        + "<Last-Modified>" + HttpDates.format(blob.getValue().modifiedMillis()) + "</Last-Modified></Blob>")
                .collect(Collectors.joining("", "<EnumerationResults>", "</EnumerationResults>"));
    }
}
