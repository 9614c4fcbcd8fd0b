package io.lazuli.cli.importing;

import java.io.IOException;
import java.sql.SQLException;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Lets functions run whose bodies name things without their schemas, although pg_dump empties {@code search_path}. The path stays
 * empty where that works, because with another one a statement could find an extension's operator in place of PostgreSQL's.
 */
final class SearchPath {

    /** It returns a number of rows. */
    interface Work {
        long run() throws SQLException, IOException;
    }

    /** These statements can run or inline a function. */
    private static final Pattern EVALUATING = Pattern.compile("(CREATE|ALTER) (UNIQUE |UNLOGGED )?(INDEX|TABLE) |REFRESH ");
    /** A function, a type or dictionary, or a table is missing. */
    private static final Set<String> NOT_FOUND = Set.of("42883", "42704", "42P01");
    /** The dump may have set the database's path after this session began. */
    private static final String WIDEN = """
            select set_config(name, coalesce((select substr(entry, length(name) + 2)
                from pg_db_role_setting join pg_database on oid = setdatabase, unnest(setconfig) entry
                where datname = current_database() and setrole = 0 and starts_with(entry, name || '=')), reset_val), false)
            from pg_settings where name = 'search_path' and setting in ('', '""')""";

    private final Target target;

    SearchPath(Target target) {
        this.target = target;
    }

    /** Gives an empty path the value that new sessions get. Returns whether it was empty. */
    boolean widen() throws SQLException {
        return !target.ask(WIDEN).isEmpty();
    }

    long widened(Work work) throws SQLException, IOException {
        boolean wasEmpty = widen();
        long rows = work.run();
        if (wasEmpty) {
            target.execute("set search_path = ''");
        }
        return rows;
    }

    /** Repeats the statement with a wider path if it misses something. */
    void execute(DumpStatement statement, String sql) throws SQLException, IOException {
        if (!EVALUATING.matcher(statement.shape()).lookingAt()) {
            target.execute(sql);
            return;
        }
        try {
            target.attempt(sql);
        } catch (SQLException e) {
            if (!Target.failsWith(e, NOT_FOUND)) {
                throw e;
            }
            widened(() -> target.execute(sql));
        }
    }
}
