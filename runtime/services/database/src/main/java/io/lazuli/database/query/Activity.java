package io.lazuli.database.query;

import io.lazuli.api.database.SessionApi;
import io.lazuli.database.model.Definition;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The sessions of users on one server. They are read from the database {@code postgres}, where users can lock nothing. */
record Activity(List<List<String>> rows, Locks locks) {

    /** For a row of {@code pg_stat_activity}. The second login fills a database from a dump. */
    static final String IS_OF_USER =
            "backend_type = 'client backend' and usename not in ('" + Definition.ADMIN + "', 'lazuli_restore')";
    static final String STARTED_AT_MILLIS = "(extract(epoch from backend_start) * 1000)::bigint";

    private static final String SESSIONS = """
            select pid, pg_is_in_recovery(), usename, coalesce(datname, ''), application_name, coalesce(state, ''), %s, %s, %s,
                   %s, concat_ws(': ', wait_event_type, wait_event),
                   case when wait_event_type = 'Lock' then array_to_string(pg_blocking_pids(pid), ' ') else '' end, query
            from pg_stat_activity where %s order by pid""".formatted(
            STARTED_AT_MILLIS, millisSince("backend_start"), millisSince("xact_start"), millisSince("query_start"), IS_OF_USER);
    private static final int BLOCKERS_COLUMN = 11;

    /** An operator may read all data, but must not learn a password with which it could write. */
    private static final Pattern UP_TO_PASSWORD =
            Pattern.compile("(?is)\\b(alter|create)\\s+(role|user|group)\\b.*?\\bpassword\\b");

    /** @param database the one whose relations can get names */
    static Activity read(Session admin, String database) throws IOException {
        return new Activity(admin.rows(SESSIONS), Locks.read(admin, database));
    }

    /** @param names from {@link Locks#readNames} */
    List<SessionApi.Session> sessions(String node, Map<String, String> names) {
        List<Integer> blockers = rows.stream().flatMap(Activity::blockers).toList();
        return rows.stream().map(row -> {
            int pid = Integer.parseInt(row.get(0));
            return new SessionApi.Session(node, row.get(1).equals("t"), pid, row.get(2), row.get(3), row.get(4), row.get(5),
                    millis(row.get(6)), millis(row.get(7)), millis(row.get(8)), millis(row.get(9)), row.get(10),
                    blockers(row).toList(), Collections.frequency(blockers, pid),
                    locks.of(pid, false, names).findFirst().orElse(null), locks.of(pid, true, names).toList(),
                    shown(row.getLast()));
        }).toList();
    }

    /** The server names the holders of a lock before those that only wait ahead. */
    private static Stream<Integer> blockers(List<String> row) {
        return Stream.of(row.get(BLOCKERS_COLUMN).split(" ")).filter(pid -> !pid.isEmpty()).distinct()
                .limit(SessionApi.MAX_BLOCKERS).map(Integer::valueOf);
    }

    /** The server would fail to cut a statement that is in the encoding of another database. */
    private static String shown(String statement) {
        Matcher secret = UP_TO_PASSWORD.matcher(statement);
        int chars = Math.min(SessionApi.MAX_STATEMENT_CHARS, secret.find() ? secret.end() : statement.length());
        return chars == statement.length() ? statement
                : statement.substring(0, Character.isLowSurrogate(statement.charAt(chars)) ? chars - 1 : chars) + "...";
    }

    private static String millisSince(String column) {
        return "(extract(epoch from clock_timestamp() - " + column + ") * 1000)::bigint";
    }

    private static Long millis(String cell) {
        return cell == null ? null : Long.valueOf(cell);
    }
}
