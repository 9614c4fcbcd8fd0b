package io.lazuli.samples.teamsite.documents;

import com.azure.storage.blob.models.BlobItem;
import com.azure.storage.blob.models.BlobStorageException;
import io.lazuli.samples.teamsite.base.Db;
import io.lazuli.samples.teamsite.cloud.Storage;
import io.lazuli.samples.teamsite.sites.Site;
import io.lazuli.samples.teamsite.sites.Sites;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares each library with its catalog. No message tells of what a restore has taken away, of new metadata, or of what the
 * catalog has lost. It also forgets what has left the bin.
 */
public final class Sweep extends SiteChore {

    private static final Logger LOG = LoggerFactory.getLogger(Sweep.class);
    private static final Duration PAUSE = Duration.ofMinutes(10);
    /** Longer than a copy in the cloud can take. */
    private static final Duration INTENTS = Duration.ofDays(2);
    /** In one visit. */
    private static final int MAX_PURGED = 2_000;

    private final Db db;
    private final Clock clock;
    private final Storage storage;
    private final Catalog catalog;
    private final Documents documents;
    private final Folders folders;

    Sweep(Sites sites, Clock clock, Db db, Storage storage, Catalog catalog, Documents documents, Folders folders) {
        super(sites, clock, PAUSE);
        this.db = db;
        this.clock = clock;
        this.storage = storage;
        this.catalog = catalog;
        this.documents = documents;
        this.folders = folders;
    }

    /** The list only tells where to look. What the catalog then writes comes from the blob itself. */
    @Override
    protected void visit(Site site) {
        LongStream.Builder listed = LongStream.builder();
        Set<String> marked = Set.copyOf(folders.marked(site));
        List<BlobItem> page = new ArrayList<>();
        Library.of(storage, site).list("").forEach(blob -> {
            listed.add(BlobPaths.key(site, blob.getName()).getMostSignificantBits());
            if (!marked.contains(blob.getName()) && page.add(blob) && page.size() == Library.PAGE_SIZE) {
                compare(site, page);
                page.clear();
            }
        });
        compare(site, page);
        long[] present = listed.build().sorted().toArray();
        Consumer<String> check = path -> {
            if (Arrays.binarySearch(present, BlobPaths.key(site, path).getMostSignificantBits()) < 0) {
                reconcile(site, path);
            }
        };
        documents.forEach(site, document -> check.accept(document.path()));
        marked.forEach(check);
        purge(site);
    }

    private void compare(Site site, List<BlobItem> page) {
        Set<List<String>> known = Set.copyOf(db.sql(
                "select path, etag from documents where path_key = any (?::uuid[]) and deleted_at is null and file_id <> ''",
                (Object) page.stream().map(blob -> BlobPaths.key(site, blob.getName()).toString()).toArray(String[]::new))
                .query((row, number) -> List.of(row.getString("path"), row.getString("etag"))).list());
        page.stream().filter(blob -> !known.contains(List.of(blob.getName(), blob.getProperties().getETag())))
                .forEach(blob -> reconcile(site, blob.getName()));
    }

    /** A blob that the storage refuses to show holds up no other. */
    private void reconcile(Site site, String path) {
        try {
            catalog.reconcile(site, path);
        } catch (BlobStorageException e) {
            if (e.getStatusCode() != 400 && e.getStatusCode() != 409) {
                throw e;
            }
            LOG.warn("A blob of {} is left out: {}", site.container(), e.getErrorCode());
        }
    }

    /** The storage may have a version for longer than usual, as after a restore. So long its entry stays. */
    private void purge(Site site) {
        Library library = Library.of(storage, site);
        Instant oldest = clock.instant().minus(Library.KEPT);
        for (Document old : db.sql(
                "select * from documents where site_id = ? and deleted_at < ? order by deleted_at desc limit ?",
                site.id(), oldest, MAX_PURGED).query(Document.class).list()) {
            if (Versions.before(library, old.path(), old.deletedAt()).findAny().isEmpty()) {
                db.sql("delete from items where id = (select id from documents where id = ? and deleted_at < ? for update)",
                        old.id(), oldest).update();
            }
        }
        for (Versions.FormerPath old : db.sql("""
                select f.* from former_paths f join documents d on d.id = f.document_id
                where site_id = ? and left_at < ? order by left_at desc limit ?""", site.id(), oldest, MAX_PURGED)
                .query(Versions.FormerPath.class).list()) {
            if (Versions.before(library, old.path(), old.leftAt()).findAny().isEmpty()) {
                db.sql("delete from former_paths where file_id = ? and etag = ? and left_at = ?", old.fileId(), old.etag(),
                        old.leftAt()).update();
            }
        }
        db.sql("delete from intents where created_at < ?", clock.instant().minus(INTENTS)).update();
    }
}
