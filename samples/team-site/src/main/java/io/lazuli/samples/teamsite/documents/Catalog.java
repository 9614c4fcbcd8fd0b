package io.lazuli.samples.teamsite.documents;

import com.azure.storage.blob.models.BlobStorageException;
import io.lazuli.samples.teamsite.base.Db;
import io.lazuli.samples.teamsite.cloud.Storage;
import io.lazuli.samples.teamsite.people.Actor;
import io.lazuli.samples.teamsite.sites.Site;
import java.util.Optional;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Service;

/**
 * Makes the catalog agree with the container, one path at a time. It holds the path's lock while it looks at the blob, so the
 * later of two looks is written last. Any role may do this at any time, and as often as it likes.
 */
@Service
final class Catalog {

    private static final Logger LOG = LoggerFactory.getLogger(Catalog.class);

    private final Db db;
    private final Storage storage;
    private final Documents documents;
    private final Folders folders;
    private final Intents intents;
    private final Entries entries;
    private final Twins twins;

    Catalog(Db db, Storage storage, Documents documents, Folders folders, Intents intents, Entries entries, Twins twins) {
        this.db = db;
        this.storage = storage;
        this.documents = documents;
        this.folders = folders;
        this.intents = intents;
        this.entries = entries;
        this.twins = twins;
    }

    void reconcile(Site site, String path) {
        reconcileUnless(site, path, blob -> false);
    }

    /** Returns false, and changes nothing, if the blob is one for which it is too early. */
    boolean reconcileUnless(Site site, String path, Predicate<Blob> tooEarly) {
        return !BlobPaths.isListed(path) || db.inTransaction(() -> {
            lock(site, path);
            Optional<Blob> found = Library.of(storage, site).find(path);
            if (found.filter(tooEarly).isPresent()) {
                return false;
            }
            follow(site, path, found);
            return true;
        });
    }

    /**
     * Deletes a blob under the path's lock, so that the person is credited.
     *
     * @param folder the folder that is deleted as a whole, or empty
     */
    void delete(Site site, String path, String etag, Actor actor, String folder) {
        db.transaction(() -> {
            lock(site, path);
            Library.of(storage, site).delete(path, etag);
            if (BlobPaths.isListed(path)) {
                documents.at(site, path).ifPresent(document -> entries.discard(site, document, actor, folder));
                if (path.endsWith("/")) {
                    folders.setMarked(site, path, false);
                }
            }
        });
    }

    private void lock(Site site, String path) {
        db.sql("select pg_advisory_xact_lock(?)", BlobPaths.key(site, path).getMostSignificantBits()).query().singleRow();
    }

    /** The document as it is under the lock of its path. Empty if it has moved meanwhile. */
    private Optional<Document> locked(Site site, Document seen) {
        lock(site, seen.path());
        return documents.byId(site, seen.id()).filter(same -> same.path().equals(seen.path()));
    }

    private void follow(Site site, String path, Optional<Blob> found) {
        Optional<Blob> file = found.filter(blob -> !blob.isFolder(path));
        Optional<Intent> intent = file.filter(Blob::isWhole).flatMap(Blob::intent)
                .flatMap(token -> intents.take(BlobPaths.key(site, path), token));
        if (file.filter(Blob::isWhole).isPresent() && documents.at(site, path).isEmpty()) {
            if (intent.isPresent() ? arrive(site, path, file.get(), intent.get()) : recognise(site, path, file.get())) {
                return;
            }
        }
        Optional<Document> known = documents.lastAt(site, path);
        Actor actor = intent.map(Intent::actor).orElse(Actor.ELSEWHERE);
        switch (Change.between(known, file, () -> Library.of(storage, site).versions(path).stream()
                .anyMatch(version -> !version.writtenAt().isBefore(known.orElseThrow().writtenAt().toInstant())))) {
            case NONE -> { }
            case TOUCHED -> entries.note(known.orElseThrow().id(), file.orElseThrow());
            case ADDED -> entries.add(site, path, file.orElseThrow(), actor);
            case REWRITTEN -> entries.rewrite(site, known.orElseThrow(), file.orElseThrow(), new Entries.Credit(actor,
                    intent.filter(own -> own.deed() == Intent.Deed.RESTORE_VERSION).isPresent() ? "restored a version of"
                            : "changed"));
            case RETURNED -> entries.restore(site, known.orElseThrow(), file.orElseThrow(), actor, false);
            case DELETED -> leave(site, known.orElseThrow());
        }
        if (path.endsWith("/") && file.isEmpty()) {
            folders.setMarked(site, path, found.isPresent());
        }
    }

