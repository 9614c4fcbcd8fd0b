package io.lazuli.database.engine;

import io.lazuli.database.model.ServerFacts;
import java.io.IOException;
import java.util.List;

/** Reads the {@link ServerFacts}, in the users' database. */
final class FactsQuery {

    private static final String FIGURES = """
            select split_part(current_setting('server_version'), ' ', 1),
                   (select extract(epoch from now() - min(xact_start))::bigint from pg_stat_activity
                    where backend_type = 'client backend' and usename <> session_user),
                   (select max(greatest(age(datfrozenxid), mxid_age(datminmxid))) from pg_database)""";
    /** With {@code remote_write} the standby has not flushed the commit. */
    private static final String WEAK_COMMITS = """
            select case when setrole = 0 then format('ALTER DATABASE %I', datname)
                        else format('ALTER ROLE %s', setrole::regrole) || coalesce(' IN DATABASE ' || quote_ident(datname), '')
                   end || ' SET ' || replace(setting, '=', ' = ')
            from pg_db_role_setting left join pg_database on oid = setdatabase, unnest(setconfig) setting
            where (setdatabase = 0 or datname = current_database()) and setting ~* '^synchronous_commit='
                  and setting !~* '=(on|true|yes|1|remote_apply)$' order by 1 limit 10""";
    /** No installation has so many. */
    private static final int MAX_EXTENSIONS = 200;

    private FactsQuery() {}

    static ServerFacts read(AdminSession session, boolean sandboxed, int maxConnections, LocaleVersions locale)
            throws IOException, InterruptedException {
        List<String> extensions = session.texts(
                "select extname from pg_extension where extname <> 'plpgsql' order by 1 limit " + MAX_EXTENSIONS);
        List<String> staleIndexes = locale.staleIndexes(session);
        List<String> weakCommits = session.texts(WEAK_COMMITS);
        List<String> grantedLogins = ExtraLogins.grantedIds(session);
        List<String> waysAround = grantedLogins.isEmpty() ? List.of() : ExtraLogins.waysAroundPolicies(session);
        return session.one(FIGURES, row -> new ServerFacts(row.getString(1), sandboxed, maxConnections, row.getLong(2),
                row.getLong(3), extensions, locale.present(), staleIndexes, weakCommits, grantedLogins, waysAround));
    }
}
