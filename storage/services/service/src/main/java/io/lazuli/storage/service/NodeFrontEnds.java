package io.lazuli.storage.service;

import com.typesafe.config.Config;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.kernel.ports.Port;
import io.lazuli.kernel.ports.PortTable;
import io.lazuli.net.listen.ClientPorts;
import io.lazuli.security.AccountKeys;
import io.lazuli.security.identity.Authenticator;
import io.lazuli.security.identity.Delegations;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.Steps;
import io.lazuli.service.StopStage;
import io.lazuli.storage.partition.Partitions;
import io.lazuli.storage.protocol.analytics.AnalyticsLogs;
import io.lazuli.storage.protocol.analytics.LogContainers;
import io.lazuli.storage.protocol.blob.BlobFrontEnd;
import io.lazuli.storage.protocol.blob.CopySourceSettings;
import io.lazuli.storage.protocol.blob.RemoteSources;
import io.lazuli.storage.protocol.http.HttpEdge;
import io.lazuli.storage.protocol.http.HttpEdgeSettings;
import io.lazuli.storage.protocol.http.RequestListener;
import io.lazuli.storage.protocol.http.StorageIdentities;
import io.lazuli.storage.protocol.queue.QueueFrontEnd;
import io.lazuli.storage.protocol.table.TableFrontEnd;
import io.vertx.core.Vertx;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;

/** The ports at which an edge node speaks Azure's storage protocol. Each {@link RequestListener} that is provided sees all. */
public final class NodeFrontEnds implements Service {

    private static final long BIND_TIMEOUT_MILLIS = 10_000;

    @Override
    public Descriptor describe() {
        return Descriptor.named("front-ends").onlyOn(MemberFacts.EDGE).at(Descriptor.Stage.FRONT)
                .listeningOn(PortTable.BLOB, PortTable.QUEUE, PortTable.TABLE);
    }

    @Override
    public void check(Config config) {
        HttpEdgeSettings.of(config);
        CopySourceSettings.of(config);
    }

    @Override
    public void start(ServiceContext node) {
        AccountKeys accounts = node.require(AccountKeys.class);
        Optional<StorageIdentities> identities = node.all(Authenticator.class).stream().findFirst()
                .map(tokens -> new StorageIdentities(tokens, node.require(Delegations.class)));
        Clock clock = node.clock();
        AnalyticsLogs analytics = node.own(new AnalyticsLogs(node.config(), node.require(LogContainers.class), accounts, clock));
        node.onStop(StopStage.FLUSH, analytics::stop);
        node.provide(RequestListener.class, analytics);

        RequestListener[] listeners = node.all(RequestListener.class).toArray(RequestListener[]::new);
        Partitions.Services services = node.require(Partitions.Services.class);
        Vertx vertx = node.require(Vertx.class);
        String host = node.place().bindHost();
        HttpEdge blobs = listen(node, PortTable.BLOB, (edge, port) -> BlobFrontEnd.start(
                vertx, edge, host, port, services.blobs(), accounts, identities, node.require(RemoteSources.class), clock,
                listeners));
        node.metrics("front-ends", samples ->
                samples.gauge("lazuli.storage.watchers", "Requests that wait for changes of containers", blobs.watching()));
        listen(node, PortTable.QUEUE, (edge, port) ->
                QueueFrontEnd.start(vertx, edge, host, port, services.queues(), accounts, identities, clock, listeners));
        listen(node, PortTable.TABLE, (edge, port) ->
                TableFrontEnd.start(vertx, edge, host, port, services.tables(), accounts, identities, clock, listeners));
    }

    private static HttpEdge listen(ServiceContext node, Port port,
            BiFunction<HttpEdgeSettings, Integer, CompletionStage<HttpEdge>> start) {
        int number = port.number(node.config());
        HttpEdgeSettings settings = HttpEdgeSettings.of(node.config(), node.require(ClientPorts.class).of(port.name()));
        HttpEdge edge = Steps.await(
                start.apply(settings, number), BIND_TIMEOUT_MILLIS, "the " + port.name() + " service at port " + number);
        node.onStop(StopStage.UNBIND, edge::stop);
        return edge;
    }
}
