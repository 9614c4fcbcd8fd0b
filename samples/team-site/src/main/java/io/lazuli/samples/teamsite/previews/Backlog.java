package io.lazuli.samples.teamsite.previews;

import io.lazuli.samples.teamsite.base.Db;
import io.lazuli.samples.teamsite.documents.Document;
import io.lazuli.samples.teamsite.items.Items;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.springframework.stereotype.Service;

/**
 * The documents whose text and thumbnail are still to be made. An attempt is counted before it begins, since it may not return.
 */
@Service
final class Backlog {

    static final int MAX_ATTEMPTS = 3;

    /** After so long a document is tried again. The others are read meanwhile. */
    static final Duration RETRY_DELAY = Duration.ofMinutes(2);
    private static final Duration AT_WORK = Duration.ofSeconds(10);
    private static final int FLOOD_DOCUMENTS = 300;
    private static final Duration FLOOD_WINDOW = Duration.ofSeconds(3);
    private static final String DUE = """
            from documents d where read_at <= now() and deleted_at is null
            and exists (select from sites where id = d.site_id and not deleted)""";

    private final Db db;
    private final Items items;

    Backlog(Db db, Items items) {
        this.db = db;
        this.items = items;
    }

    /**
     * The site of a document that waits here or in the {@link OfficeBacklog}. Empty also while a reader has just taken one, since
     * that goes on to the next.
     */
    Optional<Long> waitingSite() {
        long takenSeconds = RETRY_DELAY.minus(AT_WORK).toSeconds();
        return db.sql("select site_id from ((select site_id " + DUE + " order by read_at desc limit 1) union all (select site_id "
                + OfficeBacklog.DUE + " limit 1)) waiting where "
                + "not exists (select from documents where deleted_at is null and read_at > now() + make_interval(secs => ?)) "
                + "and not exists (select from office_previews where due_at > now() + make_interval(secs => ?)) limit 1",
                takenSeconds, takenSeconds).query(Long.class).optional();
    }

    /** Whether the catalog is adding documents at a high rate just now. */
    boolean isFlooded() {
        return db.sql("""
                select exists (select from items where changed_at > now() - make_interval(secs => ?)
                    and id = (select id from documents order by id desc offset ? limit 1))""",
                FLOOD_WINDOW.toSeconds(), FLOOD_DOCUMENTS).query(Boolean.class).single();
    }

    /** The newest comes first, so that an upload does not wait for the first sync of a large folder. */
    List<Document> next(int limit) {
        return db.inTransaction(() -> {
            // Statistics lag behind a burst, and the planner would sort all of it each time.
            db.sql("set local enable_sort = off").update();
            return db.sql("select * " + DUE + " order by read_at desc limit ?", limit).query(Document.class).list();
        });
    }

    /** Counts an attempt, and gives the document as it is now. Empty if it is locked, or no longer due. */
    Optional<Document> take(Document document) {
        return db.sql("update documents set read_attempts = read_attempts + 1, read_at = now() + make_interval(secs => ?) "
                + "where id = (select id " + DUE + " and id = ? for no key update skip locked) returning *",
                RETRY_DELAY.toSeconds(), document.id()).query(Document.class).optional();
    }

    /** For a failure that is not the file's fault. */
    void giveBack(Document document) {
        db.sql("update documents set read_attempts = read_attempts - 1 where id = ? and revision = ?", document.id(),
                document.revision())
                .update();
    }

    /** Stores nothing if the document has another content by now. */
    void finish(Document document, Reading reading) {
        db.transaction(() -> {
            if (db.sql("update documents set read_at = null, text_note = ?, thumbnail = ? where id = ? and revision = ?",
                    reading.note(), reading.thumbnail().isPresent(), document.id(), document.revision()).update() == 1) {
                items.setText(document.id(), reading.text());
            }
        });
    }

    /**
     * Stores whole texts, and returns their documents. It leaves out those that have another content by now. It also leaves out
     * locked ones, so it cannot deadlock with the catalog.
     */
    List<Document> finishAll(Map<Document, String> texts) {
        List<Document> read = List.copyOf(texts.keySet());
        return db.inTransaction(() -> {
            db.sql("set local enable_seqscan = off").update();
            Set<Long> ids = db.sql("""
                    update documents set read_at = null, text_note = '', thumbnail = false where id = any (array(
                        select free.id from unnest(?::bigint[], ?::int[]) as wanted (id, revision), lateral (
                            select d.id from documents d join items i on i.id = d.id
                            where d.id = wanted.id and d.revision = wanted.revision for no key update skip locked) as free))
                    returning id""", Db.array(read, Document::id), Db.array(read, Document::revision)).query(Long.class).set();
            List<Document> finished = read.stream().filter(document -> ids.contains(document.id())).toList();
            items.setTexts(finished.stream().mapToLong(Document::id).toArray(), finished.stream().map(texts::get).toList());
            return finished;
        });
    }

    void addAgain(Document document) {
        db.sql("update documents set read_at = now(), read_attempts = 0, thumbnail = false where id = ? and revision = ?",
                document.id(), document.revision()).update();
    }
}
