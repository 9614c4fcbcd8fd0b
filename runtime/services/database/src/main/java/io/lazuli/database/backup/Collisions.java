package io.lazuli.database.backup;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the rows for which a copy with another locale lacks a unique index of its original. */
final class Collisions {

    private static final Logger LOG = LoggerFactory.getLogger(Collisions.class);
    private static final int MAX_INDEXES = 10;
    private static final int MAX_KEYS_OF_AN_INDEX = 10;
    private static final int MAX_ROWS_OF_A_KEY = 4;
    private static final int MAX_ROW_CHARS = 80;
    private static final int FETCHED_INDEXES = 100;
    /** The name of each unique index, its table, its keys, the columns that it reads, and the condition of its rows. */
    private static final String INDEXES = """
            select indexrelid::regclass::text, indrelid::regclass::text, string_agg(key, ', ' order by place),
                (select string_agg(quote_ident(attname), ', ' order by attnum) from pg_attribute
                 where attrelid = indrelid and attnum > 0 and (attnum = any (indkey[:indnkeyatts - 1]) or attnum in (
                    select refobjsubid from pg_depend where classid = 'pg_class'::regclass and objid = indexrelid
                    and refclassid = classid and refobjid = indrelid))),
                concat_ws(' and ', 'true', '(' || pg_get_expr(indpred, indrelid) || ')',
                    case when not indnullsnotdistinct then 'num_nulls(' || string_agg(key, ', ') || ') = 0' end)
            from pg_index join pg_class c on c.oid = indrelid and relkind = 'r' and relpersistence <> 't' and c.oid >= 16384,
                generate_series(1, indnkeyatts) place, concat('(', pg_get_indexdef(indexrelid, place, false), ')') key
            where indisunique and indisvalid group by indexrelid order by 1""";

    private Collisions() {}

    /**
     * One sentence for each index.
     *
     * @param original of the superuser, who only reads the catalog
     * @param copy without the superuser's rights, because keys run code of users. Its policies are switched off
     */
    static List<String> find(Connection original, Connection copy) throws SQLException {
        List<String> sentences = new ArrayList<>();
        original.setAutoCommit(false);
        try (Statement statement = original.createStatement()) {
            statement.setFetchSize(FETCHED_INDEXES);
            try (ResultSet index = statement.executeQuery(INDEXES)) {
                while (index.next() && sentences.size() <= MAX_INDEXES) {
                    List<String> keys = lacks(copy, index.getString(1)) ? keys(copy, index) : List.of();
                    if (!keys.isEmpty()) {
                        sentences.add(sentences.size() == MAX_INDEXES ? "There are more such indexes." : "In %s on %s (%s): %s."
                                .formatted(index.getString(1), index.getString(2), index.getString(4), String.join("; ", keys)));
                    }
                }
            }
        }
        return sentences;
    }

    private static boolean lacks(Connection copy, String index) throws SQLException {
        try (PreparedStatement query = copy.prepareStatement("select where to_regclass(?) is null")) {
            query.setString(1, index);
            try (ResultSet row = query.executeQuery()) {
                return row.next();
            }
        }
    }

    private static List<String> keys(Connection copy, ResultSet index) throws SQLException {
        String query = """
                select array_to_string((array_agg(quote_literal(left(concat_ws(', ', %s), %d))))[:%d], ' = ')
                from only %s where %s group by %s having count(*) > 1 order by 1""".formatted(index.getString(4), MAX_ROW_CHARS,
                MAX_ROWS_OF_A_KEY, index.getString(2), index.getString(5), index.getString(3));
        try {
            Sql.execute(copy, "alter table " + index.getString(2) + " disable row level security");
            List<String> keys = Sql.texts(copy, query, MAX_KEYS_OF_AN_INDEX + 1);
            if (keys.size() > MAX_KEYS_OF_AN_INDEX) {
                keys.set(MAX_KEYS_OF_AN_INDEX, "and more");
            }
            return keys;
        } catch (SQLException e) {
            LOG.info("the index {} is missing for another reason than its keys: {}", index.getString(1), e.getSQLState());
            return List.of();
        }
    }
}
