package io.lazuli.database.catalog;

import com.typesafe.config.Config;
import io.lazuli.api.backup.ItemKind;
import io.lazuli.api.database.DatabaseApi;
import io.lazuli.database.model.Databases;
import io.lazuli.database.model.Definition.Life;
import io.lazuli.database.model.SeededDatabases;
import io.lazuli.database.model.ServerSetting;
import io.lazuli.database.model.Supervisors;
import io.lazuli.database.routes.DatabaseRoutes;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.SettingsReader;
import io.lazuli.kernel.ports.PortTable;
import io.lazuli.net.tls.TlsMode;
import io.lazuli.service.CloudAddresses;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Hooks;
import io.lazuli.service.RowKind;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.databases.DatabaseOwners;
import io.lazuli.service.keys.Keyring;
import io.lazuli.service.periodic.Periodic;
import io.lazuli.service.projects.Projects;
import io.lazuli.service.projects.StorageGauge;
import io.lazuli.service.projects.StorageKind;
import io.lazuli.service.projects.StorageQuotas;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;

/** The names, projects and passwords of SQL databases, and their routes. */
public final class NodeDatabases implements Service {

    private static final Duration UPKEEP_INTERVAL = Duration.ofSeconds(3);
    private static final int MAX_CONNECTIONS = 10_000;
    private static final long MIN_MEMORY_BYTES = 1L << 20;
    private static final long MAX_MEMORY_BYTES = 1L << 40;

    /** The server limits the requests, and so these threads. */
    private static final Executor WAITING = Thread::startVirtualThread;

    @Override
    public Descriptor describe() {
        return Descriptor.named("databases")
                .storing(RowKind.documents(Catalog.DOCUMENT, new RowKind.BackedUp(ItemKind.DATABASE)));
    }

    @Override
    public void check(Config config) {
        limits(config);
    }

    @Override
    public void start(ServiceContext node) {
        StoredCatalog catalog = new StoredCatalog(node.documents(),
                () -> node.formatLevel().hasReached(FormatLevel.DATABASES), () -> node.require(Supervisors.class));
        Passwords passwords = new Passwords(node.require(Keyring.class));
        NodeIntentSync nodes = new NodeIntentSync(node, catalog);
        DatabaseQuotas quotas = new DatabaseQuotas(project -> node.require(StorageQuotas.Source.class).of(project),
                id -> node.require(Supervisors.class).status(id), () -> DatabaseReserve.of(node.require(Projects.class)));
        CloudDatabases databases = new CloudDatabases(node, catalog, nodes, passwords, quotas);
        node.provide(StorageGauge.class,
                new StorageGauge(StorageKind.DATABASE_COUNT, projects -> DatabaseQuotas.counts(catalog.read(), projects)));
        node.provide(StorageGauge.class,
                new StorageGauge(StorageKind.DATABASE_BYTES, projects -> quotas.sizesBytes(catalog.read(), projects)));
        node.provide(Databases.class, databases);
        node.provide(ServerSetting.Limits.class, limits(node.config()));
        node.provide(SeededDatabases.class, new CatalogSeeds(databases));
        node.provide(DatabaseOwners.class, () -> catalog.reading().thenApply(
                read -> read.all(Life.LIVE).stream().collect(Collectors.toMap(CatalogEntry::name, CatalogEntry::project))));
        node.provide(Hooks.Retire.class, new Retiring(nodes));
        node.onDrain((id, drained) -> CompletableFuture.runAsync(() -> nodes.setDrained(id.value(), drained), WAITING));
        node.repeat(new Periodic.OnLeader("database-upkeep", UPKEEP_INTERVAL, FormatLevel.DATABASES,
                new CatalogReconciler(catalog, nodes, passwords, databases::hasOptions)));
        node.routes(new DatabaseRoutes(new CatalogOperations(node, catalog, databases, new PasswordRotation(catalog, passwords)),
                new CatalogOptions(catalog, databases, limits(node.config())), host -> address(node.config(), host),
                WAITING)::addTo);
    }

    private static ServerSetting.Limits limits(Config config) {
        SettingsReader keys = new SettingsReader(config).under("lazuli.database.limits");
        return new ServerSetting.Limits(
                keys.intIn("connections", 1, MAX_CONNECTIONS), keys.bytesIn("memory", MIN_MEMORY_BYTES, MAX_MEMORY_BYTES));
    }

    private static DatabaseApi.Address address(Config config, String host) {
        return new DatabaseApi.Address(host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host,
                PortTable.DATABASE.advertised(config), PortTable.DATABASE_READ.advertised(config),
                TlsMode.ofPort(config, PortTable.DATABASE.name()).word(), CloudAddresses.edgeHost(config).orElse(null));
    }

    private record Retiring(NodeIntentSync nodes) implements Hooks.Retire {

        @Override
        public CompletionStage<Optional<String>> refusal(Hooks.Retire.Order order) {
            return CompletableFuture.supplyAsync(() -> nodes.refusal(order), WAITING);
        }

        @Override
        public CompletionStage<Void> retired(Hooks.Retire.Order order) {
            return CompletableFuture.runAsync(() -> nodes.retire(order), WAITING);
        }
    }
}
