package io.lazuli.storage.webdav.service;

import com.typesafe.config.Config;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.kernel.ports.Port;
import io.lazuli.kernel.ports.PortTable;
import io.lazuli.net.listen.ClientPorts;
import io.lazuli.net.listen.PortSecurity;
import io.lazuli.security.AccountKeys;
import io.lazuli.security.identity.DevicePasswords;
import io.lazuli.service.Descriptor;
import io.lazuli.service.OptionalPorts;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.blobs.DriveAddress;
import io.lazuli.service.periodic.Periodic;
import io.lazuli.storage.partition.Partitions;
import io.lazuli.storage.protocol.http.Entrance;
import io.lazuli.storage.protocol.http.HttpEdge;
import io.lazuli.storage.protocol.http.HttpEdgeSettings;
import io.lazuli.storage.protocol.http.RequestListener;
import io.lazuli.storage.webdav.DavServer;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

/** The port at which an edge node serves containers as drives. The nodes of one machine also share one. */
public final class NodeWebDav implements Service {

    private static final Port PORT = PortTable.WEBDAV;

    @Override
    public Descriptor describe() {
        return Descriptor.named("webdav").onlyOn(MemberFacts.EDGE).at(Descriptor.Stage.FRONT).listeningOn(PORT);
    }

    @Override
    public void check(Config config) {
        PortRules.of(config, config.getString("lazuli.node.host"));
    }

    @Override
    public void start(ServiceContext node) {
        PortRules rules = PortRules.of(node.config(), node.place().host());
        node.provide(DriveAddress.class, rules.address());
        DavServer dav = server(node);
        DevicePasswords passwords = node.require(DevicePasswords.class);
        PortSecurity security = node.require(ClientPorts.class).of(PORT.name());
        OptionalPorts ports = new OptionalPorts(node, PORT, "drives");
        String owner = ports.owner();
        List<HttpEdge> edges = new CopyOnWriteArrayList<>();
        ports.open(PortRules.OWNER_PATH, (address, shared) -> {
            Entrance entrance = new Entrance(shared, request -> rules.answers(request, owner));
            return dav.listen(node.require(Vertx.class), HttpEdgeSettings.of(node.config(), security, entrance), address.host(),
                    address.port(), passwords, node.all(RequestListener.class)).thenAccept(edges::add);
        }, () -> CompletableFuture.allOf(
                edges.stream().map(edge -> edge.stop().toCompletableFuture()).toArray(CompletableFuture<?>[]::new)));
    }

    /** Also a node without the port ends locks, because it may be the only one left. */
    private static DavServer server(ServiceContext node) {
        DavServer server = node.own(new DavServer(
                node.require(Partitions.Services.class).blobs(), node.rows(), node.require(AccountKeys.class), node.clock()));
        node.repeat(new Periodic.OnEveryNode("webdav-lock-expiry", Duration.ofSeconds(1), server::expireLocks));
        node.metrics("webdav", samples -> {
            server.requests().forEach((status, total) ->
                    samples.counter("lazuli.webdav.requests", "WebDAV requests", total, "status", status.toString()));
            samples.gauge("lazuli.webdav.locks", "WebDAV locks of the whole cloud", server.locks());
        });
        return server;
    }
}
