package io.lazuli.samples.teamsite.documents;

import io.lazuli.samples.teamsite.base.Db;
import java.util.Optional;
import java.util.UUID;
import org.springframework.stereotype.Service;

/** Stores each {@link Intent} until no repeat of its request can come. */
@Service
final class Intents {

    private final Db db;

    Intents(Db db) {
        this.db = db;
    }

    void announce(UUID pathKey, Intent intent) {
        db.sql("""
                insert into intents (token, path_key, deed, actor_id, actor_name, document_id, source_etag, quiet)
                values (?, ?, ?, ?, ?, ?, ?, ?) on conflict (token) do update set source_etag = excluded.source_etag""",
                intent.token(), pathKey, intent.deed(), intent.actorId(), intent.actorName(), intent.documentId(),
                intent.sourceEtag(), intent.quiet()).update();
    }

    /** An intent counts once and only at its path, since other programs keep and copy a blob's metadata. */
    Optional<Intent> take(UUID pathKey, UUID token) {
        return db.sql("update intents set done = true where token = ? and path_key = ? and not done returning *", token, pathKey)
                .query(Intent.class).optional();
    }

    /** The move of a document that was announced for the path. A moved blob keeps its metadata, so it has no token. */
    Optional<Intent> takeMove(UUID pathKey, long documentId) {
        return db.sql("""
                update intents set done = true where path_key = ? and deed = 'MOVE' and document_id = ? and not done
                returning *""", pathKey, documentId).query(Intent.class).list().stream().findFirst();
    }

    boolean isMoving(UUID pathKey, String sourceEtag) {
        return db.sql("select exists (select from intents where path_key = ? and deed = 'MOVE' and source_etag = ? and not done)",
                pathKey, sourceEtag).query(Boolean.class).single();
    }

    boolean isAnnounced(UUID token) {
        return db.sql("select exists (select from intents where token = ?)", token).query(Boolean.class).single();
    }

    boolean isDone(UUID token) {
        return db.sql("select exists (select from intents where token = ? and done)", token).query(Boolean.class).single();
    }
}
