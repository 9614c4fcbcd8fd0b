package io.lazuli.node.api;

import com.sun.net.httpserver.HttpServer;
import io.lazuli.admin.AdminApi;
import io.lazuli.admin.ManagedCloud;
import io.lazuli.admin.MetricsEndpoint;
import io.lazuli.admin.settings.AdminSettings;
import io.lazuli.admin.settings.ConsoleSetup;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.ManualClock;
import io.lazuli.security.SigningKey;
import io.lazuli.security.StorageService;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The real server and the real routes of all services, in front of a cloud that always answers the same. */
final class ScriptedCloud implements AutoCloseable {

    static final String TOKEN = "a-token-of-enough-length";

    final Script script = new Script();
    final AdminApi api;
    private final HttpServer frontEnd;

    ScriptedCloud(Vertx vertx, Path uploads) throws IOException {
        frontEnd = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", exchange -> {
            byte[] body = (exchange.getRequestMethod() + " " + exchange.getRequestURI()).getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        frontEnd.start();
        Clock clock = new ManualClock(Instant.parse("2026-11-10T12:30:00Z").toEpochMilli());
        int port = storagePort();
        ConsoleSetup console = new ConsoleSetup("test", "node.example",
                Map.of(StorageService.BLOB, port, StorageService.QUEUE, port, StorageService.TABLE, port),
                Map.of(StorageService.TABLE, "https://tables.example"),
                account -> account.equals("shop") ? List.of(SigningKey.ofBase64(ScriptedStorage.KEY)) : List.of(), clock);
        AdminSettings settings = new AdminSettings(
                true, Optional.of(TOKEN), uploads, 10_000, 80_000, 4, 64, 600_000, 600_000, 600_000, 0, 4, 600_000);
        MetricsEndpoint metrics = new MetricsEndpoint(List.of(TOKEN), () -> CompletableFuture.completedStage("up 1\n"));
        ScriptedFabric fabric = new ScriptedFabric(script);
        ScriptedStorage storage = new ScriptedStorage(script);
        ScriptedMonitor monitor = new ScriptedMonitor(script);
        ManagedCloud cloud = new ManagedCloud(
                monitor.view(), fabric.fabric(), storage.queues(), storage.accounts(), storage.partitions(), storage.chunks(),
                ScriptedMeter.quotas(script), new ScriptedMeter(clock), monitor.events(), storage.blobSettings(), monitor.nodes(),
                fabric.gateways(), fabric.packages(), fabric.entities(), monitor.diagnosis(), storage.transfers());
        api = AdminApi.start(vertx, settings, "127.0.0.1", 0, cloud, metrics, console).toCompletableFuture().join();
    }

    int storagePort() {
        return frontEnd.getAddress().getPort();
    }

    @Override
    public void close() {
        api.stop().toCompletableFuture().join();
        frontEnd.stop(0);
    }
}
