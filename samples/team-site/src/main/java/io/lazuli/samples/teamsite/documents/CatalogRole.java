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
import java.time.Duration;
import java.util.Optional;

/** Brings into the catalog what sync, drives and programs do in the libraries. */
public final class CatalogRole implements QueueRole {

    /** The copy of a move is looked at again after so long, in case that it has ended with both blobs. */
    private static final Duration MOVE_WAIT = Duration.ofSeconds(1);

    private Backend backend;
    private Sites sites;
    private Catalog catalog;

    @Override
    public void onStart(RoleContext context) {
        backend = new Backend(context);
        sites = backend.get(Sites.class);
        catalog = backend.get(Catalog.class);
    }

    @Override
    public void onMessage(RoleMessage message, RoleContext context) throws InterruptedException {
        BlobChange change = message.blob();
        try {
            Optional<Site> site = sites.ofContainer(change.container());
            if (site.isPresent() && !catalog.reconcile(site.get(), change.name())) {
                context.pause(MOVE_WAIT);
                catalog.reconcile(site.get(), change.name());
            }
        } catch (BlobStorageException e) {
            if (!BlobErrorCode.CONTAINER_NOT_FOUND.equals(e.getErrorCode())) {
                throw e;
            }
            context.logger().log(System.Logger.Level.INFO, "The container " + change.container() + " has gone");
        }
    }

    @Override
    public void onStop(RoleContext context) {
        backend.close();
    }
}
