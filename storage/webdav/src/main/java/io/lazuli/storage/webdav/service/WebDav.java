package io.lazuli.storage.webdav.service;

import io.lazuli.security.AccountKeys;
import io.lazuli.security.identity.DevicePasswords;
import io.lazuli.service.Descriptor;
import io.lazuli.service.RowKind;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.periodic.Periodic;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.partition.Partitions;
import io.lazuli.storage.protocol.http.HttpEdge;
import io.lazuli.storage.protocol.http.HttpEdgeSettings;
import io.lazuli.storage.protocol.http.RequestListener;
import io.lazuli.storage.webdav.DavServer;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.concurrent.CompletionStage;

/** Joins the WebDAV server to a node: its rows, its periodic work and its metrics. */
public final class WebDav {

    private static final RowKind LOCKS = RowKind.notBackedUp(PartitionKind.MAP, DavServer.LOCK_PARTITIONS,
            RowKind.Lifetime.ACCOUNT, "a lock belongs to a program that has a file open, and its lease is left out too");

    private final ServiceContext node;
    private final DavServer server;

    private WebDav(ServiceContext node, DavServer server) {
        this.node = node;
        this.server = server;
    }

    public static Descriptor declare(Descriptor service) {
        return service.storing(LOCKS);
    }

    /** For every edge node, also one without the port, because it may be the only one left to end a lock. */
    public static WebDav prepare(ServiceContext node) {
        DavServer server = node.own(new DavServer(
                node.require(Partitions.Services.class).blobs(), node.rows(), node.require(AccountKeys.class), node.clock()));
        node.onAccountPurge(server::purge);
        node.repeat(new Periodic.OnEveryNode("webdav-lock-expiry", Duration.ofSeconds(1), server::expireLocks));
        node.metrics("webdav", samples -> {
            server.requests().forEach((status, total) ->
                    samples.counter("lazuli.webdav.requests", "WebDAV requests", total, "status", status.toString()));
            samples.gauge("lazuli.webdav.locks", "WebDAV locks of the whole cloud", server.locks());
        });
        return new WebDav(node, server);
    }

    /** Completes when the port is open; fails if it cannot be opened. */
    public CompletionStage<HttpEdge> listen(HttpEdgeSettings settings, String host, int port, DevicePasswords passwords) {
        return server.listen(node.require(Vertx.class), settings, host, port, passwords, node.all(RequestListener.class));
    }
}
