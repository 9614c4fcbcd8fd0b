package io.lazuli.samples.teamsite.documents;

import io.lazuli.samples.teamsite.base.Db;
import io.lazuli.samples.teamsite.base.Words;
import io.lazuli.samples.teamsite.items.Item;
import io.lazuli.samples.teamsite.items.ItemEvents;
import io.lazuli.samples.teamsite.items.Items;
import io.lazuli.samples.teamsite.people.Actor;
import io.lazuli.samples.teamsite.sites.Activity;
import io.lazuli.samples.teamsite.sites.Site;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.springframework.stereotype.Service;

/** Writes the entries of the catalog, with their activity and their events for rules. {@link Catalog} has the locks. */
@Service
final class Entries {

    /** @param verb for the activity; empty for no entry and no event */
    record Credit(Actor actor, String verb) {}

    /** A file that becomes a new document. */
    record Addition(Blob blob, Actor actor) {}

    /** So many of the latest items tell whether a new document is part of a burst. */
    private static final int BURST_WINDOW = 200;

    private final Db db;
    private final Folders folders;
    private final Items items;
    private final ItemEvents events;
    private final Activity activity;

    Entries(Db db, Folders folders, Items items, ItemEvents events, Activity activity) {
        this.db = db;
        this.folders = folders;
        this.items = items;
        this.events = events;
        this.activity = activity;
    }

    void addAll(Site site, List<Addition> additions) {
        // Transactions that make the same folders do so in the same order, and cannot deadlock.
        additions.stream().map(one -> BlobPaths.folderOf(one.blob().path())).distinct().sorted()
                .forEach(folder -> folders.add(site, folder));
        additions.stream().collect(Collectors.groupingBy(Addition::actor, LinkedHashMap::new,
                Collectors.mapping(Addition::blob, Collectors.toList()))).forEach((actor, blobs) -> add(site, blobs, actor));
    }

    private void add(Site site, List<Blob> blobs, Actor actor) {
        List<Items.Draft> drafts = blobs.stream().map(Blob::path)
                .map(path -> new Items.Draft(BlobPaths.label(BlobPaths.nameOf(path)), BlobPaths.folderOf(path), "")).toList();
        long[] ids = items.addAll(site.id(), Item.Kind.DOCUMENT, drafts);
        insert(site, ids, blobs, drafts, actor);
        events.record(site.id(), ItemEvents.LIBRARY, actor,
                LongStream.of(ids).mapToObj(id -> new ItemEvents.Event(id, ItemEvents.Kind.ADDED, Map.of(), Map.of())).toList());
        activity.recordAll(site.id(), actor, "added", Db.array(drafts, Items.Draft::title),
                LongStream.of(ids).mapToObj(id -> Item.Kind.DOCUMENT.url(site, id)).toArray(String[]::new));
    }

    /**
     * Texts are read in the order of {@code read_at}, the latest first. That time is set back by a minute for each other unread
     * document of the same author and folder. So a single file also comes before the part of a burst that arrives after it.
     */
    private void insert(Site site, long[] ids, List<Blob> blobs, List<Items.Draft> drafts, Actor actor) {
        db.sql("""
                insert into documents (site_id, changed_by, revision, id, path, path_key, folder_key, sort_key, picture, etag,
                    size, md5, written_at, modified_at, file_id, read_at)
                select ?, ?, 1, id, path, path_key, folder_key, sort_key, picture, etag, size, md5, written_at, modified_at,
                    file_id, case when is_read then
                        now() - interval '1 minute' * (coalesce(unread, 0) + count(*) over (partition by folder_key) - 1) end
                from unnest(?, ?, ?::uuid[], ?::uuid[], ?, ?::boolean[], ?, ?::bigint[], ?, ?::timestamptz[], ?::timestamptz[], ?,
                    ?::boolean[]) as added (id, path, path_key, folder_key, sort_key, picture, etag, size, md5, written_at,
                    modified_at, file_id, is_read)
                left join (
                    select folder_key, count(read_at) as unread from documents
                    where id between ? and ? and changed_by = ? and deleted_at is null
                    group by folder_key) as earlier using (folder_key)""",
                site.id(), actor.name(), ids, Db.array(blobs, Blob::path),
                Db.array(blobs, blob -> BlobPaths.key(site, blob.path())),
                Db.array(drafts, draft -> BlobPaths.key(site, draft.place())),
                Db.array(drafts, draft -> Words.sortKey(draft.title())),
                Db.array(blobs, blob -> FileKind.of(blob.path()).isPicture()), Db.array(blobs, Blob::etag),
                Db.array(blobs, Blob::size), Db.array(blobs, Blob::md5), Db.array(blobs, Blob::writtenAt),
                Db.array(blobs, Blob::modifiedAt), Db.array(blobs, blob -> blob.provenance().file().id()),
                Db.array(blobs, blob -> FileKind.of(blob.path()).isRead()), ids[0] - BURST_WINDOW, ids[0], actor.name())
                .update();
    }

