package io.lazuli.meter.budget;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.lazuli.meter.MeterException;
import io.lazuli.meter.MeterJson;
import io.lazuli.meter.bill.Scope;
import io.lazuli.net.client.OutsideClient;
import io.lazuli.net.client.OutsideHosts;
import io.lazuli.net.client.Trust;
import io.lazuli.net.listen.Listeners;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class WebhookClientTest {

    private final Vertx vertx = Listeners.vertx();
    private final AtomicInteger calls = new AtomicInteger();
    private HttpServer hook;
    private String url;

    @BeforeEach
    void listen() throws IOException {
        hook = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", exchange -> {
            calls.incrementAndGet();
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        hook.start();
        url = "HTTP://localhost:" + hook.getAddress().getPort() + "/secret";
    }

    @AfterEach
    void close() {
        hook.stop(0);
        vertx.close().await();
    }

    @Test
    void aNewWebhookAtAPrivateAddressIsRefusedAndNeverCalled() {
        String refusal = assertThrows(MeterException.class, () -> client(OutsideHosts.PUBLIC).requireAllowed(url)).getMessage();
        assertTrue(refusal.contains(WebhookClient.KEY) && !refusal.contains("secret"), refusal);
        assertTrue(post(OutsideHosts.PUBLIC, judged()).contains(WebhookClient.KEY));
        assertEquals(0, calls.get());
    }

    @Test
    void theSettingAllowsPrivateAddresses() {
        client(OutsideHosts.ANY).requireAllowed(url);
        assertEquals("", post(OutsideHosts.ANY, judged()));
        assertEquals(1, calls.get());
    }

    @Test
    void aWebhookThatAnEarlierVersionHasStoredGoesOnWorking() {
        String stored = MeterJson.write(judged()).replace(",\"webhookIsJudged\":true", "");
        assertEquals("", post(OutsideHosts.PUBLIC, MeterJson.read(stored, Budget.class)));
        assertEquals(stored, MeterJson.write(MeterJson.read(stored, Budget.class)));
        assertEquals(judged(), MeterJson.read(MeterJson.write(judged()), Budget.class));
        assertEquals(1, calls.get());
    }

    private Budget judged() {
        return new Budget(Scope.ALL, BigDecimal.TEN, "USD", List.of(), url, false, true);
    }

    private WebhookClient client(OutsideHosts hosts) {
        return new WebhookClient(new OutsideClient(vertx, Trust.PUBLIC_ROOTS), hosts);
    }

    private String post(OutsideHosts hosts, Budget budget) {
        return client(hosts).post(budget, "{}").toCompletableFuture().join();
    }
}
