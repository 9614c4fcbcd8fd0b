package io.lazuli.samples.teamsite.documents;

import io.lazuli.samples.teamsite.base.Db;
import io.lazuli.samples.teamsite.base.Words;
import io.lazuli.samples.teamsite.people.Actor;
import io.lazuli.samples.teamsite.sites.Site;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.springframework.stereotype.Service;

/**
 * Sync and drives rename a file by a copy and a delete, and the catalog may see either first. This finds the other half: a
 * document of the same size and digest, or of the same size and time if there is no digest.
 */
@Service
final class Twins {

    /** So long the two halves may be apart. A drive copies all of a folder before it deletes. */
    private static final Duration MOVE = Duration.ofMinutes(10);
    /** Many programs save a file by deleting it and writing it again. */
    private static final Duration SAVE = Duration.ofMinutes(1);
    private static final int MAX_CANDIDATES = 3;
    private static final String ALIKE = """
            select * from documents d where site_id = ? and size = ? and size > 0 and md5 = ? and (md5 <> '' or modified_at = ?)
            """;

    private final Db db;
    private final Clock clock;

    Twins(Db db, Clock clock) {
        this.db = db;
        this.clock = clock;
    }

    /**
     * The documents from which a new blob may have come, if theirs is gone. Those of its name and of its folder come first. Only
     * a copy is worth a look at those that are not known to be deleted.
     */
    List<Document> sourcesOf(Site site, String path, Blob blob) {
        return db.sql(ALIKE + """
                and (deleted_at is null and ? or deleted_at > ? and changed_by = ?)
                order by sort_key = ? desc, folder_key = ? desc, deleted_at, id limit ?""",
                site.id(), blob.size(), blob.md5(), blob.modifiedAt(), blob.copied(), clock.instant().minus(MOVE),
                Actor.ELSEWHERE.name(),
                Words.sortKey(BlobPaths.label(BlobPaths.nameOf(path))), BlobPaths.key(site, BlobPaths.folderOf(path)),
                MAX_CANDIDATES).query(Document.class).list();
    }

    /** A later document that has just come from elsewhere, and that nobody has changed, commented on or shared. */
    Optional<Document> successorOf(Document gone) {
        return db.sql(ALIKE + """
                and id > ? and deleted_at is null and revision = 1 and written_at > ? and changed_by = ?
                and not exists (select from comments where item_id = d.id)
                and not exists (select from shares where document_id = d.id)
                and not exists (select from former_paths where document_id = d.id)
                order by sort_key = ? desc, id limit 1""",
                gone.siteId(), gone.size(), gone.md5(), gone.modifiedAt(), gone.id(), clock.instant().minus(MOVE),
                Actor.ELSEWHERE.name(), Words.sortKey(gone.title())).query(Document.class).optional();
    }

    /** Whether a program may have deleted it only to write it again. */
    boolean isBeingSaved(Document document) {
        return document.deleted() && document.changedBy().equals(Actor.ELSEWHERE.name())
                && document.deletedAt().toInstant().isAfter(clock.instant().minus(SAVE));
    }
}
