package io.lazuli.samples.teamsite.customers;

import io.lazuli.samples.teamsite.base.Db;
import io.lazuli.samples.teamsite.base.Json;
import io.lazuli.samples.teamsite.items.Comments;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.springframework.stereotype.Service;

/** The notes and calls of a customer's row, together with those of the contacts, deals and tasks that refer to it. */
@Service
public final class Timeline {
    /** The newest count. */
    private static final int MAX_ROWS = 5_000;

    private final Db db;
    private final Comments comments;

    public Timeline(Db db, Comments comments) {
        this.db = db;
        this.comments = comments;
    }

    public List<Comments.Comment> of(long rowId) {
        String[] references = db.sql("""
                select c.id from list_rows r join list_columns c on c.target_list_id = r.list_id join lists l on l.id = c.list_id
                where r.id = ? and l.purpose <> '' and not c.removed""", rowId).query(Long.class).list().stream()
                .map(columnId -> Json.write(Map.of(columnId, Long.toString(rowId)))).toArray(String[]::new);
        List<Long> referring = db.sql("""
                with found as materialized (select id, deleted from list_rows where cells @> any (?::jsonb[]))
                select id from found where not deleted order by id desc limit ?""",
                references, MAX_ROWS).query(Long.class).list();
        return comments.ofAll(Stream.concat(Stream.of(rowId), referring.stream()).mapToLong(Long::longValue).toArray());
    }
}