    /** Notes what has become of the content of a document's file. */
    void update(Site site, Document document, Blob blob, Change change, Supplier<Credit> credit) {
        switch (change) {
            case NONE -> { }
            case TOUCHED -> note(document.id(), blob);
            case REWRITTEN -> rewrite(site, document, blob, credit.get());
        }
    }

    private void rewrite(Site site, Document document, Blob blob, Credit credit) {
        if (blob.writtenAt().isBefore(document.writtenAt().toInstant())) {
            // A restore has brought back an earlier content, for which its links may not be meant.
            db.sql("update documents set deletions = deletions + 1 where id = ?", document.id()).update();
        }
        items.setTitle(document.id(), document.title(), document.folder());
        renew(site, document.id(), document.path(), blob, credit);
    }

    private void renew(Site site, long id, String path, Blob blob, Credit credit) {
        note(id, blob);
        sign(id, credit.actor());
        reread(id, path);
        if (!credit.verb().isEmpty()) {
            events.record(site.id(), ItemEvents.LIBRARY, credit.actor(),
                    List.of(new ItemEvents.Event(id, ItemEvents.Kind.CHANGED, Map.of(), Map.of())));
        }
        tell(site, id, path, credit);
    }

    /** Takes a document out of the bin. */
    void restore(Site site, Document document, Blob blob, Actor actor, boolean quiet) {
        place(site, document.id(), document.path());
        note(document.id(), blob);
        sign(document.id(), actor);
        if (blob.size() != document.size() || !blob.md5().equals(document.md5())) {
            reread(document.id(), document.path());
        }
        tell(site, document.id(), document.path(), new Credit(actor, quiet ? "" : "restored"));
    }

    /** The document was not meant to be deleted, so its links go on when it is placed again. */
    void pardon(Document document) {
        db.sql("update documents set deletions = deletions - 1 where id = ?", document.id()).update();
    }

    /**
     * Remembers a file that the document has had, for its versions and for a restore.
     *
     * @param movedEtag of the content that has moved on, and so is no version; else empty
     */
    void leave(Document document, Provenance.FileRef file, String movedEtag) {
        db.sql("insert into former_paths (document_id, path, etag, file_id) values (?, ?, ?, ?)",
                document.id(), file.path(), movedEtag, file.id()).update();
    }

    /** Frees the path of a document that is about to get another, so that two can change places. */
    void vacate(Document document) {
        db.sql("update documents set path_key = gen_random_uuid() where id = ?", document.id()).update();
    }

    void move(Site site, Document document, String path, Actor actor, boolean quiet) {
        relocate(site, document, path);
        events.record(site.id(), ItemEvents.LIBRARY, actor,
                List.of(ItemEvents.Event.moved(document.id(), document.folder() + document.title())));
        boolean renamed = document.folder().equals(BlobPaths.folderOf(path));
        tell(site, document.id(), path,
                new Credit(actor, quiet ? "" : renamed ? "renamed “" + document.title() + "” to" : "moved"));
    }

    /** Gives a document a file again that it has had. */
    void moveBack(Site site, Document document, String path, Blob blob) {
        relocate(site, document, path);
        db.sql("delete from former_paths where document_id = ? and etag = ?", document.id(), blob.etag()).update();
    }

    /** Gives a document a path, without activity or events. It may be the same, for one from the bin. */
    void relocate(Site site, Document document, String path) {
        folders.lock(site, true);
        place(site, document.id(), path);
        folders.prune(site, document.folder());
        if (FileKind.of(path) != document.kind()) {
            reread(document.id(), path);
        }
    }

    void discard(Site site, Document document, Actor actor, String deletedWith) {
        folders.lock(site, true);
        db.sql("""
                update documents set deleted_at = now(), deleted_with = ?, deletions = deletions + 1, changed_by = ?
                where id = ?""", deletedWith, actor.name(), document.id()).update();
        items.setDeleted(document.id(), true);
        folders.prune(site, document.folder());
        tell(site, document.id(), document.path(), new Credit(actor, deletedWith.isEmpty() ? "deleted" : ""));
    }

    private void note(long id, Blob blob) {
        db.sql("""
                update documents set etag = ?, size = ?, md5 = ?, written_at = ?, modified_at = ?,
                    file_id = coalesce(nullif(?, ''), file_id) where id = ?""",
                blob.etag(), blob.size(), blob.md5(), blob.writtenAt(), blob.modifiedAt(), blob.provenance().file().id(), id)
                .update();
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

    private void sign(long id, Actor actor) {
        db.sql("update documents set changed_by = ? where id = ?", actor.name(), id).update();
    }

    private void reread(long id, String path) {
        db.sql("""
                update documents set revision = revision + 1, read_at = case when ? then now() end, read_attempts = 0,
                    text_note = '', thumbnail = false where id = ?""", FileKind.of(path).isRead(), id).update();
        items.setText(id, "");
    }

    private void tell(Site site, long id, String path, Credit credit) {
        if (!credit.verb().isEmpty()) {
            activity.record(site.id(), credit.actor(), credit.verb(), BlobPaths.label(BlobPaths.nameOf(path)),
                    Item.Kind.DOCUMENT.url(site, id));
        }
    }
}
