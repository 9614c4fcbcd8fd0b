package io.lazuli.samples.teamsite.previews;

import com.azure.core.util.BinaryData;
import io.lazuli.samples.teamsite.base.Chore;
import io.lazuli.samples.teamsite.cloud.Storage;
import io.lazuli.samples.teamsite.sites.Sites;
import java.time.Duration;

/**
 * Wakes the role {@code previews} while documents wait for it. It writes a blob and no message, since the queue of a role
 * for blobs belongs to one deployment. The database tells what is to do, so a ring that is lost or comes twice does no harm.
 */
public final class Bell implements Chore {

    /** The key {@code blobs} of the role names it too. */
    private static final String BLOB = "bell";
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final Backlog backlog;
    private final Sites sites;
    private final Storage storage;

    Bell(Backlog backlog, Sites sites, Storage storage) {
        this.backlog = backlog;
        this.sites = sites;
        this.storage = storage;
    }

    @Override
    public Duration interval() {
        return INTERVAL;
    }

    @Override
    public void run() {
        backlog.waitingSite().flatMap(sites::byId)
                .ifPresent(site -> storage.container(site.previewContainer()).getBlobClient(BLOB)
                .getBlockBlobClient().upload(BinaryData.fromString("ring"), true));
    }
}
