package io.lazuli.samples.teamsite.documents;

import com.azure.storage.blob.models.BlobErrorCode;
import com.azure.storage.blob.models.BlobStorageException;
import io.lazuli.role.BlobChange;
import io.lazuli.role.QueueRole;
import io.lazuli.role.RoleContext;
import io.lazuli.role.RoleMessage;
import io.lazuli.samples.teamsite.base.Backend;
import io.lazuli.samples.teamsite.sites.Sites;

/** Brings into the catalog what sync, drives and programs do in the libraries. */
public final class CatalogRole implements QueueRole {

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
    public void onMessage(RoleMessage message, RoleContext context) {
        BlobChange change = message.blob();
        try {
            sites.ofContainer(change.container()).ifPresent(site -> catalog.reconcile(site, change.name()));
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
