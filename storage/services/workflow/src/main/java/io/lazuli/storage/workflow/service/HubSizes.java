package io.lazuli.storage.workflow.service;

import io.lazuli.service.usage.StoredSizes;
import io.lazuli.storage.workflow.client.Hubs;
import io.lazuli.storage.workflow.directory.HubLocation;
import io.lazuli.storage.workflow.hub.Hub;
import io.lazuli.storage.workflow.proto.Header;
import io.lazuli.storage.workflow.proto.HubEntry;
import java.util.List;

/** What the hubs of accounts store, from their headers. */
record HubSizes(Hubs hubs) implements StoredSizes {

    @Override
    public String resource() {
        return Hub.METERED_RESOURCE;
    }

    @Override
    public List<String> accounts() {
        return hubs.directory().accounts().toCompletableFuture().join();
    }

    @Override
    public long bytesOf(String account, Runnable pause) {
        long bytes = 0;
        for (HubEntry entry : hubs.list(account).toCompletableFuture().join()) {
            bytes += hubs.rows(HubLocation.of(account, entry)).header().toCompletableFuture().join().map(Header::getBytes)
                    .orElse(0L);
            pause.run();
        }
        return bytes;
    }
}
