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
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;

/** Brings into the catalog what sync, drives and programs do in the libraries. */
public final class CatalogRole implements QueueRole {

    /** The copy of a move is looked at again after so long, in case that it has ended with both blobs. */
    private static final Duration MOVE_WAIT = Duration.ofSeconds(1);
    /** Each takes a connection to the database. */
    private static final int SINGLE_CHANGES_AT_ONCE = 8;
    private static final Duration BATCH_PAUSE = Duration.ofMillis(150);

    private final Semaphore singleChanges = new Semaphore(SINGLE_CHANGES_AT_ONCE, true);
    private final GroupCommit<BlobChange> batches = new GroupCommit<>(BATCH_PAUSE, this::addNewFiles);
    private Backend backend;
    private Sites sites;
    private Catalog catalog;
    private NewFiles newFiles;

    @Override
    public void onStart(RoleContext context) {
        backend = new Backend(context);
        sites = backend.get(Sites.class);
        catalog = backend.get(Catalog.class);
        newFiles = backend.get(NewFiles.class);
    }

    @Override
    public void onMessage(RoleMessage message, RoleContext context) throws InterruptedException, ExecutionException {
        BlobChange change = message.blob();
        if (change.kind() == BlobChange.Kind.WRITTEN && batches.submit(change)) {
            return;
        }
        singleChanges.acquire();
        try {
            reconcile(change, context);
        } finally {
            singleChanges.release();
        }
    }

    /** Returns the changes that need nothing more. */
    private Set<BlobChange> addNewFiles(List<BlobChange> changes) {
        Set<BlobChange> done = new HashSet<>();
        changes.stream().collect(Collectors.groupingBy(BlobChange::container)).forEach((container, ofSite) -> {
            Set<String> added = sites.ofContainer(container)
                    .map(site -> newFiles.add(site, ofSite.stream().map(BlobChange::name).toList())).orElse(Set.of());
            ofSite.stream().filter(change -> added.contains(change.name())).forEach(done::add);
        });
        return done;
    }

    private void reconcile(BlobChange change, RoleContext context) throws InterruptedException {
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
        batches.close();
        backend.close();
    }
}
