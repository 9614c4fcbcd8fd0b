package io.lazuli.samples.teamsite.documents;

import com.azure.storage.blob.models.BlobStorageException;
import io.lazuli.samples.teamsite.base.Db;
import io.lazuli.samples.teamsite.base.Refusal;
import io.lazuli.samples.teamsite.cloud.Storage;
import io.lazuli.samples.teamsite.documents.Provenance.FileRef;
import io.lazuli.samples.teamsite.people.Actor;
import io.lazuli.samples.teamsite.people.People;
import io.lazuli.samples.teamsite.sites.Site;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Service;

/**
 * Makes the catalog agree with the container. It holds a lock while it looks at a blob, so the later of two looks is written
 * last. That is the lock of one path, or that of the whole library if documents change their paths. Any role may do this at any
 * time, and as often as it likes.
 */
@Service
final class Catalog {

    private static final Logger LOG = LoggerFactory.getLogger(Catalog.class);
    /** So long the copy of a move is no document of its own. A drive copies all of a folder before it deletes. */
    private static final Duration MAX_MOVE = Duration.ofMinutes(10);

    /** How a look at a path has ended. */
    private sealed interface Look {}

    private record Done() implements Look {}

    private record NeedsLibraryLock() implements Look {}

    /** The blob is the copy of a move whose source is still there. */
    private record MoveUnderWay(String source, String sourceEtag) implements Look {}

    private final Db db;
    private final Storage storage;
    private final Documents documents;
    private final Folders folders;
    private final Intents intents;
    private final Entries entries;
    private final Relocations relocations;
    private final People people;
    private final Clock clock;

    Catalog(Db db, Storage storage, Documents documents, Folders folders, Intents intents, Entries entries,
            Relocations relocations, People people, Clock clock) {
        this.db = db;
        this.storage = storage;
        this.documents = documents;
        this.folders = folders;
        this.intents = intents;
        this.entries = entries;
        this.relocations = relocations;
        this.people = people;
        this.clock = clock;
    }

    /** Returns false if the blob is the copy of a move that is under way. The deletion of its source then lists it. */
    boolean reconcile(Site site, String path) {
        if (!(look(site, path) instanceof MoveUnderWay(String source, String sourceEtag))) {
            return true;
        }
        look(site, source);
        if (!intents.isMoving(BlobPaths.key(site, path), sourceEtag)) {
            return false;
        }
        // The person may have left the page, and only a repeat of the request finishes the move.
        try {
            Library.of(storage, site).move(source, sourceEtag, path);
        } catch (BlobStorageException e) {
            if (e.getStatusCode() / 100 != 4) {
                throw e;
            }
            LOG.info("A move in {} is not finished here: {}", site.container(), e.getErrorCode());
        }
        return look(site, path) instanceof Done;
    }

    /**
     * The blob of a document. The catalog may be late, so what is at the document's path may be another file.
     *
     * @throws Refusal if the document has moved or ended meanwhile, or if a program is saving it
     */
    Blob blobOf(Site site, Document document) {
        Optional<Blob> found = Library.of(storage, site).find(document.path());
        if (found.filter(blob -> blob.etag().equals(document.etag())).isPresent()) {
            return found.get();
        }
        reconcile(site, document.path());
        Document now = documents.byId(site, document.id())
                .filter(same -> !same.deleted() && same.deletions() == document.deletions()).orElseThrow(Refusal::notFound);
        return Library.of(storage, site).find(document.path()).filter(blob -> blob.isFileOf(now))
                .orElseThrow(() -> Refusal.busy("“" + document.title() + "” is being saved or moved just now."));
    }

    /**
     * Deletes a blob under the path's lock, so that the person is credited.
     *
     * @param folder the folder that is deleted as a whole, or empty
     */
    void delete(Site site, String path, String etag, Actor actor, String folder) {
        db.transaction(() -> {
            lock(site, path, false);
            Library.of(storage, site).delete(path, etag);
            if (BlobPaths.isListed(path)) {
                documents.at(site, path).ifPresent(document -> entries.discard(site, document, actor, folder));
                if (path.endsWith("/")) {
                    folders.setMarked(site, path, false);
                }
            }
        });
    }

