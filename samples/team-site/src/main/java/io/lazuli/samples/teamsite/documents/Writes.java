package io.lazuli.samples.teamsite.documents;

import com.azure.storage.blob.models.BlobErrorCode;
import com.azure.storage.blob.models.BlobStorageException;
import io.lazuli.samples.teamsite.base.Refusal;
import io.lazuli.samples.teamsite.cloud.Storage;
import io.lazuli.samples.teamsite.sites.Site;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.springframework.stereotype.Service;

/** Writes a blob for a person, once however often the request comes, and brings it into the catalog. */
@Service
final class Writes {

    private static final Duration COPY_WAIT = Duration.ofSeconds(15);
    private static final Duration COPY_POLL = Duration.ofMillis(250);

    /** Writes with the condition that the blob is as it was found, and passes its metadata through {@code signed}. */
    interface Writer {
        void write(Optional<Blob> found, UnaryOperator<Map<String, String>> signed);
    }

    private final Storage storage;
    private final Catalog catalog;
    private final Intents intents;
    private final Documents documents;
    private final Folders folders;

    Writes(Storage storage, Catalog catalog, Intents intents, Documents documents, Folders folders) {
        this.storage = storage;
        this.catalog = catalog;
        this.intents = intents;
        this.documents = documents;
        this.folders = folders;
    }

    /** Each request that changes a library begins here, so that all it replaces stays as a version. */
    Library open(Site site) {
        Library library = Library.of(storage, site);
        library.keepVersions();
        return library;
    }

    void once(Site site, String path, Intent intent, Writer writer) {
        Library library = Library.of(storage, site);
        Predicate<Blob> own = blob -> blob.state() != Blob.State.COPY_FAILED && blob.intent().equals(Optional.of(intent.token()));
        Optional<Blob> found = library.find(path);
        if (found.filter(own).isEmpty() && !intents.isDone(intent.token())) {
            intents.announce(BlobPaths.key(site, path), intent);
            try {
                writer.write(found, metadata -> {
                    Map<String, String> signed = new HashMap<>(metadata);
                    signed.put(Blob.INTENT, intent.token().toString());
                    return signed;
                });
            } catch (BlobStorageException e) {
                // The SDK repeats a write whose answer was lost, and then the condition fails.
                if (library.find(path).filter(own).isEmpty()) {
                    throw Library.explained(e, path);
                }
            }
        }
        if (intent.deed() != Intent.Deed.UPLOAD) {
            awaitCopy(() -> isCopied(library, path));
        }
        catalog.reconcile(site, path);
    }

    /** Has the cloud move a blob. The intent has its ETag. */
    void move(Site site, String from, String to, Intent intent) {
        Library library = Library.of(storage, site);
        // Litter such as .DS_Store, and what a failed copy has left, may be replaced.
        library.find(to).filter(there -> there.state() == Blob.State.COPY_FAILED || !BlobPaths.isListed(to))
                .ifPresent(there -> library.delete(to, there.etag()));
        intents.announce(BlobPaths.key(site, to), intent);
        try {
            awaitCopy(() -> library.move(from, intent.sourceEtag(), to));
        } catch (BlobStorageException e) {
            // The source is missing if an earlier try has moved it, or the role catalog.
            if (!BlobErrorCode.BLOB_NOT_FOUND.equals(e.getErrorCode())) {
                throw BlobErrorCode.BLOB_ALREADY_EXISTS.equals(e.getErrorCode()) ? taken(to) : Library.explained(e, from);
            }
        }
        catalog.reconcile(site, from);
        catalog.reconcile(site, to);
    }

    private static boolean isCopied(Library library, String path) {
        Blob.State state = library.find(path).map(Blob::state).orElse(Blob.State.WHOLE);
        if (state == Blob.State.COPY_FAILED) {
            throw Refusal.conflict("The storage could not copy the file. Please try again.");
        }
        return state == Blob.State.WHOLE;
    }

    /** If the person does not wait for the end, the role {@code catalog} sees it. */
    private static void awaitCopy(BooleanSupplier finished) {
        for (long polls = COPY_WAIT.dividedBy(COPY_POLL); polls > 0; polls--) {
            if (finished.getAsBoolean()) {
                return;
            }
            try {
                Thread.sleep(COPY_POLL);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                break;
            }
        }
        throw Refusal.busy("A large file is still being copied. That goes on if you leave this page.");
    }

    /** No computer can hold a file and a folder of one name. @param path of a file or a folder */
    void requireRoom(Site site, String path) {
        BlobPaths.withinLimit(path);
        if (!path.endsWith("/") && folders.exists(site, path + "/")) {
            throw Refusal.conflict("There is a folder “" + BlobPaths.folderLabel(path + "/") + "” already.").at("name");
        }
        for (BlobPaths.Crumb crumb : BlobPaths.crumbs(BlobPaths.folderOf(path)).reversed()) {
            if (folders.exists(site, crumb.path())) {
                return;
            }
            if (documents.at(site, crumb.path().substring(0, crumb.path().length() - 1)).isPresent()) {
                throw taken(crumb.label());
            }
        }
    }

    /** A folder that exists may be open to outsiders, so the person is asked. A repeat of the request finds its own work. */
    void claimFolder(Request request, String folder, String merge) {
        UUID key = BlobPaths.key(request.site(), folder);
        Intent claim = request.intent(folder, Intent.Deed.MOVE, 0, "", true);
        if (folders.exists(request.site(), folder) && !merge.equals(key.toString()) && !intents.isAnnounced(claim.token())) {
            throw Refusal.conflict("There is a folder “" + BlobPaths.folderLabel(folder)
                    + "” already. Send this again to make the "
                    + "two one. A link for outsiders to that folder then shows all of it.")
                    .setting(Map.of("merge", key.toString()));
        }
        intents.announce(key, claim);
    }

    /** What a failed copy has left may be replaced. */
    static void requireFree(Optional<Blob> found, String path) {
        if (found.filter(blob -> blob.state() != Blob.State.COPY_FAILED).isPresent()) {
            throw taken(path);
        }
    }

    static Refusal taken(String path) {
        return Refusal.conflict("There is a document “" + BlobPaths.label(path) + "” already.").at("name");
    }
}
