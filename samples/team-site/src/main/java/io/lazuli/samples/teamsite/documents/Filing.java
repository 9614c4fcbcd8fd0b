package io.lazuli.samples.teamsite.documents;

import com.azure.storage.blob.models.BlobItem;
import com.azure.storage.blob.models.BlobStorageException;
import com.azure.storage.blob.models.LeaseStatusType;
import io.lazuli.samples.teamsite.base.Formats;
import io.lazuli.samples.teamsite.base.Refusal;
import io.lazuli.samples.teamsite.sites.Site;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.springframework.stereotype.Service;

/**
 * Makes, moves and deletes documents and folders. Storage has no transaction over several blobs, so a request that is repeated
 * goes on where the last one has stopped.
 */
@Service
final class Filing {

    static final int MAX_FOLDER_BLOBS = 1_000;

    /** The gateway gives up on a request that is silent for a minute. */
    private static final Duration MAX_WORK = Duration.ofSeconds(25);

    private final Writes writes;
    private final Catalog catalog;
    private final Documents documents;
    private final Clock clock;

    Filing(Writes writes, Catalog catalog, Documents documents, Clock clock) {
        this.writes = writes;
        this.catalog = catalog;
        this.documents = documents;
        this.clock = clock;
    }

    void makeFolder(Site site, String folder) {
        writes.requireRoom(site, folder);
        keep(site, writes.open(site), folder);
    }

    /** A folder stays when its last document goes. */
    private void keep(Site site, Library library, String folder) {
        if (!folder.isEmpty()) {
            library.mark(folder);
            catalog.reconcile(site, folder);
        }
    }

    void move(Request request, Document document, String path) {
        if (!document.path().equals(path)) {
            Site site = request.site();
            writes.requireRoom(site, path);
            if (documents.alike(site, path).filter(other -> other.id() != document.id()).isPresent()) {
                throw Writes.taken(path);
            }
            Library library = writes.open(site);
            catalog.reconcile(site, document.path());
            Document now = documents.requirePresent(site, document.id());
            if (now.path().equals(path)) {
                return;
            }
            catalog.blobOf(site, document);
            keep(site, library, document.folder());
            moveBlob(request, library, document.path(), path, false);
        }
    }

    private void moveBlob(Request request, Library library, String from, String to, boolean quiet) {
        Site site = request.site();
        Optional<Blob> found = library.find(from);
        catalog.reconcile(site, from);
        if (found.isEmpty()) {
            catalog.reconcile(site, to);
            return;
        }
        Blob source = found.get();
        if (source.locked()) {
            throw Library.locked(from);
        }
        if (quiet && source.state() == Blob.State.COPY_FAILED) {
            // It has no content, and must not hold up its folder.
            deleteBlob(request, from, source.etag(), "");
            return;
        }
        if (!source.isWhole()) {
            throw Refusal.conflict("“" + BlobPaths.label(from) + "” is a copy that is not finished.");
        }
        if (from.endsWith("/") && source.isFolder(from)) {
            keep(site, library, to);
            deleteBlob(request, from, source.etag(), "");
            return;
        }
        long id = BlobPaths.isListed(from) ? documents.at(site, from).map(Document::id).orElse(0L) : 0;
        writes.move(site, from, to, request.intent(to, Intent.Deed.MOVE, id, source.etag(), quiet));
    }

    /**
     * No document is replaced.
     *
     * @param merge the key of the target, if the person has agreed that the two become one
     */
    void moveFolder(Request request, String from, String to, String merge) {
        if (to.startsWith(from)) {
            throw Refusal.invalid("A folder cannot be moved into itself.");
        }
        Site site = request.site();
        writes.requireRoom(site, to);
        Library library = writes.open(site);
        List<BlobItem> blobs = blobsOf(library, from);
        UnaryOperator<String> target = path -> BlobPaths.withinLimit(to + path.substring(from.length()));
        for (BlobItem blob : blobs) {
            if (documents.at(site, target.apply(blob.getName())).isPresent()) {
                throw Writes.taken(target.apply(blob.getName()));
            }
        }
        writes.claimFolder(request, to, merge);
        keep(site, library, BlobPaths.parentOf(from));
        inTime(blobs, blob -> moveBlob(request, library, blob.getName(), target.apply(blob.getName()), true));
    }

    void delete(Request request, Document document) {
        if (!document.deleted()) {
            Library library = writes.open(request.site());
            keep(request.site(), library, document.folder());
            catalog.reconcile(request.site(), document.path());
            if (!documents.require(request.site(), document.id()).deleted()) {
                deleteBlob(request, document.path(), catalog.blobOf(request.site(), document).etag(), "");
            }
        }
    }

    void deleteFolder(Request request, String folder) {
        Library library = writes.open(request.site());
        List<BlobItem> blobs = blobsOf(library, folder);
        keep(request.site(), library, BlobPaths.parentOf(folder));
        inTime(blobs, blob -> {
            // What has only just arrived must be in the bin too.
            catalog.reconcile(request.site(), blob.getName());
            deleteBlob(request, blob.getName(), blob.getProperties().getETag(), folder);
        });
    }

    private void deleteBlob(Request request, String path, String etag, String folder) {
        try {
            catalog.delete(request.site(), path, etag, request.actor(), folder);
        } catch (BlobStorageException e) {
            throw Library.explained(e, path);
        }
    }

    /** The blob of a folder comes after what it holds. */
    private static List<BlobItem> blobsOf(Library library, String folder) {
        List<BlobItem> blobs = library.list(folder).limit(MAX_FOLDER_BLOBS + 1).toList();
        if (blobs.size() > MAX_FOLDER_BLOBS) {
            throw Refusal.tooLarge("The site moves or deletes a folder with at most " + Formats.count(MAX_FOLDER_BLOBS)
                    + " files and folders in it. Take its folders one by one, or do it in a synced folder.");
        }
        for (BlobItem blob : blobs) {
            if (blob.getProperties().getLeaseStatus() == LeaseStatusType.LOCKED) {
                throw Library.locked(blob.getName());
            }
        }
        return blobs.reversed();
    }

    <T> void inTime(List<T> steps, Consumer<T> work) {
        Instant end = clock.instant().plus(MAX_WORK);
        for (int done = 0; done < steps.size(); done++) {
            if (done > 0 && clock.instant().isAfter(end)) {
                throw Refusal.busy("This takes a while: " + Formats.count(steps.size() - done) + " more to go.");
            }
            work.accept(steps.get(done));
        }
    }
}