    /** Gives the blob to the document that the web role has brought from the bin or from another path. False if there is none. */
    private boolean arrive(Site site, String path, Blob blob, Intent intent) {
        Optional<Document> found = documents.byId(site, intent.documentId()).flatMap(seen -> locked(site, seen));
        if (found.isEmpty()) {
            return false;
        }
        if (found.get().path().equals(path)) {
            entries.restore(site, found.get(), blob, intent.actor(), intent.quiet());
            return true;
        }
        if (intent.deed() != Intent.Deed.MOVE || !deleteSource(site, found.get(), intent)) {
            return false;
        }
        entries.move(site, found.get(), intent.sourceEtag(), path, blob, intent.actor(), intent.quiet());
        return true;
    }

    /** If the source was changed or locked since it was copied, both stay. */
    private boolean deleteSource(Site site, Document source, Intent move) {
        try {
            if (!source.deleted()) {
                Library.of(storage, site).delete(source.path(), move.sourceEtag());
            }
            return true;
        } catch (BlobStorageException e) {
            if (e.getStatusCode() != 409 && e.getStatusCode() != 412) {
                throw e;
            }
            LOG.info("Document {} is copied and not moved: {}", source.id(), e.getErrorCode());
            return false;
        }
    }

    /** Finds the document that another program or a restore has brought to a free path. True if nothing is left to note. */
    private boolean recognise(Site site, String path, Blob blob) {
        Optional<Document> saved = documents.lastAt(site, path).filter(twins::isBeingSaved);
        if (saved.isPresent()) {
            entries.pardon(site, saved.get());
            return false;
        }
        // A restore brings back the very blob that was moved since its backup.
        Optional<Document> restored = documents.movedFrom(site, path, blob.etag()).flatMap(seen -> withoutBlob(site, seen));
        if (restored.isPresent()) {
            entries.moveBack(site, restored.get(), path, blob);
            return false;
        }
        Optional<Document> source = twins.sourcesOf(site, path, blob).stream()
                .filter(twin -> !twin.path().equals(path)).flatMap(twin -> withoutBlob(site, twin).stream()).findFirst();
        source.ifPresent(moved -> {
            folders.lock(site, true);
            if (moved.deleted()) {
                entries.pardon(site, moved);
            }
            entries.move(site, moved, moved.etag(), path, blob, Actor.ELSEWHERE, false);
        });
        return source.isPresent();
    }

    /** It looks before it locks, so that two copies do not wait for each other. */
    private Optional<Document> withoutBlob(Site site, Document seen) {
        Predicate<Document> gone = document -> Library.of(storage, site).find(document.path()).isEmpty();
        return Optional.of(seen).filter(gone).flatMap(any -> locked(site, seen)).filter(gone);
    }

    /** Another program has deleted the blob, perhaps after it has copied it. */
    private void leave(Site site, Document gone) {
        Optional<Document> successor = twins.successorOf(gone)
                .flatMap(seen -> locked(site, seen).filter(same -> !same.deleted()));
        Optional<Blob> copy = successor.flatMap(twin -> Library.of(storage, site).find(twin.path())
                .filter(blob -> blob.etag().equals(twin.etag())));
        if (copy.isPresent()) {
            folders.lock(site, true);
            entries.erase(site, successor.get());
            entries.move(site, gone, gone.etag(), successor.get().path(), copy.get(), Actor.ELSEWHERE, false);
        } else {
            entries.discard(site, gone, Actor.ELSEWHERE, "");
        }
    }
}
