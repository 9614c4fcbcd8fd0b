package io.lazuli.database.query;

import io.lazuli.api.ApiJson;
import io.lazuli.api.database.QueryApi.Ranking;
import io.lazuli.api.database.QueryApi.Statement;
import io.lazuli.api.database.QueryApi.Statements;
import io.lazuli.database.model.Definition;
import io.lazuli.database.model.ServerAddress;
import io.lazuli.database.routes.DatabaseOperations.Named;
import java.io.IOException;
import java.util.List;

/** Reads {@code pg_stat_statements} of the primary. The extension is in the database {@code postgres}, so no dump has it. */
record SlowStatements(Servers servers, QueryLimiter limiter) implements QueryRoutes.Ranker {

    private static final String IS_INSTALLED = """
            select from pg_available_extensions
            where name = 'pg_stat_statements' and name = current_setting('shared_preload_libraries')""";
    private static final String SLOWEST = """
            select left(coalesce(query, ''), 8000), calls, total_exec_time, mean_exec_time, max_exec_time, rows
            from public.pg_stat_statements join pg_database on pg_database.oid = dbid join pg_roles on pg_roles.oid = userid
            where datname = $1 and rolname in ($2, $3, $4) order by %s_exec_time desc limit %s""";

    @Override
    public Statements slowest(Named database, Ranking by, int limit) {
        Servers.Found found = servers.find(database);
        ServerAddress primary = found.primary().address();
        limiter.take(found.definition().project());
        try (Session admin = new Session()) {
            servers.logInAdmin(admin, found, primary);
            if (admin.rows(IS_INSTALLED).isEmpty()) {
                return new Statements(List.of(), primary.node(), "The server on " + primary.node() + " runs without"
                        + " pg_stat_statements. Install PostgreSQL's contrib package; it applies from the server's next start.");
            }
            // Two first requests would collide. The lock ends with the session.
            admin.rows("select pg_advisory_lock(0)");
            admin.rows("create extension if not exists pg_stat_statements schema public");
            String name = database.name();
            List<Statement> statements = admin.rows(SLOWEST.formatted(ApiJson.word(by), limit),
                            name, Definition.owner(name), Definition.login(name, 0), Definition.login(name, 1)).stream()
                    .map(row -> new Statement(row.get(0), Long.parseLong(row.get(1)), Double.parseDouble(row.get(2)),
                            Double.parseDouble(row.get(3)), Double.parseDouble(row.get(4)), Long.parseLong(row.get(5)))).toList();
            admin.logOut();
            return new Statements(statements, primary.node(), "");
        } catch (IOException e) {
            throw Runner.unavailable(primary, e);
        } finally {
            limiter.release(found.definition().project());
        }
    }
}
