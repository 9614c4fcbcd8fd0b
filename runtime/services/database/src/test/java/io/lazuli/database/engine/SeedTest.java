package io.lazuli.database.engine;

import static io.lazuli.database.engine.WalLog.SEGMENT_BYTES;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real server replays three segments: that of the base backup, one with a first row, and the tail with a second. */
@Needs(Prerequisite.POSTGRESQL)
@Tag(Area.DATABASES)
class SeedTest {

    private static final int TIMELINE = 2;

    @TempDir
    static Path directory;
    private static Copies copies;
    private static WalLog archived;
    private static long baseLsn;
    private static long middleLsn;
    private static long tailLsn;
    private static long endLsn;

    private Path seedDirectory;
    private Seed seed;
    private WalLog wal;
    private PendingWal pending;

    @BeforeAll
    static void archive() throws Exception {
        copies = new Copies(directory);
        Copies.Copy original = copies.add("original", "");
        original.server().initialize();
        original.promote(TIMELINE);
        new WalSource(original.upstream(), Copies.DIRECT).backUp(
                TestPostgres.INSTALLED.program(Copies.majorVersion(), "pg_basebackup").orElseThrow(), process -> {},
                tar -> Files.copy(tar, directory.resolve("base.tar")));
        original.sql("create table numbers as select 1 n");
        original.admin("select pg_switch_wal()");
        original.sql("insert into numbers values (2)");
        endLsn = original.position().lsn();
        tailLsn = endLsn - endLsn % SEGMENT_BYTES;
        middleLsn = tailLsn - SEGMENT_BYTES;
        baseLsn = middleLsn - SEGMENT_BYTES;
        archived = WalLog.ofPrimary(original.directory(), TIMELINE);
    }

    @AfterAll
    static void end() throws Exception {
        copies.killAll();
    }

    @BeforeEach
    void unpack() throws Exception {
        seedDirectory = copies.add("restored" + Seed.SUFFIX, "").directory();
        seed = Copies.engines(directory, true, "").seed(seedDirectory, Copies.DATABASE, Copies.majorVersion());
        try (InputStream tar = Files.newInputStream(directory.resolve("base.tar"))) {
            seed.unpack(tar);
        }
        wal = seed.wal(archived.history());
        wal.write(tailLsn, archived.read(tailLsn, SEGMENT_BYTES));
        pending = seed.pending(wal);
    }

    @AfterEach
    void erase() throws Exception {
        seed.erase();
    }

    @Test
    void theReplayWaitsUntilASegmentIsWhole() throws Exception {
        assertEquals(tailLsn, pending.reserve(baseLsn, tailLsn));
        seed.recover(wal, endLsn, Copies.DATABASE, () -> {
            supply(baseLsn, SEGMENT_BYTES);
            supply(middleLsn, WalReader.PAGE_BYTES);
            awaitWaiter(middleLsn);
            supply(middleLsn + WalReader.PAGE_BYTES, SEGMENT_BYTES - WalReader.PAGE_BYTES);
        });
        Copies.Copy restored = copies.add("restored", "");
        Seed.plant(restored.directory());
        restored.promote(restored.fence().timeline() + 1);
        assertEquals("3", restored.sql("select sum(n) from numbers"));
    }

    @Test
    void aFetchThatFailsEndsTheReplayWithItsCause() throws Exception {
        pending.reserve(baseLsn, tailLsn);
        IOException cause = new IOException("the archive lacks a piece");
        AtomicReference<ProcessHandle> shell = new AtomicReference<>();
        assertSame(cause, assertThrows(IOException.class, () -> seed.recover(wal, endLsn, Copies.DATABASE, () -> {
            shell.set(awaitWaiter(baseLsn));
            throw cause;
        })));
        Copies.await(() -> shell.get().info().command().isEmpty());
        assertFalse(CopyFiles.hasData(seedDirectory));
    }

    @Test
    void aSegmentThatNeverCameGivesNoData() throws Exception {
        pending.reserve(baseLsn, tailLsn);
        assertThrows(IOException.class, () -> seed.recover(wal, endLsn, Copies.DATABASE, () -> supply(baseLsn, SEGMENT_BYTES)));
        assertFalse(CopyFiles.hasData(seedDirectory));
    }

    @Test
    void aSegmentThatCannotBeLinkedIsLeftToTheCaller() throws Exception {
        wal.write(middleLsn, archived.read(middleLsn, SEGMENT_BYTES));
        assertEquals(middleLsn, pending.reserve(baseLsn, tailLsn));
        seed.recover(wal, endLsn, Copies.DATABASE, () -> supply(baseLsn, SEGMENT_BYTES));
        assertTrue(CopyFiles.hasData(seedDirectory));
    }

    private void supply(long lsn, int lengthBytes) throws IOException {
        pending.write(lsn, archived.read(lsn, lengthBytes));
    }

    private static ProcessHandle awaitWaiter(long lsn) {
        assertDoesNotThrow(() -> Copies.await(() -> waiter(lsn).isPresent()));
        return waiter(lsn).orElseThrow();
    }

    /** The shell by which the server waits for a segment. */
    private static Optional<ProcessHandle> waiter(long lsn) {
        return ProcessHandle.current().descendants()
                .filter(process -> process.info().commandLine().orElse("").contains(WalReader.segmentName(lsn))).findAny();
    }
}
