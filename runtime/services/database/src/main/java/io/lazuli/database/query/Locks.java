package io.lazuli.database.query;

import io.lazuli.api.database.SessionApi;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The notable locks on one server.
 *
 * @param admitsLogins false if a login to the users' database would wait for a lock. No time-out of the server ends that wait,
 *     so each attempt would keep a reserved connection
 */
record Locks(Map<Integer, List<Row>> byPid, boolean admitsLogins) {

    /** Relations with lower numbers are PostgreSQL's own, and have the same name in each database. */
    private static final int FIRST_USER_OID = 16_384;

    /** A session that waits for a row waits for a transaction, and meanwhile holds the lock of the tuple. */
    private static final String NOTABLE = """
            with locks as (
                select pid, granted, locktype, mode,
                       bool_or(not granted) over (partition by locktype, database, relation, page, tuple, virtualxid,
                                                  transactionid::text, classid, objid, objsubid) as contested,
                       case when locktype = 'transactionid' and not granted
                            then max(relation) filter (where locktype = 'tuple') over (partition by pid)
                            else relation end as relation,
                       case locktype when 'advisory' then 'advisory key ' || case objsubid
                                when 1 then (classid::bigint << 32 | objid::bigint)::text
                                else classid::int || ', ' || objid::int end
                            when 'object' then 'object ' || objid || ' of ' || classid::regclass
                            else coalesce('transaction ' || coalesce(transactionid::text, virtualxid), locktype) end as target
                from pg_locks where mode <> 'SIReadLock' and pid is not null),
            notable as (
                select *, row_number() over (partition by pid, granted order by contested desc, relation, target, mode) as place
                from locks where contested and (locktype <> 'tuple' or not granted) or locktype = 'advisory'
                    or locktype = 'relation' and mode not in ('AccessShareLock', 'RowShareLock', 'RowExclusiveLock'))
            select pid, granted, locktype, mode,
                   case when relation >= %1$s and datname = $1 then relation::text else '' end,
                   case when relation < %1$s then relation::regclass::text else coalesce('relation ' || relation, target) end,
                   relation is not null and locktype in ('tuple', 'transactionid')
            from notable left join pg_stat_activity using (pid) where place <= %2$s order by place
            """.formatted(FIRST_USER_OID, SessionApi.MAX_HELD_LOCKS);

    private static final String IN_THE_WAY_OF_LOGINS = """
            select from pg_locks, pg_database where datname = $1 and mode = 'AccessExclusiveLock'
            and (database = pg_database.oid and relation < %s or classid = pg_database.tableoid and objid = pg_database.oid)
            limit 1""".formatted(FIRST_USER_OID);

    /** It locks none of the relations that it names. */
    private static final String NAMES = """
            select pg_class.oid, format('%I.%I', nspname, relname)
            from pg_class join pg_namespace on pg_namespace.oid = relnamespace where pg_class.oid = any ($1::oid[])""";

    /**
     * @param relation the number of a relation of the users' database; else empty
     * @param target what is shown without the name of that relation
     */
    record Row(int pid, boolean granted, String type, String mode, String relation, String target, boolean ofRow) {}

    /** @param admin in the database {@code postgres} */
    static Locks read(Session admin, String database) throws IOException {
        return new Locks(admin.rows(NOTABLE, database).stream()
                .map(row -> new Row(Integer.parseInt(row.get(0)), row.get(1).equals("t"), row.get(2), row.get(3), row.get(4),
                        row.get(5), row.get(6).equals("t")))
                .collect(Collectors.groupingBy(Row::pid)), admin.rows(IN_THE_WAY_OF_LOGINS, database).isEmpty());
    }

    boolean canBeNamed() {
        return admitsLogins && relations().findAny().isPresent();
    }

    /**
     * Returns the names of the relations by their numbers. It lacks those whose creation is not committed.
     *
     * @param admin in the users' database
     */
    Map<String, String> readNames(Session admin) throws IOException {
        return admin.rows(NAMES, relations().collect(Collectors.joining(",", "{", "}"))).stream()
                .collect(Collectors.toMap(List::getFirst, List::getLast));
    }

    /** Those that a process holds, or that it waits for. */
    Stream<SessionApi.Lock> of(int pid, boolean granted, Map<String, String> names) {
        return byPid.getOrDefault(pid, List.of()).stream().filter(row -> row.granted() == granted)
                .map(row -> new SessionApi.Lock(row.type(), row.mode(),
                        (row.ofRow() ? "a row of " : "") + names.getOrDefault(row.relation(), row.target())));
    }

    private Stream<String> relations() {
        return byPid.values().stream().flatMap(List::stream).map(Row::relation).filter(number -> !number.isEmpty()).distinct();
    }
}
