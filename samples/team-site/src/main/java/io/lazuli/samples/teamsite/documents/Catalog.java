package io.lazuli.samples.teamsite.documents;

import com.azure.storage.blob.models.BlobStorageException;
import io.lazuli.samples.teamsite.base.Db;
import io.lazuli.samples.teamsite.base.Words;
import io.lazuli.samples.teamsite.cloud.Storage;
import io.lazuli.samples.teamsite.items.Item;
import io.lazuli.samples.teamsite.items.ItemEvents;
import io.lazuli.samples.teamsite.items.Items;
import io.lazuli.samples.teamsite.people.Actor;
import io.lazuli.samples.teamsite.sites.Activity;
import io.lazuli.samples.teamsite.sites.Site;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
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

    /** @param verb for the activity; empty for no entry */
    private record Credit(Actor actor, String verb) {}

    private final Db db;
    private final Storage storage;
    private final Documents documents;
    private final Folders folders;
    private final Intents intents;
    private final Items items;
    private final ItemEvents events;
    private final Activity activity;

    Catalog(Db db, Storage storage, Documents documents, Folders folders, Intents intents, Items items, ItemEvents events,
            Activity activity) {
        this.db = db;
        this.storage = storage;
        this.documents = documents;
        this.folders = folders;
        this.intents = intents;
        this.items = items;
        this.events = events;
        this.activity = activity;
    }

    void reconcile(Site site, String path) {
        if (BlobPaths.isListed(path)) {
            db.transaction(() -> {
                lock(site, path);
                follow(site, path, Library.of(storage, site).find(path), Actor.ELSEWHERE, "");
            });
        }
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
                follow(site, path, Optional.empty(), actor, folder);
            }
        });
    }

    private void lock(Site site, String path) {
        db.sql("select pg_advisory_xact_lock(?)", BlobPaths.key(site, path).getMostSignificantBits()).query().singleRow();
    }

    private void follow(Site site, String path, Optional<Blob> found, Actor deleter, String deletedWith) {
        Optional<Blob> file = found.filter(blob -> !blob.isFolder(path));
        Optional<Intent> intent = file.filter(Blob::isWhole).flatMap(Blob::intent)
                .flatMap(token -> intents.take(BlobPaths.key(site, path), token));
        if (intent.isPresent() && arrive(site, path, file.orElseThrow(), intent.get())) {
            return;
        }
        file.ifPresent(blob -> undoMove(site, path, blob));
        Optional<Document> known = documents.lastAt(site, path);
        Change change = Change.between(known, file, () -> Library.of(storage, site).versions(path).stream()
                .anyMatch(version -> !version.writtenAt().isBefore(known.orElseThrow().writtenAt().toInstant())));
        folders.lock(site, file.isEmpty() && (found.isEmpty() || change == Change.DELETED));
        Actor actor = intent.map(Intent::actor).orElse(Actor.ELSEWHERE);
        switch (change) {
            case NONE -> { }
            case TOUCHED -> note(known.orElseThrow().id(), file.orElseThrow());
            case ADDED -> {
                long id = known.map(Document::id).orElseGet(() -> insert(site, path));
                place(site, id, path);
                renew(site, id, path, file.orElseThrow(), ItemEvents.Kind.ADDED, new Credit(actor, "added"));
            }
            case REWRITTEN -> renew(site, known.orElseThrow().id(), path, file.orElseThrow(), ItemEvents.Kind.CHANGED,
                    new Credit(actor, intent.filter(own -> own.deed() == Intent.Deed.RESTORE_VERSION).isPresent()
                            ? "restored a version of" : "changed"));
            case RETURNED -> {
                long id = known.orElseThrow().id();
                place(site, id, path);
                note(id, file.orElseThrow());
                sign(id, actor);
                tell(site, id, path, new Credit(actor, "restored"));
            }
            case DELETED -> discard(site, known.orElseThrow(), deleter, deletedWith);
        }
        if (path.endsWith("/") && file.isEmpty()) {
            folders.setMarked(site, path, found.isPresent());
        }
    }

    /** Gives the blob to the document that has come from the bin or from another path. False if it is a document of its own. */
    private boolean arrive(Site site, String path, Blob blob, Intent intent) {
        Optional<Document> before = documents.byId(site, intent.documentId());
        if (before.isEmpty() || documents.at(site, path).isPresent()) {
            return false;
        }
        String source = before.get().path();
        lock(site, source);
        Optional<Document> locked = documents.byId(site, intent.documentId()).filter(same -> same.path().equals(source));
        boolean moved = intent.deed() == Intent.Deed.MOVE;
        if (locked.isEmpty() || (moved ? !deleteSource(site, locked.get(), intent) : !source.equals(path))) {
            return false;
        }
        Document document = locked.get();
        folders.lock(site, moved);
        place(site, document.id(), path);
        note(document.id(), blob);
        if (moved) {
            db.sql("insert into former_paths (document_id, path, etag) values (?, ?, ?)", document.id(), source,
                    intent.sourceEtag())
                    .update();
            folders.prune(site, document.folder());
            events.record(site.id(), ItemEvents.LIBRARY, intent.actor(),
                    List.of(ItemEvents.Event.moved(document.id(), document.folder() + document.title())));
        } else {
            sign(document.id(), intent.actor());
        }
        if (FileKind.of(path) != document.kind()) {
            reread(document.id(), path);
        }
        String verb = !moved ? "restored" : document.folder().equals(BlobPaths.folderOf(path))
                ? "renamed “" + document.title() + "” to" : "moved";
        tell(site, document.id(), path, new Credit(intent.actor(), intent.quiet() ? "" : verb));
        return true;
    }

    /** A restore brings back the very blob that was moved since its backup. That is no new document. */
    private void undoMove(Site site, String path, Blob blob) {
        documents.movedFrom(site, path, blob.etag()).filter(any -> documents.at(site, path).isEmpty()).ifPresent(moved -> {
            lock(site, moved.path());
            if (documents.require(site, moved.id()).path().equals(moved.path())
                    && (moved.deleted() || Library.of(storage, site).find(moved.path()).isEmpty())) {
                folders.lock(site, true);
                place(site, moved.id(), path);
                folders.prune(site, moved.folder());
                db.sql("delete from former_paths where document_id = ? and etag = ?", moved.id(), blob.etag()).update();
            }
        });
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

    /** The row is still to be placed. */
    private long insert(Site site, String path) {
        long id = items.addAll(site.id(), Item.Kind.DOCUMENT, List.of(new Items.Draft("", "", "")))[0];
        UUID key = BlobPaths.key(site, path);
        db.sql("""
                insert into documents (id, site_id, path, path_key, folder_key, sort_key, picture) values (?, ?, ?, ?, ?, '',
                        false)""",
                id, site.id(), path, key, key).update();
        return id;
    }

    private void place(Site site, long id, String path) {
        String folder = BlobPaths.folderOf(path);
        String title = BlobPaths.label(BlobPaths.nameOf(path));
        folders.add(site, folder);
        db.sql("""
                update documents set path = ?, path_key = ?, folder_key = ?, sort_key = ?, picture = ?, deleted_at = null,
                    deleted_with = '' where id = ?""", path, BlobPaths.key(site, path), BlobPaths.key(site, folder),
                Words.sortKey(title), FileKind.of(path).isPicture(), id).update();
        items.setTitle(id, title, folder);
        items.setDeleted(id, false);
    }

    private void note(long id, Blob blob) {
        db.sql("update documents set etag = ?, size = ?, md5 = ?, written_at = ?, modified_at = ? where id = ?",
                blob.etag(), blob.size(), blob.md5(), blob.writtenAt(), blob.modifiedAt(), id).update();
    }

    private void sign(long id, Actor actor) {
        db.sql("update documents set changed_by = ? where id = ?", actor.name(), id).update();
    }

    private void renew(Site site, long id, String path, Blob blob, ItemEvents.Kind kind, Credit credit) {
        note(id, blob);
        sign(id, credit.actor());
        reread(id, path);
        items.setTitle(id, BlobPaths.label(BlobPaths.nameOf(path)), BlobPaths.folderOf(path));
        events.record(site.id(), ItemEvents.LIBRARY, credit.actor(), List.of(new ItemEvents.Event(id, kind, Map.of(), Map.of())));
        tell(site, id, path, credit);
    }

    private void reread(long id, String path) {
        db.sql("""
                update documents set revision = revision + 1, read_at = case when ? then now() end, read_attempts = 0,
                    text_note = '', thumbnail = false where id = ?""", FileKind.of(path).isRead(), id).update();
        items.setText(id, "");
    }

    private void discard(Site site, Document document, Actor actor, String deletedWith) {
        db.sql("""
                update documents set deleted_at = now(), deleted_with = ?, deletions = deletions + 1, changed_by = ?
                where id = ?""",
                deletedWith, actor.name(), document.id()).update();
        items.setDeleted(document.id(), true);
        folders.prune(site, document.folder());
        tell(site, document.id(), document.path(), new Credit(actor, deletedWith.isEmpty() ? "deleted" : ""));
    }

    private void tell(Site site, long id, String path, Credit credit) {
        if (!credit.verb().isEmpty()) {
            activity.record(site.id(), credit.actor(), credit.verb(), BlobPaths.label(BlobPaths.nameOf(path)),
                    Item.Kind.DOCUMENT.url(site, id));
        }
    }
}
