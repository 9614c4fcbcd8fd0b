package io.lazuli.samples.teamsite.sheets;

import io.lazuli.samples.teamsite.base.Db;
import io.lazuli.samples.teamsite.base.Refusal;
import io.lazuli.samples.teamsite.base.Typed;
import io.lazuli.samples.teamsite.lists.TeamList;
import io.lazuli.samples.teamsite.sites.Membership;
import java.time.Duration;
import org.springframework.stereotype.Service;

/** Keeps a file between its upload and its import, and then the report. Only the person who has sent it can use it. */
@Service
public final class Uploads {
    public static final Duration KEPT = Duration.ofDays(1);

    private static final int MAX_PER_PERSON = 10;
    private static final int MAX_NAME_LENGTH = 200;

    /**
     * @param listId 0 for a list that is still to be made
     * @param report empty until the file is imported
     */
    record Upload(long id, long listId, String fileName, String report, int leftOut) {
        boolean isDone() {
            return !report.isEmpty();
        }
    }

    private static final String OWN = " from uploads where id = ? and site_id = ? and person_id = ?";
    private static final String SELECT = "select id, coalesce(list_id, 0) as list_id, file_name, report, left_out" + OWN;

    private final Db db;

    public Uploads(Db db) {
        this.db = db;
    }

    /** The person's oldest uploads make room. */
    long add(Membership member, long listId, String fileName, byte[] content) {
        db.sql("delete from uploads where id in (select id from uploads where person_id = ? order by id desc offset ?)",
                member.person().id(), MAX_PER_PERSON - 1).update();
        return db.sql("""
                insert into uploads (site_id, person_id, list_id, file_name, content) values (?, ?, nullif(?, 0), ?, ?)
                returning id""", member.site().id(), member.person().id(), listId,
                Typed.shortened(Typed.oneLine(fileName), MAX_NAME_LENGTH), content).query(Long.class).single();
    }

    Upload require(Membership member, long id) {
        return find(SELECT, member, id);
    }

    /** Imports of one site take turns, so that each sees the rows of the one before. */
    Upload lock(Membership member, long id) {
        db.takeTurn("imports", member.site().id());
        return find(SELECT + " for update", member, id);
    }

    private Upload find(String sql, Membership member, long id) {
        return db.sql(sql, id, member.site().id(), member.person().id()).query(Upload.class).optional()
                .orElseThrow(() -> Refusal.of(404, "This upload is not kept any more. Please upload the file again."));
    }

    /** The file, and after its import a CSV file of the rows that were left out. */
    byte[] content(Upload upload) {
        return db.sql("select content from uploads where id = ? and report = ?", upload.id(), upload.report())
                .query((row, number) -> row.getBytes(1)).optional().orElseThrow(Refusal::notFound);
    }

    void finish(Upload upload, TeamList list, String report, int leftOut, byte[] leftOutRows) {
        db.sql("update uploads set list_id = ?, report = ?, left_out = ?, content = ?, created_at = now() where id = ?",
                list.id(), report, leftOut, leftOutRows, upload.id()).update();
    }

    void remove(Membership member, long id) {
        db.sql("delete" + OWN, id, member.site().id(), member.person().id()).update();
    }
}
