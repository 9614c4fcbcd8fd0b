package io.lazuli.systemtest.databases;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.testing.Await;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Restores the numbers to past seconds with the command line. A row commits after the time that its server has stamped on it,
 * and before its client has the answer. Where that does not decide, its commit record does, if the WAL is still there.
 * All clocks are those of this machine.
 */
final class PastStates {

    private static final String RESTORED = "past";

    /** Some rows, each with whether its commit record is later than a time. */
    private static final String COMMIT_RECORDS = """
            select number || ' ' || coalesce((
                select (split_part(description, ';', 1)::timestamptz > '%s')::text
                from pg_get_wal_records_info(lsn, least(lsn + 1e6, pg_current_wal_flush_lsn()))
                where record_type = 'COMMIT' and xid = numbers.xmin), 'unknown')
            from numbers where number = any('{%s}')
                and right(pg_walfile_name(lsn), 16) in (select right(name, 16) from pg_ls_waldir())""";

    private final TrialDatabase database;

    /** Returns when the database can be restored to all times from now on. */
    PastStates(TrialDatabase database) {
        this.database = database;
        database.execute("node-1", "alter table numbers add if not exists stamped timestamptz default clock_timestamp(), "
                + "add if not exists lsn pg_lsn default pg_current_wal_insert_lsn()");
        database.asSuperuser(database.primary(), "create extension if not exists pg_walinspect");
        database.awaitStatus("its first base backup has ended", status -> status.at("/archive/ranges/0").isObject());
    }

    /** Returns a whole second before and after which rows have been committed during this call. */
    static Instant secondAmid(NumberedRows rows, List<String> edges) {
        rows.awaitCommits(edges, Duration.ZERO);
        Instant second = nextSecond(Instant.now());
        Await.until("that second has begun", () -> Instant.now().isAfter(second));
        rows.awaitCommits(edges, Duration.ZERO);
        return second;
    }

    static Instant nextSecond(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
    }

    void assertRestored(String when, Instant second) {
        long startNanos = System.nanoTime();
        database.command("restore", "--to", second.toString(), "--as", RESTORED);
        long millis = Duration.ofNanos(System.nanoTime() - startNanos).toMillis();
        Set<Long> restored = numbers(database.commandOn(RESTORED, "query", "select number from numbers", "--csv").text()
                .lines().skip(1).toList());
        Set<Long> required = new TreeSet<>(database.acknowledgedBefore(second));
        // What a deposed primary has committed alone is not among these.
        Set<Long> allowed = numbers(database.execute(database.primary(),
                "select number from numbers where stamped <= '" + second + "'"));
        String open = without(allowed, required).stream().map(String::valueOf).collect(Collectors.joining(","));
        List<String> recorded = database.asSuperuser(database.primary(), COMMIT_RECORDS.formatted(second, open));
        required.addAll(marked(recorded, "false"));
        allowed.removeAll(marked(recorded, "true"));
        String state = "the state " + when + " (" + second + ")";
        assertEquals(Set.of(), without(required, restored), state + " lacks acknowledged rows");
        assertEquals(Set.of(), without(restored, allowed), state + " has rows that are later, or that were never kept");
        System.out.println(state + " is restored in " + millis + " ms: " + restored.size() + " rows"
                + "; by commit records " + recorded + "; undecided " + without(allowed, required));
        database.commandOn(RESTORED, "delete", "--purge", "--yes");
    }

    private static Set<Long> marked(List<String> rows, String mark) {
        return numbers(rows.stream().filter(row -> row.endsWith(mark)).map(row -> row.substring(0, row.indexOf(' '))).toList());
    }

    private static Set<Long> numbers(List<String> texts) {
        return texts.stream().map(Long::valueOf).collect(Collectors.toCollection(TreeSet::new));
    }

    private static Set<Long> without(Set<Long> all, Set<Long> others) {
        Set<Long> rest = new TreeSet<>(all);
        rest.removeAll(others);
        return rest;
    }
}
