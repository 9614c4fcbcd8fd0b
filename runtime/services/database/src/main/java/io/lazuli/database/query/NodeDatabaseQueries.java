package io.lazuli.database.query;

import io.lazuli.database.model.Databases;
import io.lazuli.database.model.ServerLinks;
import io.lazuli.database.model.Supervisors;
import io.lazuli.database.model.Topology;
import io.lazuli.kernel.DataDisk;
import io.lazuli.service.Descriptor;
import io.lazuli.service.NodeStartException;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.storage.store.StoreSettings;
import io.lazuli.storage.store.disk.DiskCapacity;
import java.io.IOException;
import java.nio.file.Path;

/** Provides {@link Queries}, and serves the routes that show the data and the sessions of databases. */
public final class NodeDatabaseQueries implements Service {

    @Override
    public Descriptor describe() {
        return Descriptor.named("database-queries");
    }

    @Override
    public void start(ServiceContext node) {
        QuerySettings settings = QuerySettings.read(node.config());
        Servers servers = new Servers(node.require(Databases.class), node.require(Supervisors.class),
                node.require(ServerLinks.class), node::formatLevel);
        QueryLimiter limiter = new QueryLimiter(settings.maxRunning(), settings.maxWait(), "queries");
        Queries queries = new CloudQueries(
                settings, servers, new Runner(servers, node.require(Topology.class)), limiter, spool(node), node.machineClock());
        node.provide(Queries.class, queries);
        node.routes(new QueryRoutes(queries, new SlowStatements(servers, limiter), Thread::startVirtualThread)::addTo);
        node.routes(new SessionRoutes(
                new CloudSessions(servers, node.require(Topology.class)), Thread::startVirtualThread)::addTo);
    }

    private static CloudQueries.Spool spool(ServiceContext node) {
        Path directory = node.place().directory();
        try {
            // Below twice the store's reserve, databases become read-only.
            long reserveBytes = 2 * DiskCapacity.of(directory, StoreSettings.of(node.config())).reserveBytes();
            return new CloudQueries.Spool(directory, DataDisk.of(directory), reserveBytes);
        } catch (IOException e) {
            throw new NodeStartException("cannot use " + directory + " for the results of queries: " + e);
        }
    }
}
