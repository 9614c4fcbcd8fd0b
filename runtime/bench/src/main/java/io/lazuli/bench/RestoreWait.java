package io.lazuli.bench;

import io.lazuli.api.database.DatabaseApi;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * Restores the database of {@link ArchiveLoad} on three nodes, from its WAL and from a base backup. A plain PostgreSQL replays
 * the same WAL. The originals are deleted before, so that their vacuums and base backups disturb no measurement.
 */
final class RestoreWait implements WaitTrial {

    private static final int NODES = 3;
    private static final int MAX_ROUNDS = 3;
    private static final int ERASE_TRIES = 300;
    private static final long ERASE_POLL_MILLIS = 100;
    private static final String WRITTEN = DatabaseLoad.NAME;
    private static final String SETTLED = "settled";
    private static final String RESTORED = "restored";

    private final WaitSide side;
    private final LaunchedCloud cloud;
    private final int megabytes;
    private PlainReplay replay;
    private Instant written;
    private Instant settled;

    RestoreWait(WaitSide side) {
        this.side = side;
        this.cloud = side.cloud(NODES);
        this.megabytes = side.options.megabytes();
    }

    @Override
    public int rounds(int asked) {
        return Math.min(asked, MAX_ROUNDS);
    }

    @Override
    public void prepare() throws IOException, InterruptedException {
        cloud.up();
        cloud.lazuli("database", "create", WRITTEN);
        ArchiveLoad.awaitArchive(cloud, WRITTEN, Instant.EPOCH);
        replay = new PlainReplay(side, cloud, DatabaseLoad.awaitAllCopies(cloud, WRITTEN));
        replay.beginRecording();
        ArchiveLoad.fill(cloud, megabytes);
        written = replay.endRecording();
        ArchiveLoad.awaitArchive(cloud, WRITTEN, written);
        delete(WRITTEN);

        restore(WRITTEN, written, SETTLED);
        settled = Instant.ofEpochMilli(ArchiveLoad.awaitArchive(cloud, SETTLED, Instant.EPOCH).ranges().getLast().toMillis());
        delete(SETTLED);
    }

    @Override
    public List<WaitFigure> round() throws IOException, InterruptedException {
        Duration fromBase = measure(SETTLED, settled);
        Duration fromWal = measure(WRITTEN, written);
        Duration plain = replay.measure(ArchiveLoad.check(megabytes));
        String title = "restore of " + megabytes + " MB from ";
        return List.of(WaitFigure.time(title + "WAL, until three copies serve", fromWal),
                WaitFigure.time(title + "a base backup", fromBase),
                WaitFigure.time("PostgreSQL's own replay of that WAL", plain),
                new WaitFigure("restore from WAL, against the sum of these two",
                        (double) fromWal.toNanos() / fromBase.plus(plain).toNanos(), WaitFigure.Unit.TIME_RATIO));
    }

    private Duration measure(String original, Instant time) throws IOException, InterruptedException {
        side.servers.run("sync", List.of("sync", "-f", side.directory.toString()));
        long startNanos = System.nanoTime();
        restore(original, time, RESTORED);
        Duration taken = Duration.ofNanos(System.nanoTime() - startNanos);
        cloud.lazuli("database", "query", RESTORED, ArchiveLoad.check(megabytes));
        delete(RESTORED, "--purge");
        return taken;
    }

    /** Returns when the nodes have erased the data, which keeps the disk busy. */
    private void delete(String name, String... options) throws IOException, InterruptedException {
        DatabaseApi.Database database = DatabaseLoad.awaitAllCopies(cloud, name);
        cloud.lazuli(Stream.concat(Stream.of("database", "delete", name, "--yes"), Stream.of(options)).toArray(String[]::new));
        for (DatabaseApi.Copy copy : database.copies()) {
            Path data = ArchiveLoad.directoryOf(cloud, database, copy.node()).resolve("data");
            for (int tries = 0; tries < ERASE_TRIES && Files.exists(data); tries++) {
                Thread.sleep(ERASE_POLL_MILLIS);
            }
        }
    }

    private void restore(String original, Instant time, String name) throws IOException, InterruptedException {
        cloud.lazuli("database", "restore", original, "--to", time.toString(), "--as", name);
        DatabaseLoad.awaitAllCopies(cloud, name);
    }
}
