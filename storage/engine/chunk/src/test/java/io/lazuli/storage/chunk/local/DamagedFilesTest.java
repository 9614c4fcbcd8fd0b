package io.lazuli.storage.chunk.local;

import static io.lazuli.storage.chunk.local.TestChunks.append;
import static io.lazuli.storage.chunk.local.TestChunks.await;
import static io.lazuli.storage.chunk.local.TestChunks.content;
import static io.lazuli.storage.chunk.local.TestChunks.extents;
import static io.lazuli.storage.chunk.local.TestChunks.flip;
import static io.lazuli.storage.chunk.local.TestChunks.id;
import static io.lazuli.storage.chunk.local.TestChunks.read;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.ManualClock;
import io.lazuli.kernel.NodeWarnings;
import io.lazuli.storage.chunk.ChunkDamagedException;
import io.lazuli.storage.chunk.ChunkId;
import io.lazuli.storage.chunk.ChunkMissingException;
import io.lazuli.storage.chunk.DiskStatus;
import io.lazuli.storage.chunk.Slices;
import io.lazuli.storage.chunk.SlotDigest;
import io.lazuli.storage.chunk.Slots;
import io.lazuli.storage.chunk.local.ChunkFile.Damage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.WriteBatch;

/** A lone node starts whatever has happened to a file of its chunks. It keeps what is sound, and names what is not. */
class DamagedFilesTest {

    private static final int CHUNKS = 24;
    /** Two slices, and no padding in which damage would be harmless. */
    private static final int CHUNK_BYTES =
            Slices.BYTES + RecordFormat.ALIGNMENT_BYTES - RecordFormat.headerBytes(Slices.BYTES + 1);
    private static final int CHUNKS_PER_EXTENT = 5;
    private static final LocalSettings SETTINGS =
            TestChunks.settings((long) CHUNKS_PER_EXTENT * RecordFormat.recordBytes(CHUNK_BYTES));
    private static final int MANIFEST_BLOCK_BYTES = 32 << 10;

    private final Random random = ChunkFile.random();
    private final ManualClock clock = new ManualClock(TestChunks.BEGAN_MILLIS + 10_000_000);
    @TempDir
    private Path root;
    private NodeWarnings warnings;

    @Test
    void whateverFileIsDamagedWhatIsSoundIsKeptAndWhatIsNotIsNamed() throws Exception {
        Path killed = root.resolve("killed");
        Path stopped = root.resolve("stopped");
        try (DiskChunks chunks = open(stopped)) {
            fill(chunks, 0, CHUNKS / 2);
        }
        try (DiskChunks chunks = open(stopped)) {
            fill(chunks, CHUNKS / 2, CHUNKS);
            ChunkFile.copy(stopped, killed);
        }
        for (Path node : List.of(stopped, killed)) {
            for (ChunkFile kind : ChunkFile.values()) {
                for (Damage damage : Damage.values()) {
                    Path copy = ChunkFile.copy(node, root.resolve(node.getFileName() + "-" + kind + "-" + damage));
                    Path file = kind.damage(copy, damage, random);
                    try (DiskChunks chunks = open(copy)) {
                        check(chunks, kind, file);
                    }
                }
            }
        }
    }

    private void check(DiskChunks chunks, ChunkFile kind, Path file) throws Exception {
        chunks.compact();
        chunks.scrub();
        List<ChunkId> wanted = await(chunks.damaged(null, CHUNKS));
        if (kind == ChunkFile.EXTENT) {
            assertFalse(wanted.isEmpty(), file + " was not noticed");
            assertTrue(wanted.size() <= CHUNKS_PER_EXTENT, file + " has cost " + wanted);
            String number = file.getFileName().toString().split("-", -1)[0];
            String said = warnings.current().toString();
            assertTrue(said.contains(file.resolveSibling(number).toString()), file + ": " + said);
        } else {
            assertEquals(List.of(), wanted, file.toString());
        }
        for (int i = 0; i < CHUNKS; i++) {
            ChunkId id = id(1, i);
            assertEquals(!wanted.contains(id), await(chunks.holds(id)), file + ": " + id);
            if (wanted.contains(id)) {
                await(append(chunks, id, content(id, CHUNK_BYTES)));
            }
            assertArrayEquals(content(id, CHUNK_BYTES), read(chunks, id, CHUNK_BYTES), file + ": " + id);
        }
        chunks.lookAround();
        assertEquals(List.of(), warnings.current(), file.toString());
    }

    @Test
    void theLastChunkOfAKilledNodeIsNotTakenForATornEnd() throws Exception {
        Path killed = killedWith(2);
        Path extent = extents(killed).getFirst();
        flip(extent, Files.size(extent) - 1);
        ChunkId last = id(1, 1);
        for (int start = 0; start < 2; start++) {
            try (DiskChunks chunks = open(killed)) {
                assertTrue(warnings.current().toString().contains(extent.toString()), warnings.current().toString());
                assertThrows(ChunkDamagedException.class, () -> read(chunks, last, CHUNK_BYTES));
                assertArrayEquals(Arrays.copyOf(content(last, CHUNK_BYTES), Slices.BYTES), read(chunks, last, 1));
            }
        }
    }

