package io.lazuli.node;

import com.typesafe.config.Config;
import io.lazuli.admin.AdminApi;
import io.lazuli.admin.MetricsEndpoint;
import io.lazuli.admin.settings.AdminSettings;
import io.lazuli.admin.settings.ConsoleSetup;
import io.lazuli.api.RouteTable;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.Failures;
import io.lazuli.security.AccountKeys;
import io.lazuli.security.StorageService;
import io.lazuli.storage.partition.Partitions;
import io.lazuli.storage.protocol.blob.BlobFrontEnd;
import io.lazuli.storage.protocol.http.HttpEdge;
import io.lazuli.storage.protocol.http.HttpEdgeSettings;
import io.lazuli.storage.protocol.http.RequestListener;
import io.lazuli.storage.protocol.queue.QueueFrontEnd;
import io.lazuli.storage.protocol.table.TableFrontEnd;
import io.vertx.core.Vertx;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What an edge node listens on: the storage services and the management API, on the event loops of one Vert.x. */
final class FrontEnds {

    private static final Logger LOG = LoggerFactory.getLogger(FrontEnds.class);
    private static final long BIND_TIMEOUT_MILLIS = 10_000;

    private final HttpEdge blob;
    private final HttpEdge queue;
    private final HttpEdge table;
    private final AdminApi admin;

    private FrontEnds(HttpEdge blob, HttpEdge queue, HttpEdge table, AdminApi admin) {
        this.blob = blob;
        this.queue = queue;
        this.table = table;
        this.admin = admin;
    }

    /** @throws NodeStartException if a port is in use */
    static FrontEnds start(
            Web web, Config config, NodeSettings settings, Clock clock, Partitions.Services services, AccountKeys accounts, RouteTable routes,
            MetricsEndpoint metrics, RequestListener... listeners) {
        Vertx vertx = web.vertx();
        String host = settings.bindHost();
        NodeSettings.Ports ports = settings.ports();
        HttpEdgeSettings edge = HttpEdgeSettings.of(config);
        HttpEdge blob = NodeStart.await(
                BlobFrontEnd.start(
                        vertx, edge, host, ports.blob(), services.blobs(), accounts, web.copySources(), clock, listeners),
                BIND_TIMEOUT_MILLIS, "the blob service at port " + ports.blob());
        HttpEdge queue = NodeStart.await(
                QueueFrontEnd.start(vertx, edge, host, ports.queue(), services.queues(), accounts, clock, listeners),
                BIND_TIMEOUT_MILLIS, "the queue service at port " + ports.queue());
        HttpEdge table = NodeStart.await(
                TableFrontEnd.start(vertx, edge, host, ports.table(), services.tables(), accounts, clock, listeners),
                BIND_TIMEOUT_MILLIS, "the table service at port " + ports.table());
        Map<StorageService, Integer> storagePorts =
                Map.of(StorageService.BLOB, blob.port(), StorageService.QUEUE, queue.port(), StorageService.TABLE, table.port());
        ConsoleSetup console = new ConsoleSetup(
                settings.cloudName(), settings.host(), storagePorts, ConsoleSetup.publicUrls(config), accounts, clock);
        AdminApi admin = NodeStart.await(
                AdminApi.start(vertx, AdminSettings.of(config), host, ports.admin(), routes, metrics, console),
                BIND_TIMEOUT_MILLIS, "the management API at port " + ports.admin());
        if (ports.console() != 0) {
            openToBrowsers(admin, ports.console());
        }
        return new FrontEnds(blob, queue, table, admin);
    }

    /** No configuration names this port, so the node starts without it if it is taken. */
    private static void openToBrowsers(AdminApi admin, int port) {
        NodeStart.await(admin.listenAlso(port).exceptionally(failure -> {
            LOG.warn("no console at port {}: {}; free the port, or change lazuli.ports.admin", port,
                    Failures.cause(failure).getMessage());
            return port;
        }), BIND_TIMEOUT_MILLIS, "the console at port " + port);
    }

    /** Stops accepting and lets finish what is being served. */
    CompletionStage<Void> stop() {
        return CompletableFuture.allOf(
                blob.stop().toCompletableFuture(), queue.stop().toCompletableFuture(), table.stop().toCompletableFuture(), admin.stop().toCompletableFuture());
    }
}
