package io.lazuli.storage.protocol.blob;

import io.lazuli.kernel.Clock;
import io.lazuli.security.AccountKeys;
import io.lazuli.storage.partition.blob.BlobService;
import io.lazuli.storage.protocol.http.HttpEdge;
import io.lazuli.storage.protocol.http.HttpEdgeSettings;
import io.lazuli.storage.protocol.http.RequestListener;
import io.lazuli.storage.protocol.http.StorageIdentities;
import io.lazuli.storage.protocol.service.RecentProperties;
import io.vertx.core.Vertx;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** The blob service's HTTP endpoint of one node. Keeps no state: any node answers for every blob. */
public final class BlobFrontEnd {

    private BlobFrontEnd() {}

    /**
     * Completes when the port is open; fails if it cannot be opened.
     *
     * @param vertx with at least as many event loops as the settings ask for; stays the caller's
     * @param port 0 for any free one
     * @param remote where copies from outside of this cloud are read; stays the caller's
     */
    public static CompletionStage<HttpEdge> start(
            Vertx vertx, HttpEdgeSettings settings, String host, int port, BlobService blobs, AccountKeys accounts,
            Optional<StorageIdentities> identities, RemoteSources remote, Clock clock, RequestListener... listeners) {
        RecentProperties recent = new RecentProperties(blobs::getServiceProperties, accounts, clock);
        return HttpEdge.start(vertx, settings, host, port,
                () -> new BlobProtocol(blobs, accounts, identities, remote, recent, clock), clock, listeners);
    }
}