    @Test
    void theOnlyExtentOfAKilledNodeIsMissed() throws Exception {
        Path killed = killedWith(2);
        Files.delete(extents(killed).getFirst());
        try (DiskChunks chunks = open(killed)) {
            assertEquals(List.of(id(1, 0), id(1, 1)), await(chunks.damaged(null, CHUNKS)));
            assertThrows(ChunkMissingException.class, () -> read(chunks, id(1, 0), CHUNK_BYTES));
        }
    }

    @Test
    void aPowerCutIsNoDamage() throws Exception {
        Path killed = killedWith(2);
        ChunkFile.WRITE_AHEAD_LOG.damage(killed, Damage.TRUNCATE, random);
        Path extent = extents(killed).getFirst();
        Files.write(extent, Arrays.copyOf(Files.readAllBytes(extent), Slices.BYTES), StandardOpenOption.APPEND);
        try (DiskChunks chunks = open(killed)) {
            assertEquals(List.of(), warnings.current());
            assertEquals(2, await(chunks.ids(1, 0, Long.MAX_VALUE, null, CHUNKS)).size());
        }
    }

    @Test
    void anIndexThatWasMadeAnewIsToldOfUntilAllChunksAreVerified() throws Exception {
        Path directory = root.resolve("node");
        for (ChunkFile kind : List.of(ChunkFile.TABLE, ChunkFile.MANIFEST, ChunkFile.CURRENT)) {
            try (DiskChunks chunks = open(directory)) {
                fill(chunks, 0, 2);
            }
            kind.damage(directory, Damage.DELETE, random);
            try (DiskChunks chunks = open(directory)) {
                assertTrue(warnings.current().toString().contains(directory.resolve("index") + " was damaged"), kind.toString());
                chunks.scrub();
                assertEquals(2, chunks.status().scrub().verifiedChunks());
                assertEquals(List.of(), warnings.current());
            }
        }
    }

    @Test
    void aNodeWhoseIndexDecaysWhileItRunsClaimsNoChunks() throws Exception {
        Path directory = root.resolve("node");
        try (DiskChunks chunks = open(directory)) {
            fill(chunks, 0, 2);
        }
        LocalSettings uncached =
                new LocalSettings(1 << 20, 1, 64 << 20, 4096, 2, 1000, 0, 1 << 20, 1 << 20, 1000, 50, 1, 1, 1000, 0);
        try (DiskChunks chunks = new DiskChunks(directory, uncached, clock, () -> 1L << 40, warnings)) {
            ChunkFile.TABLE.damage(directory, Damage.ZERO, random);
            assertThrows(IllegalStateException.class, () -> read(chunks, id(1, 0), CHUNK_BYTES));
            chunks.lookAround();
            assertEquals(List.of(), chunks.digests(1));
            assertEquals(Map.of(), chunks.slotDigests());
            assertEquals(SlotDigest.EMPTY, await(chunks.slotDigest(Slots.of(id(1, 0)), Long.MAX_VALUE)));
            assertEquals(List.of(), await(chunks.slotIds(Slots.of(id(1, 0)), 0, null)));
            assertEquals(List.of(), await(chunks.heldAmong(List.of(id(1, 0)))));
            assertEquals(DiskStatus.State.OFFLINE, chunks.disks().getFirst().state());
            assertFalse(chunks.status().writable());
            assertTrue(warnings.current().toString().contains("restart this node"), warnings.current().toString());
        }
        try (DiskChunks chunks = open(directory)) {
            assertArrayEquals(content(id(1, 0), CHUNK_BYTES), read(chunks, id(1, 0), CHUNK_BYTES));
        }
    }

    @Test
    void theManifestEndsInItsFirstBlockSoThatZerosCannotHideAnEdit() throws Exception {
        Path directory = Files.createDirectories(root.resolve("index"));
        try (IndexDatabase rows = new IndexDatabase(directory, SETTINGS)) {
            for (int i = 0; i < 40; i++) {
                try (WriteBatch batch = new WriteBatch()) {
                    // An edit names the first and the last key of its table.
                    batch.put(new byte[1000], new byte[0]);
                    rows.write(batch);
                }
                rows.flush(true);
            }
        }
        List<Long> sizes = new ArrayList<>();
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.filter(file -> file.getFileName().toString().startsWith("MANIFEST")).toList()) {
                sizes.add(Files.size(file));
            }
        }
        assertTrue(sizes.stream().mapToLong(Long::longValue).max().orElseThrow() < MANIFEST_BLOCK_BYTES, sizes.toString());
    }

    private Path killedWith(int count) throws Exception {
        try (DiskChunks chunks = open(root.resolve("node"))) {
            fill(chunks, 0, count);
            return ChunkFile.copy(root.resolve("node"), root.resolve("killed"));
        }
    }

    private static void fill(DiskChunks chunks, int from, int to) throws Exception {
        for (int i = from; i < to; i++) {
            await(append(chunks, id(1, i), content(id(1, i), CHUNK_BYTES)));
        }
    }

    private DiskChunks open(Path directory) throws IOException {
        warnings = new NodeWarnings();
        return new DiskChunks(directory, SETTINGS, clock, () -> 1L << 40, warnings);
    }
}
