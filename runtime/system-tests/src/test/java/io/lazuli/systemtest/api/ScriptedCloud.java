package io.lazuli.systemtest.api;

import com.sun.net.httpserver.HttpServer;
import com.typesafe.config.ConfigFactory;
import io.lazuli.admin.AdminApi;
import io.lazuli.admin.MetricsEndpoint;
import io.lazuli.admin.settings.AdminPort;
import io.lazuli.admin.settings.AdminSettings;
import io.lazuli.admin.settings.ConsoleSetup;
import io.lazuli.api.PublicAddresses;
import io.lazuli.api.RouteTable;
import io.lazuli.api.cluster.NodeApi;
import io.lazuli.backup.routes.TransferRoutes;
import io.lazuli.certs.Revocations;
import io.lazuli.cluster.CloudView;
import io.lazuli.cluster.NodeLossRoutes;
import io.lazuli.cluster.NodeRoutes;
import io.lazuli.entity.EntityRoutes;
import io.lazuli.fabric.api.FabricService;
import io.lazuli.fabric.api.NodeUses;
import io.lazuli.fabric.routes.DeploymentRoutes;
import io.lazuli.fabric.routes.DrainRoutes;
import io.lazuli.fabric.routes.JobRoutes;
import io.lazuli.fabric.routes.PackageRoutes;
import io.lazuli.fabric.routes.RebalanceRoutes;
import io.lazuli.fabric.routes.UpdateRoutes;
import io.lazuli.gateway.routes.GatewayRoutes;
import io.lazuli.gateway.routes.GatewayView;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.ManualClock;
import io.lazuli.meter.routes.BillingRoutes;
import io.lazuli.meter.routes.BudgetRoutes;
import io.lazuli.meter.routes.KnownOwners;
import io.lazuli.meter.routes.QuotaRoutes;
import io.lazuli.monitor.charts.ChartRoutes;
import io.lazuli.monitor.diagnosis.DiagnosisRoutes;
import io.lazuli.monitor.events.EventRoutes;
import io.lazuli.monitor.status.StatusRoutes;
import io.lazuli.monitor.troubles.TroubleRoutes;
import io.lazuli.security.SigningKey;
import io.lazuli.security.StorageService;
import io.lazuli.service.Hooks;
import io.lazuli.service.projects.Projects;
import io.lazuli.spec.packages.PackageSource;
import io.lazuli.storage.service.manage.AccountOperations;
import io.lazuli.storage.service.routes.AccountRoutes;
import io.lazuli.storage.service.routes.LinkRoutes;
import io.lazuli.storage.service.routes.PartitionRoutes;
import io.lazuli.storage.service.routes.QueueRoutes;
import io.lazuli.storage.store.RowPage;
import io.lazuli.storage.store.RowStore;
import io.lazuli.storage.workflow.service.manage.WorkflowRoutes;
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
    private final TransferRoutes transfers;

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
        AdminPort plain = AdminPort.plain(
                ConfigFactory.load(ConfigFactory.parseString("lazuli.admin.console-origins = [\"http://127.0.0.1\"]")));
        AdminSettings settings = new AdminSettings(
                true, () -> Optional.of(TOKEN),
                uploads, 10_000, 80_000, 4, 64, 600_000, 600_000, 600_000, 0, 4, 600_000, plain);
        MetricsEndpoint metrics =
                new MetricsEndpoint(List.of(TOKEN), plain, clock, () -> CompletableFuture.completedStage("up 1\n"));
        ScriptedFabric fabric = new ScriptedFabric(script);
        ScriptedStorage storage = new ScriptedStorage(script);
        ScriptedMonitor monitor = new ScriptedMonitor(script);
        FabricService deployments = fabric.fabric();
        GatewayView gateways = fabric.gateways();
        PackageSource packages = fabric.packages();
        AccountOperations accounts = storage.accounts();
        CloudView view = monitor.view();
        KnownOwners owners = new KnownOwners(accounts::keys, deployments::deployment, name -> false);
        ScriptedMeter meter = new ScriptedMeter(clock);
        transfers = new TransferRoutes(storage.transfers());
        RouteTable routes = new RouteTable();
        ScriptedPlacement placement = new ScriptedPlacement();
        new StatusRoutes(view, monitor.diagnosis(), deployments, NodeUses.none(), placement::last, PublicAddresses.NONE,
                Optional.empty())
                .addTo(routes);
        new EventRoutes(monitor.events(), script.fake(Projects.class, Map.of())).addTo(routes);
        new TroubleRoutes(() -> CompletableFuture.completedStage(ScriptedMonitor.TROUBLES)).addTo(routes);
        // A script of its own, because the many reads of an empty past tell nothing.
        RowStore noRows = new Script().fake(
                RowStore.class, Map.of("get", Optional.empty(), "scan", new RowPage(List.of(), false)));
        new ChartRoutes(noRows, deployments, FormatLevel.at(FormatLevel.SCALING), clock).addTo(routes);
        new DiagnosisRoutes(monitor.diagnosis()).addTo(routes);
        new NodeRoutes(monitor.nodes()).addTo(routes);
        Hooks.SoleCopies soleCopies = script.fake(
                Hooks.SoleCopies.class, Map.of("on", List.of(new NodeApi.Loss("It may have the only copy.", false))));
        new NodeLossRoutes(() -> StatusRoutes.nodesOf(view), soleCopies).addTo(routes);
        new RebalanceRoutes(deployments).addTo(routes);
        new DrainRoutes(deployments, () -> StatusRoutes.nodesOf(view), deployments::setDrained,
                (nodes, within) -> CompletableFuture.completedStage(null), soleCopies).addTo(routes);
        new DeploymentRoutes(deployments, gateways::urls).addTo(routes);
        new UpdateRoutes(deployments, packages, gateways::urls).addTo(routes);
        new PackageRoutes(packages, deployments).addTo(routes);
        new JobRoutes(deployments).addTo(routes);
        ScriptedShells.routes().addTo(routes);
        ScriptedDatabases.routes(script).addTo(routes);
        ScriptedDatabases.archives(script).addTo(routes);
        ScriptedDatabases.conversions().addTo(routes);
        ScriptedQueries.routes(script).addTo(routes);
        ScriptedReports.routes(clock).addTo(routes);
        ScriptedSessions.routes(script).addTo(routes);
        ScriptedSecrets.routes(script).addTo(routes);
        ScriptedIdentities.addTo(routes, clock);
        new GatewayRoutes(gateways).addTo(routes);
        ScriptedTraffic.routes(script).addTo(routes);
        new EntityRoutes(fabric.entities()).addTo(routes);
        new QueueRoutes(storage.queues(), accounts).addTo(routes);
        new AccountRoutes(accounts, storage.blobSettings()).addTo(routes);
        ScriptedUpgrades.routes().addTo(routes);
        ScriptedLostBlobs.routes().addTo(routes);
        ScriptedMasterKey.routes(script).addTo(routes);
        ScriptedSettings.routes(script).addTo(routes);
        ScriptedPulls.addTo(routes);
        ScriptedBackups.routes(clock).addTo(routes);
        ScriptedAlerts.routes().addTo(routes);
        ScriptedToolchains.addTo(routes);
        ScriptedNetworks.routes(script).addTo(routes);
        ScriptedVolumes.routes(script).addTo(routes);
        ScriptedBuilds.routes().addTo(routes);
        ScriptedImages.routes().addTo(routes);
        ScriptedProjects.routes(script).addTo(routes);
        new LinkRoutes(accounts, () -> null, clock, PublicAddresses.NONE).addTo(routes);
        new PartitionRoutes(storage.partitions(), storage.chunks(), placement::next).addTo(routes);
        new QuotaRoutes(ScriptedMeter.quotas(script), owners).addTo(routes);
        new BillingRoutes(meter, owners, level -> true).addTo(routes);
        new BudgetRoutes(meter, owners, webhook -> { }).addTo(routes);
        new Revocations(meter, Optional.empty(), uploads).addTo(routes);
        transfers.addTo(routes);
        ScriptedAudit.routes().addTo(routes);
        ScriptedAuthority.routes(script).addTo(routes);
        ScriptedWorkflows workflows = new ScriptedWorkflows(script);
        new WorkflowRoutes(workflows.hubs(), workflows.workflows(), workflows.bulk(), workflows.entities()).addTo(routes);
        api = AdminApi.start(vertx, settings, "127.0.0.1", 0, routes, metrics, console, ScriptedAccess.authority(routes, clock),
                ScriptedPorts::new).toCompletableFuture().join();
    }

    int storagePort() {
        return frontEnd.getAddress().getPort();
    }

    @Override
    public void close() {
        api.stop().toCompletableFuture().join();
        transfers.close();
        frontEnd.stop(0);
    }
}