    /** {@link NewFiles} takes the same locks. */
    private void lock(Site site, String path, boolean wholeLibrary) {
        db.sql("select " + (wholeLibrary ? "pg_advisory_xact_lock" : "pg_advisory_xact_lock_shared")
                + "(hashtext('library'), ?::int)", site.id()).query().singleRow();
        db.sql("select pg_advisory_xact_lock(?)", BlobPaths.key(site, path).getMostSignificantBits()).query().singleRow();
    }

    private Look look(Site site, String path) {
        Look first = BlobPaths.isListed(path) ? db.inTransaction(() -> look(site, path, false)) : new Done();
        return first instanceof NeedsLibraryLock ? db.inTransaction(() -> look(site, path, true)) : first;
    }

    private Look look(Site site, String path, boolean wholeLibrary) {
        lock(site, path, wholeLibrary);
        Optional<Blob> found = Library.of(storage, site).find(path);
        Optional<Blob> file = found.filter(blob -> !blob.isFolder(path));
        Optional<Document> known = documents.at(site, path);
        FileTrail trail = new FileTrail(Library.of(storage, site)::history, clock.instant());
        Look look = new Done();
        if (known.isPresent() && file.isPresent() && isSameFile(known.get(), file.get(), trail)) {
            update(site, known.get(), file.get(), trail);
        } else if (known.isPresent() || file.filter(Blob::isWhole).isPresent()) {
            look = identify(site, path, file.filter(Blob::isWhole), trail, wholeLibrary);
        }
        if (look instanceof Done && path.endsWith("/") && file.isEmpty()) {
            folders.setMarked(site, path, found.isPresent() && !TemporaryNames.isTemporary(path));
        }
        return look;
    }

    private static boolean isSameFile(Document known, Blob blob, FileTrail trail) {
        return blob.isFileOf(known) || known.etag().equals(blob.etag())
                || trail.follow(known).equals(new FileTrail.Found(blob.provenance().file(), List.of()));
    }

    private void update(Site site, Document document, Blob blob, FileTrail trail) {
        Optional<Intent> intent = takeIntent(site, blob);
        boolean restored = intent.filter(own -> own.deed() == Intent.Deed.RESTORE_VERSION).isPresent();
        Change change = Change.between(
                document, blob, () -> trail.history(document.path()).hasOverwritten(document.writtenAt().toInstant()));
        entries.update(site, document, blob, change,
                () -> new Entries.Credit(actorOf(blob, intent), restored ? "restored a version of" : "changed"));
    }

    /** The path has lost its document's file, or has a file that the catalog does not know there. */
    private Look identify(Site site, String path, Optional<Blob> file, FileTrail trail, boolean wholeLibrary) {
        List<FileRef> sources = file.map(blob -> trail.sourcesAt(blob.provenance())).orElse(List.of());
        Optional<Document> owner = file.flatMap(blob -> documents.ownerOf(site, blob.provenance().file(), blob.etag()))
                .filter(former -> former.deleted() || trail.follow(former) instanceof FileTrail.Gone);
        List<Document> candidates = Stream.concat(
                BlobPaths.spellings(path).stream().flatMap(spelling -> documents.lastAt(site, spelling).stream()),
                sources.stream().filter(source -> BlobPaths.isStorable(source.path())).flatMap(source -> Stream.concat(
                        documents.lastAt(site, source.path()).stream(), documents.ownerOf(site, source, "").stream())))
                .filter(document -> owner.filter(document::isSameAs).isEmpty()).toList();
        Map<Document, FileTrail.Outcome> plan = relocations.plan(site, candidates, trail);
        if (!wholeLibrary && !Stream.concat(Relocations.pathsOf(plan), owner.stream().map(Document::path))
                .allMatch(path::equals)) {
            return new NeedsLibraryLock();
        }
        relocations.apply(site, plan, trail);
        if (file.isEmpty() || documents.at(site, path).filter(there -> owner.filter(there::isSameAs).isEmpty()).isPresent()) {
            return new Done();
        }
        if (owner.isPresent()) {
            bringBack(site, owner.get(), file.get(), trail);
            return new Done();
        }
        // A file that has moved on since the look may be a document's. Its next change comes with a message.
        boolean passing = plan.values().stream().anyMatch(outcome -> outcome instanceof FileTrail.Found found
                && found.leadsThrough(file.get().provenance().file()));
        return passing ? new Done() : add(site, path, file.get(), trail);
    }

