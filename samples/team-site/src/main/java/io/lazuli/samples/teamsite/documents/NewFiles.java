package io.lazuli.samples.teamsite.documents;

import io.lazuli.samples.teamsite.base.Db;
import io.lazuli.samples.teamsite.cloud.Storage;
import io.lazuli.samples.teamsite.people.Actor;
import io.lazuli.samples.teamsite.people.People;
import io.lazuli.samples.teamsite.sites.Site;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.stereotype.Service;

/**
 * Adds many files to the catalog in one transaction. It takes only those without a past, of which {@link Catalog} would make new
 * documents too. It holds the same locks while it looks at their blobs, but leaves out a path whose lock is taken.
 */
@Service
final class NewFiles {

    private final Db db;
    private final Storage storage;
    private final Entries entries;
    private final People people;

    NewFiles(Db db, Storage storage, Entries entries, People people) {
        this.db = db;
        this.storage = storage;
        this.entries = entries;
        this.people = people;
    }

    /** Returns the paths that it has added. The others need {@link Catalog#reconcile}. */
    Set<String> add(Site site, List<String> paths) {
        List<String> lasting = paths.stream().distinct()
                .filter(path -> !path.endsWith("/") && !TemporaryNames.mayBeTemporary(path)).toList();
        return lasting.isEmpty() ? Set.of() : db.inTransaction(() -> {
            List<String> unknown = neverListed(site, tryLock(site, lasting));
            Map<String, Blob> found = Library.of(storage, site).findMany(unknown);
            List<Blob> blobs =
                    neverOwned(unknown.stream().map(found::get).filter(blob -> blob != null && isUpload(blob)).toList());
            Map<String, Actor> actors = new HashMap<>();
            entries.addAll(site, blobs.stream().map(blob ->
                    new Entries.Addition(blob, actors.computeIfAbsent(blob.provenance().author(), people::actorOf))).toList());
            return blobs.stream().map(Blob::path).collect(Collectors.toSet());
        });
    }

    /** False for a folder, and for what a move, the copy of a version or the site itself has written. */
    private static boolean isUpload(Blob blob) {
        return blob.isWhole() && !blob.isFolder(blob.path()) && blob.provenance().moveSource().isEmpty()
                && !blob.copySource().contains("versionid=") && blob.intent().isEmpty();
    }

    private List<String> tryLock(Site site, List<String> paths) {
        return db.sql("""
                select path from unnest(?, ?) as wanted (path, key)
                where (select pg_try_advisory_xact_lock_shared(hashtext('library'), ?::int))
                    and pg_try_advisory_xact_lock(key)""",
                Db.array(paths, path -> path),
                paths.stream().mapToLong(path -> BlobPaths.key(site, path).getMostSignificantBits()).toArray(), site.id())
                .query(String.class).list();
    }

    /** The paths that no document has in any spelling, not even one in the bin. */
    private List<String> neverListed(Site site, List<String> paths) {
        String[] keys = Db.array(paths.stream().flatMap(path -> BlobPaths.spellings(path).stream()).toList(),
                path -> BlobPaths.key(site, path));
        // Statistics lag behind a burst, and the planner would read a table that it takes for small.
        db.sql("set local enable_seqscan = off").update();
        Set<String> known = db.sql("""
                select path from unnest(?::uuid[]) as key, lateral (
                    select path from documents where path_key = key and deleted_at is null union all
                    select path from documents where path_key = key and deleted_at is not null limit 1) as known""",
                (Object) keys).query(String.class).set();
        return paths.stream().filter(path -> Collections.disjoint(known, BlobPaths.spellings(path))).toList();
    }

    /** Leaves out the files that a document has had, as a restore brings them back. */
    private List<Blob> neverOwned(List<Blob> blobs) {
        Set<String> owned = db.sql("""
                select path from former_paths where etag = any (?::text[]) or file_id = any (array_remove(?::text[], ''))""",
                Db.array(blobs, Blob::etag), Db.array(blobs, blob -> blob.provenance().file().id())).query(String.class).set();
        return blobs.stream().filter(blob -> !owned.contains(blob.path())).toList();
    }
}
