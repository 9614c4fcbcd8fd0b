package io.lazuli.database.engine;

import java.io.IOException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The versions of the libraries from which a server takes letters and order. PostgreSQL records only that of ICU, so the primary
 * writes all into the comment of the database {@code postgres}. With a change it also writes the next object id. A rebuilt index
 * gets a file with a higher number, and so leaves the list of stale ones by itself.
 *
 * @param present empty for the locale C, which needs no library
 * @param recorded empty before the first record
 * @param staleBelow an index whose file has a lower number is older than the recorded versions
 */
record LocaleVersions(String present, boolean sortsByLanguage, String recorded, long staleBelow) {

    private static final Logger LOG = LoggerFactory.getLogger(LocaleVersions.class);
    private static final String LABEL = "Indexes are built with ";
    private static final Pattern COMMENT = Pattern.compile(LABEL + "(.*) from file (\\d{1,10}) on");
    private static final int MAX_LISTED_INDEXES = 20;
    /** Any expression may change the case of letters. The collation 100 is that of the database. */
    private static final String DEPENDENT_INDEXES = """
            select indexrelid::regclass::text from pg_index join pg_class c on c.oid = indexrelid
            where c.oid >= 16384 and relkind = 'i' and relpersistence <> 't' and relfilenode::bigint < ?
                  and (indexprs is not null or indpred is not null or (? and 100 = any (indcollation))
                       or exists (select from pg_opclass o where o.oid = any (indclass) and opcname ~ 'citext|trgm'))
            order by 1 limit\s""" + MAX_LISTED_INDEXES;

    /** @param library as {@link Installations#localeLibrary} */
    static LocaleVersions read(AdminSession session, String library) throws IOException, InterruptedException {
        return session.one("""
                select datctype = 'C', datlocprovider = 'i', pg_database_collation_actual_version(oid),
                       (select coalesce(shobj_description(oid, 'pg_database'), '') from pg_database where datname = 'postgres')
                from pg_database where datname = current_database()""", row -> {
                    String present = row.getBoolean(1) ? "" : library + (row.getBoolean(2) ? ", ICU " + row.getString(3) : "");
                    Matcher comment = COMMENT.matcher(row.getString(4));
                    return new LocaleVersions(present, row.getBoolean(2), comment.matches() ? comment.group(1) : "",
                            comment.matches() ? Long.parseLong(comment.group(2)) : 0);
                });
    }

    private boolean hasChanged() {
        return !recorded.isEmpty() && !recorded.equals(present);
    }

    List<String> staleIndexes(AdminSession session) throws IOException, InterruptedException {
        long below = hasChanged() ? Long.MAX_VALUE : staleBelow;
        return below == 0 ? List.of() : session.texts(DEPENDENT_INDEXES, below, sortsByLanguage);
    }

    /** Of a primary. Object ids wrap around, so the limit goes with the last stale index. */
    void record(AdminSession session) throws IOException, InterruptedException {
        if (present.equals(recorded) && (staleBelow == 0 || !staleIndexes(session).isEmpty())) {
            return;
        }
        long nextId = !hasChanged() ? 0
                : session.one("select id::bigint from lo_create(0) id where lo_unlink(id) = 1", row -> row.getLong(1));
        if (hasChanged()) {
            LOG.warn("a database has moved from {} to {}; 'lazuli doctor' names the indexes to rebuild", recorded, present);
        }
        session.execute(
                "comment on database postgres is " + AdminSession.literal(LABEL + present + " from file " + nextId + " on"));
        // PostgreSQL would warn each new session, and refuse to copy a template. The comment remembers the change.
        for (String name : session.texts("select datname from pg_database where datallowconn"
                + " and datcollversion <> pg_database_collation_actual_version(oid)")) {
            session.execute("alter database " + AdminSession.identifier(name) + " refresh collation version");
        }
    }
}
