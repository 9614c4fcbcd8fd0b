package io.lazuli.systemtest.site;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** A server on the loopback interface that keeps the calls of webhooks. */
final class WebhookReceiver implements AutoCloseable {

    static final String TOKEN = "token-in-the-address";
    static final String ANSWER = "body-of-the-answer";

    record Call(Headers headers, String body) {

        String key() {
            return headers.getFirst("Idempotency-Key");
        }

        boolean isSignedWith(String secret) throws GeneralSecurityException {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(Base64.getDecoder().decode(secret.replace("whsec_", "")), mac.getAlgorithm()));
            String signed = headers.getFirst("webhook-id") + "." + headers.getFirst("webhook-timestamp") + "." + body;
            return headers.getFirst("webhook-signature")
                    .equals("v1," + Base64.getEncoder().encodeToString(mac.doFinal(signed.getBytes(StandardCharsets.UTF_8))));
        }
    }

    private final List<Call> calls = new CopyOnWriteArrayList<>();
    private final HttpServer server;

    /** @param statuses of the first answers; later ones have 200 */
    WebhookReceiver(String loopbackAddress, int... statuses) throws IOException {
        server = HttpServer.create(new InetSocketAddress(loopbackAddress, 0), 0);
        server.createContext("/", exchange -> {
            int status = calls.size() < statuses.length ? statuses[calls.size()] : 200;
            calls.add(new Call(
                    exchange.getRequestHeaders(), new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8)));
            exchange.sendResponseHeaders(status, ANSWER.length());
            exchange.getResponseBody().write(ANSWER.getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        server.start();
    }

    String address() {
        return "http://" + server.getAddress().getHostString() + ":" + server.getAddress().getPort() + "/" + TOKEN;
    }

    List<Call> calls() {
        return List.copyOf(calls);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
