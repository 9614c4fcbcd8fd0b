package io.lazuli.samples.teamsite.documents;

import com.azure.storage.blob.models.BlobErrorCode;
import com.azure.storage.blob.models.BlobStorageException;
import io.lazuli.role.BlobChange;
import io.lazuli.role.QueueRole;
import io.lazuli.role.RoleContext;
import io.lazuli.role.RoleMessage;
import io.lazuli.samples.teamsite.base.Backend;
import io.lazuli.samples.teamsite.sites.Site;
import io.lazuli.samples.teamsite.sites.Sites;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;

/** Brings into the catalog what sync, drives and programs do in the libraries. */
public final class CatalogRole implements QueueRole {

    private static final Duration RENAME_WAIT = Duration.ofSeconds(2);

    /** Has one for each message of a write that is being handled. */
    private final Set<CountDownLatch> writes = ConcurrentHashMap.newKeySet();

    private Backend backend;
    private Clock clock;
    private Sites sites;
    private Catalog catalog;

    @Override
    public void onStart(RoleContext context) {
        backend = new Backend(context);
        clock = backend.get(Clock.class);
        sites = backend.get(Sites.class);
        catalog = backend.get(Catalog.class);
    }

    @Override
    public void onMessage(RoleMessage message, RoleContext context) throws InterruptedException {
        BlobChange change = message.blob();
        boolean written = change.kind() == BlobChange.Kind.WRITTEN;
        CountDownLatch handled = new CountDownLatch(1);
        if (written) {
            writes.add(handled);
        }
        try {
            Optional<Site> site = sites.ofContainer(change.container());
            if (site.isPresent()) {
                if (!written) {
                    // One of them may be the other half of a rename. Then the document need not pass through the bin.
                    for (CountDownLatch write : List.copyOf(writes)) {
                        write.await();
                    }
                }
                if (!catalog.reconcileUnless(site.get(), change.name(), blob -> written && isFreshCopy(blob))) {
                    context.pause(RENAME_WAIT);
                    catalog.reconcile(site.get(), change.name());
                }
            }
        } catch (BlobStorageException e) {
            if (!BlobErrorCode.CONTAINER_NOT_FOUND.equals(e.getErrorCode())) {
                throw e;
            }
            context.logger().log(System.Logger.Level.INFO, "The container " + change.container() + " has gone");
        } finally {
            writes.remove(handled);
            handled.countDown();
        }
    }

    /** If it is half of a rename, its source is about to go. Then no rule should take it for a new document. */
    private boolean isFreshCopy(Blob blob) {
        return blob.copied() && blob.writtenAt().plus(RENAME_WAIT).isAfter(clock.instant());
    }

    @Override
    public void onStop(RoleContext context) {
        backend.close();
    }
}
