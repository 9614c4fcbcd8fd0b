package io.lazuli.samples.teamsite.documents;

import io.lazuli.samples.teamsite.base.Db;
import io.lazuli.samples.teamsite.base.Refusal;
import io.lazuli.samples.teamsite.base.Words;
import io.lazuli.samples.teamsite.sites.Site;
import java.text.Normalizer;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import org.springframework.stereotype.Service;

/** Reads the catalog. */
@Service
public final class Documents {

    public static final int PAGE_SIZE = 100;

    public enum Order {
        NAME("sort_key"),
        DATE("modified_at"),
        SIZE("size");

        private final String column;

        Order(String column) {
            this.column = column;
        }
    }

    /** One page of a folder. Its folders come before its documents. */
    public record Listing(
            List<BlobPaths.Crumb> folders, List<Document> documents, long folderCount, long documentCount, int page, int pages) {

        public boolean isEmpty() {
            return folderCount + documentCount == 0;
        }
    }

    private final Db db;

    Documents(Db db) {
        this.db = db;
    }

    /** Also one in the bin. */
    public Optional<Document> byId(Site site, long id) {
        return db.sql("select * from documents where id = ? and site_id = ?", id, site.id()).query(Document.class).optional();
    }

    Document require(Site site, long id) {
        return byId(site, id).orElseThrow(Refusal::notFound);
    }

    public Document requirePresent(Site site, long id) {
        Document document = require(site, id);
        if (document.deleted()) {
            throw Refusal.of(404, "“" + document.title() + "” is in the bin.");
        }
        return document;
    }

    Optional<Document> at(Site site, String path) {
        return db.sql("select * from documents where path_key = ? and deleted_at is null", BlobPaths.key(site, path))
                .query(Document.class).optional();
    }

    /** The document that is there, or else the one that was deleted there last. */
    Optional<Document> lastAt(Site site, String path) {
        return at(site, path).or(() -> db.sql("""
                select * from documents where path_key = ? and deleted_at is not null order by deleted_at desc limit 1""",
                BlobPaths.key(site, path)).query(Document.class).optional());
    }

    /** The document that has or had this very file, also one in the bin. Entries without an id are found by the ETag. */
    Optional<Document> ownerOf(Site site, Provenance.FileRef file, String etag) {
        return db.sql("""
                select * from documents where id = (select max(id) from (
                    select id from documents where path_key = ? and deleted_at is not null
                        and (etag = nullif(?, '') or file_id = nullif(?, ''))
                    union select d.id from former_paths f join documents d on d.id = f.document_id
                    where f.path = ? and d.site_id = ? and (f.etag = nullif(?, '') or f.file_id = nullif(?, ''))) as owners)""",
                BlobPaths.key(site, file.path()), etag, file.id(), file.path(), site.id(), etag, file.id())
                .query(Document.class).optional();
    }

    /** The document whose name differs at most in letter case or Unicode form. Many computers cannot hold both. */
    Optional<Document> alike(Site site, String path) {
        String name = Normalizer.normalize(BlobPaths.nameOf(path), Normalizer.Form.NFC);
        return at(site, path).or(() -> db.sql("""
                select * from documents where folder_key = ? and sort_key = ? and deleted_at is null order by id limit ?""",
                BlobPaths.key(site, BlobPaths.folderOf(path)), Words.sortKey(BlobPaths.label(name)), PAGE_SIZE)
                .query(Document.class).list().stream()
                .filter(other -> Normalizer.normalize(other.name(), Normalizer.Form.NFC).equalsIgnoreCase(name)).findFirst());
    }

    /** @param onlyPictures leaves out other documents, for a gallery */
    public Listing list(Site site, String folder, Order order, boolean descending, boolean onlyPictures, int wantedPage) {
        UUID key = BlobPaths.key(site, folder);
        String documents = "from documents where folder_key = ? and deleted_at is null" + (onlyPictures ? " and picture" : "");
        long folderCount = db.sql("select count(*) from folders where parent_key = ?", key).query(Long.class).single();
        long documentCount = db.sql("select count(*) " + documents, key).query(Long.class).single();
        int pages = pagesFor(folderCount + documentCount);
        int page = Math.clamp(wantedPage, 1, pages);
        long skipped = (page - 1L) * PAGE_SIZE;
        String direction = descending ? " desc" : "";
        List<BlobPaths.Crumb> folders = db.sql("select path from folders where parent_key = ? order by sort_key"
                + (order == Order.NAME ? direction : "") + ", key offset ? limit ?", key, skipped, PAGE_SIZE)
                .query((row, number) -> new BlobPaths.Crumb(row.getString(1))).list();
        return new Listing(folders, db.sql("select * " + documents + " order by " + order.column + direction + ", id" + direction
                + " offset ? limit ?", key, Math.max(0, skipped - folderCount), PAGE_SIZE - folders.size())
                .query(Document.class).list(), folderCount, documentCount, page, pages);
    }

    /** What was deleted last comes first. */
    Listing bin(Site site, int wantedPage) {
        String documents = "from documents where site_id = ? and deleted_at is not null";
        long count = db.sql("select count(*) " + documents, site.id()).query(Long.class).single();
        int page = Math.clamp(wantedPage, 1, pagesFor(count));
        return new Listing(List.of(), db.sql("select * " + documents + " order by deleted_at desc, id desc offset ? limit ?",
                site.id(), (page - 1L) * PAGE_SIZE, PAGE_SIZE).query(Document.class).list(), 0, count, page, pagesFor(count));
    }

    static int pagesFor(long entries) {
        return Math.toIntExact(Math.max(1, Math.ceilDiv(entries, PAGE_SIZE)));
    }

    /** The newest of each path that is free. */
    List<Document> deletedWith(Site site, String folder, int limit) {
        return db.sql("""
                select distinct on (path_key) * from documents d where site_id = ? and deleted_at is not null and deleted_with = ?
                and not exists (select from documents where path_key = d.path_key and deleted_at is null)
                order by path_key, deleted_at desc limit ?""", site.id(), folder, limit).query(Document.class).list();
    }

    /** Gives all that are not in the bin, with one page of them in memory. */
    public void forEach(Site site, Consumer<Document> visitor) {
        List<Document> page = List.of();
        do {
            page = db.sql("select * from documents where site_id = ? and id > ? and deleted_at is null order by id limit ?",
                    site.id(), page.isEmpty() ? 0 : page.getLast().id(), Library.PAGE_SIZE).query(Document.class).list();
            page.forEach(visitor);
        } while (!page.isEmpty());
    }
}
