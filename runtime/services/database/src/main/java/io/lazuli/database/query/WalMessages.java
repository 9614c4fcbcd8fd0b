package io.lazuli.database.query;

import java.io.IOException;

/**
 * {@code pg_logical_emit_message} writes WAL even in a read-only transaction, and everybody may call it. The first query on a
 * primary takes that right from all but the owner. So old and restored databases get it too, and no failover waits for it.
 */
final class WalMessages {

    /** The owner sets a reader's search path, so each name has its schema. */
    private static final String FUNCTIONS = """
             from pg_catalog.pg_proc where proname operator(pg_catalog.=) 'pg_logical_emit_message'
             and pronamespace operator(pg_catalog.=) 'pg_catalog'::pg_catalog.regnamespace::pg_catalog.oid
            """;

    private WalMessages() {}

    static boolean areOpenTo(Session reader) throws IOException {
        return !reader.rows("select" + FUNCTIONS + "and pg_catalog.has_function_privilege(oid, 'execute')").isEmpty();
    }

    /** It can be repeated. The rows of {@code pg_init_privs} keep the change out of dumps, which the owner could not restore. */
    static void keepForOwner(Session admin) throws IOException {
        admin.rows("begin");
        // Two first queries would collide.
        admin.rows("lock table pg_init_privs in share row exclusive mode");
        String overloads = admin.rows("select string_agg(oid::regprocedure::text, ', ')" + FUNCTIONS).getFirst().getFirst();
        admin.rows("revoke execute on function " + overloads + " from public");
        admin.rows("grant execute on function " + overloads + " to pg_database_owner");
        admin.rows("delete from pg_init_privs where (objoid, classoid) in (select oid, tableoid" + FUNCTIONS + ")");
        admin.rows("insert into pg_init_privs select oid, tableoid, 0, 'i', proacl" + FUNCTIONS);
        admin.rows("commit");
    }
}
