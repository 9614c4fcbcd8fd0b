package io.lazuli.bench;

import io.lazuli.api.database.ArchiveApi;
import io.lazuli.api.database.DatabaseApi;
import io.lazuli.kernel.files.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Measures how long the restore of a database takes, and what its archive costs the writers. */
record ArchiveLoad(Path directory, Servers servers, SpeedTable table) {

    private static final String NAME = DatabaseLoad.NAME;
    /** With its share of the index, a row takes about 150 bytes. Digests in hex compress to about half. */
    private static final String FILL = "insert into things select n, md5(n::text), md5(n || 'a') || md5(n || 'b') "
            + "from generate_series(%d, %d) n";
    private static final int ROWS_PER_MB = 6_400;
    private static final int MB_PER_STATEMENT = 50;
    private static final int ARCHIVE_TRIES = 6_000;
    private static final long ARCHIVE_POLL_MILLIS = 100;
    private static final double SECOND_NANOS = 1e9;

    private record Times(double serves, double whole, double plainCopy) {}

    /**
     * The archive of a database that was filled has much WAL to replay. That of its copy begins with a base backup of all data.
     * Both are compared with a copy of the primary's tables to the same disk.
     */
    void measureRestores(LaunchedCloud cloud, int megabytes, int rounds) throws IOException, InterruptedException {
        cloud.up();
        cloud.lazuli("database", "create", NAME);
        fill(cloud, megabytes);
        measureRestoresOf(cloud, NAME, "just written", rounds);
        cloud.lazuli("database", "copy", NAME, "--as", "settled");
        cloud.lazuli("database", "delete", NAME, "--purge", "--yes");
        measureRestoresOf(cloud, "settled", "from a base backup", rounds);
        cloud.remove();
    }

    static void fill(LaunchedCloud cloud, int megabytes) throws IOException, InterruptedException {
        cloud.lazuli("database", "query", NAME, "create table things (id bigint primary key, a text, b text)");
        for (int done = 0; done < megabytes; done += MB_PER_STATEMENT) {
            cloud.lazuli("database", "query", NAME, FILL.formatted(
                    (long) done * ROWS_PER_MB + 1, (long) Math.min(megabytes, done + MB_PER_STATEMENT) * ROWS_PER_MB));
        }
    }

    /** A statement that divides by zero unless the last row of each megabyte is right. */
    static String check(int megabytes) {
        return """
                select 1 / (count(*) = %1$d)::int from things
                where id = any (array(select generate_series(1, %1$d) * %2$d)) and a = md5(id::text)"""
                .formatted(megabytes, ROWS_PER_MB);
    }

    private void measureRestoresOf(LaunchedCloud cloud, String name, String kind, int rounds)
            throws IOException, InterruptedException {
        awaitArchive(cloud, name, Instant.EPOCH);
        Instant time = Instant.now();
        ArchiveApi.Archive archive = awaitArchive(cloud, name, time);
        Path tables = tablesOf(cloud, DatabaseLoad.awaitAllCopies(cloud, name));
        List<Times> all = new ArrayList<>();
        while (all.size() < rounds) {
            double plainCopy = copySeconds(tables);
            long startNanos = System.nanoTime();
            cloud.lazuli("database", "restore", name, "--to", time.toString(), "--as", "restored");
            double serves = secondsSince(startNanos);
            DatabaseLoad.awaitAllCopies(cloud, "restored");
            all.add(new Times(serves, secondsSince(startNanos), plainCopy));
            System.err.println(kind + ": " + all.getLast());
            cloud.lazuli("database", "delete", "restored", "--purge", "--yes");
        }
        String title = "restore of " + megabytesIn(tables) + " MB, " + kind + ", ";
        table.seconds(title + "until it serves", cloud.nodes(), DatabaseLoad.median(all.stream().map(Times::serves)),
                SpeedTable.ratio(DatabaseLoad.median(all.stream().map(times -> times.serves() / times.plainCopy())), 1,
                        "`cp` and `sync`"));
        table.seconds(title + "until it has all copies", cloud.nodes(), DatabaseLoad.median(all.stream().map(Times::whole)));
        table.text("its archive", cloud.nodes(), archive.sizeBytes() / 1_000_000 + " MB");
    }

    static ArchiveApi.Archive awaitArchive(LaunchedCloud cloud, String name, Instant time)
            throws IOException, InterruptedException {
        for (int tries = 0; tries < ARCHIVE_TRIES; tries++) {
            for (ArchiveApi.Archive archive : cloud.adminClient().call(ArchiveApi.LIST, new ArchiveApi.Search(name)).archives()) {
                if (!archive.ranges().isEmpty() && archive.ranges().getLast().toMillis() > time.toEpochMilli()) {
                    return archive;
                }
            }
            Thread.sleep(ARCHIVE_POLL_MILLIS);
        }
        throw new IOException("the archive of " + name + " has not reached " + time);
    }

    static Path directoryOf(LaunchedCloud cloud, DatabaseApi.Database database, String node) {
        return cloud.directoryOf(node).resolve("databases").resolve(database.id());
    }

    private static Path tablesOf(LaunchedCloud cloud, DatabaseApi.Database database) throws IOException {
        Path copy = directoryOf(cloud, database, database.primary());
        try (Stream<Path> found = Files.find(copy, 2, (path, attributes) -> path.endsWith("base"))) {
            return found.findAny().orElseThrow(() -> new IOException("there are no tables in " + copy));
        }
    }

    private long megabytesIn(Path tables) throws IOException, InterruptedException {
        return Long.parseLong(servers.run("du", List.of("du", "-s", "--block-size=MB", tables.toString())).split("MB", 2)[0]);
    }

    private double copySeconds(Path tables) throws IOException, InterruptedException {
        Path target = directory.resolve("plain-copy");
        servers.run("sync", List.of("sync", "-f", directory.toString()));
        long startNanos = System.nanoTime();
        servers.run("cp", List.of("cp", "-r", "--reflink=never", tables.toString(), target.toString()));
        servers.run("sync", List.of("sync", "-f", target.toString()));
        double seconds = secondsSince(startNanos);
        DurableFiles.deleteTree(target);
        return seconds;
    }

    private static double secondsSince(long startNanos) {
        return (System.nanoTime() - startNanos) / SECOND_NANOS;
    }

    /**
     * An archive works in bursts, and also after the load has ended. So the clouds run one after the other, and each figure is
     * the mean of one long run.
     */
    void measureCost(LaunchedCloud with, LaunchedCloud without, Rounds rounds) throws IOException, InterruptedException {
        without.addNodeOption("-Dlazuli.database.archive.retention=0");
        Duration time = rounds.time().multipliedBy(rounds.count());
        ClosedLoop.Result off = new DatabaseLoad(without, directory, servers, table).writes(rounds.warmUp(), time);
        ClosedLoop.Result on = new DatabaseLoad(with, directory, servers, table).writes(rounds.warmUp(), time);
        table.rate("pgbench tpcb-like, without an archive", without.nodes(), off);
        table.rate("pgbench tpcb-like, with an archive", with.nodes(), on, SpeedTable.ratio(on, off, "without"));
    }
}