    /**
     * A restore, or the storage's undelete, has brought back the very file that a document had. Links that have ended stay so.
     */
    private void bringBack(Site site, Document document, Blob blob, FileTrail trail) {
        entries.moveBack(site, document, blob.provenance().file().path(), blob);
        Document placed = documents.require(site, document.id());
        if (document.deleted()) {
            entries.restore(site, placed, blob, Actor.ELSEWHERE, false);
        } else {
            update(site, placed, blob, trail);
        }
    }

    private Look add(Site site, String path, Blob blob, FileTrail trail) {
        Provenance provenance = blob.provenance();
        if (provenance.moveSource().filter(source -> isUnderWay(source, blob, trail)).isPresent()) {
            return new MoveUnderWay(provenance.moveSource().get().path(), provenance.moveSourceEtag());
        }
        Optional<Intent> intent = takeIntent(site, blob);
        Optional<Document> undeleted = intent.flatMap(own -> documents.byId(site, own.documentId()))
                .or(() -> ownerOfCopiedVersion(site, blob, trail)).filter(old -> old.deleted() && old.path().equals(path));
        if (undeleted.isPresent()) {
            entries.leave(undeleted.get(), undeleted.get().file(), "");
            entries.restore(site, undeleted.get(), blob, actorOf(blob, intent), intent.filter(Intent::quiet).isPresent());
        } else if (intent.isPresent() || isLasting(path, provenance)) {
            entries.addAll(site, List.of(new Entries.Addition(blob, actorOf(blob, intent))));
        }
        return new Done();
    }

    private boolean isUnderWay(FileRef source, Blob copy, FileTrail trail) {
        FileHistory history = trail.history(source.path());
        return !copy.copySource().isEmpty() && copy.writtenAt().plus(MAX_MOVE).isAfter(clock.instant())
                && history.endOf(source).isEmpty()
                && history.current().filter(blob -> blob.etag().equals(copy.provenance().moveSourceEtag())).isPresent();
    }

    private boolean isLasting(String path, Provenance provenance) {
        return !TemporaryNames.mayBeTemporary(path) || !TemporaryNames.isTemporary(path)
                && provenance.createdAt().plus(FileTrail.SAVE_BY_RENAME).isBefore(clock.instant());
    }

    /** The console and {@code sync restore} bring a deleted file back by copying a version of it to its name. */
    private Optional<Document> ownerOfCopiedVersion(Site site, Blob blob, FileTrail trail) {
        return !blob.copySource().contains("versionid=") ? Optional.empty()
                : trail.history(blob.provenance().file().path()).versions().stream()
                        .filter(version -> blob.isCopyOf(version, storage.account() + "/" + site.container())).findFirst()
                        .flatMap(version -> documents.ownerOf(site, version.provenance().file(), version.etag()));
    }

    private Optional<Intent> takeIntent(Site site, Blob blob) {
        return blob.intent().filter(token -> blob.isWhole())
                .flatMap(token -> intents.take(BlobPaths.key(site, blob.provenance().file().path()), token));
    }

    private Actor actorOf(Blob blob, Optional<Intent> intent) {
        return intent.map(Intent::actor).orElseGet(() -> people.actorOf(blob.provenance().author()));
    }
}
