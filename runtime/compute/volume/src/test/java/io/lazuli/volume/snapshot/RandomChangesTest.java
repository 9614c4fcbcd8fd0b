package io.lazuli.volume.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.fabric.volume.SnapshotRoot;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.LongForm;
import io.lazuli.volume.snapshot.linux.Libc;
import io.lazuli.volume.snapshot.linux.Modes;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
@Tag(Area.SNAPSHOTS)
class RandomChangesTest extends VolumeFixture {

    private static final int ROUNDS = LongForm.choose(40, 400);

    @Test
    void eachSnapshotRestoresItsDirectoryWithOnlyThePacksThatItLists() throws IOException {
        for (int round = 0; round < ROUNDS; round++) {
            List<String> before = Trees.describe(data);
            changeWithKnownLinks();
            assertTrue(tracked.mayHaveChanged(writers) || before.equals(Trees.describe(data)));
            switch (random.nextInt(8)) {
                case 0 -> reopen(SMALL);
                case 1 -> capture(tracked);
                case 2 -> Trees.changeAtRandom(copy, random, true);
                default -> tracked.measureBytes();
            }
            if (base.isPresent()) {
                collectGarbage();
            }
            assertRoundTrip();
            reader().verify();
            assertEquals(base.get().lengthBytes(), tracked.measureBytes());
            assertFalse(tracked.mayHaveChanged(writers));
            assertFalse(trackedCopy.mayHaveChanged(writers));
            assertEquals(base.get(), capture(random.nextBoolean() ? tracked : trackedCopy));
        }
    }

    @Test
    void headsAmongOtherSnapshotsAreWholeAndNeedABoundedNumberOfPacks() throws IOException {
        changeAtRandom(100);
        for (int round = 0; round < 5 * ROUNDS; round++) {
            takesHeads = random.nextInt(10) > 0;
            writeFile("heads/" + random.nextInt(100), random.nextInt(random.nextInt(10) == 0 ? 200_000 : 5_000));
            if (random.nextInt(20) == 0) {
                reopen(SMALL);
            }
            assertRoundTrip();
            collectGarbage();
        }
        reader().verify();
        assertTrue(reader().packs().size() < 80 + 4 * base.orElseThrow().lengthBytes() / SMALL.packBytes());
    }

    @Test
    void headsCountTheBytesOfLargeFilesAsAWalkDoesThroughChangesAndCompactions() throws IOException {
        reopen(new Tuning(2 << 20, 16 << 20, 1 << 30, -1, true, false));
        // It shares its packs with files that die, so it is compacted although it never changes.
        Files.createLink(data.resolve("link"), writeFile("kept", 3 * FileFootprints.MIN_BYTES_PER_COUNT));
        for (int number = 0; number < 3; number++) {
            writeFile("large/" + number, 400_000);
        }
        capture();
        Set<String> firstPacks = Set.copyOf(reader().packs());
        takesHeads = true;
        for (int round = 0; round < ROUNDS; round++) {
            try (RandomAccessFile file = new RandomAccessFile(writeFile("large/" + round % 3, 400_000).toFile(), "rw")) {
                capture();
                file.seek(random.nextInt(400_000));
                file.write(Trees.bytes(random, random.nextInt(20_000)));
                file.setLength(200_000 + random.nextInt(400_000));
            }
            Manifest manifest = Manifest.read(packs, capture());
            collectGarbage();
            Chunk.Source source = new PageCache(
                    manifest.packs(), (pack, offset, lengthBytes) -> packs.read(pack.name(), offset, lengthBytes));
            Map<Integer, Integer> walked = new HashMap<>();
            countChunks(chunk -> {
                walked.merge(chunk.pack(), chunk.lengthBytes(), Integer::sum);
                return source.read(chunk);
            }, manifest.top());
            manifest.packs().forEach((number, pack) -> assertEquals(walked.getOrDefault(number, 0), pack.liveBytes()));
        }
        assertTrue(Collections.disjoint(firstPacks, reader().packs()));
        assertRoundTrip();
    }

    private static void countChunks(Chunk.Source counting, StoredEntry entry) throws IOException {
        if (entry.type() == Modes.FILE) {
            BlockMaps.visit(counting, entry.content(), 0, entry.lengthBytes(), (position, block) -> counting.read(block));
            return;
        }
        Listing listing = Listing.of(counting, entry, 0);
        for (StoredEntry child = listing.next(); child != null; child = listing.next()) {
            if (!Arrays.equals(child.name(), "link".getBytes(StandardCharsets.US_ASCII))) {
                countChunks(counting, child);
            }
        }
    }

    @Test
    void headsDoNotStoreALogAgainThatDiesByItself() throws IOException {
        takesHeads = true;
        int writeBytes = BlockMaps.BLOCK_BYTES;
        try (RandomAccessFile log = new RandomAccessFile(data.resolve("log").toFile(), "rw")) {
            for (int round = 0; round < 200; round++) {
                log.seek((long) writeBytes * (round % 30));
                log.write(Trees.bytes(random, writeBytes));
                long before = packs.putBytes.get();
                capture();
                assertTrue(packs.putBytes.get() - before < 3 * writeBytes);
            }
        }
        assertRoundTrip();
    }

    @Test
    void aHeadMergesOnlyAboutOnePackOfTinyOnesAndTheirNumberStaysBounded() throws IOException {
        takesHeads = true;
        for (int number = 0; number < 200; number++) {
            writeFile("upload-" + number, 5_000);
            long before = packs.putBytes.get();
            Manifest manifest = Manifest.read(packs, capture());
            assertTrue(packs.putBytes.get() - before < 2L * SMALL.packBytes());
            int tinyBytes = SMALL.packBytes() / 4;
            assertTrue(manifest.packs().values().stream().filter(pack -> pack.lengthBytes() < tinyBytes).count() < 70);
        }
        assertRoundTrip();
    }

    @Test
    void aSmallHeadIsOnePack() throws IOException {
        capture();
        takesHeads = true;
        writeFile("page", 5_000);
        int before = packs.packs.size();
        assertRoundTrip();
        assertEquals(before + 1, packs.packs.size());
    }

    @Test
    void aChangedDirectoryReturnsToAnySnapshotAlsoWithoutEvents() throws IOException {
        Map<SnapshotRoot, List<String>> states = new LinkedHashMap<>();
        for (int round = 0; round < ROUNDS; round++) {
            if (round == ROUNDS / 2) {
                reopen(new Tuning(SMALL.packBytes(), SMALL.maxPauseReadBytes(), SMALL.maxSpoolBytes(), -1, false, false));
            }
            changeWithKnownLinks();
            states.put(capture(), Trees.describe(data));
            changeAtRandom(random.nextInt(10));
            base = Optional.of(Trees.pick(List.copyOf(states.keySet()), random));
            tracked.restore(packs, base.get());
            Trees.assertSame(states.get(base.get()), data);
        }
    }

    @Test
    @SuppressWarnings("try")
    void aSnapshotIsTheStateOfItsLastPauseWhileAWriterRuns() throws Exception {
        changeAtRandom(150);
        List<List<String>> paused = new ArrayList<>();
        writers.beforePause = () -> paused.add(Trees.describe(data));
        try (AutoCloseable unused = writers.repeat(() -> Trees.changeAtRandom(data, random, false))) {
            for (int round = 0; round < ROUNDS; round++) {
                tracked.mayHaveChanged(writers);
                tracked.measureBytes();
                trackedCopy.restore(packs, capture());
                Trees.assertSame(paused.getLast(), copy);
                collectGarbage();
            }
        }
    }

    @Test
    @SuppressWarnings("try")
    void swappedLinksAndPipesNeitherLeadOutsideNorBlock() throws Exception {
        Path outside = Files.createDirectory(temp.resolve("outside"));
        Path secret = Files.writeString(outside.resolve("file"), "outside the volume");
        List<Path> kinds = List.of(writeFile("file", 300_000), writeFile("directory/file", 10).getParent(),
                Trees.createPipe(data.resolve("pipe")), Files.createSymbolicLink(data.resolve("to-file"), secret),
                Files.createSymbolicLink(data.resolve("to-directory"), outside));
        try (AutoCloseable unused = writers.repeat(() -> {
            Path free = data.resolve("spare");
            for (Path next : kinds) {
                Files.move(next, free, StandardCopyOption.ATOMIC_MOVE);
                free = next;
            }
            Files.move(data.resolve("spare"), free, StandardCopyOption.ATOMIC_MOVE);
        })) {
            for (int round = 0; round < ROUNDS; round++) {
                trackedCopy.restore(packs, capture());
                assertEquals(List.of(6L, 300_010L), List.of(base.get().entries(), base.get().lengthBytes()));
                assertTrue(packs.packs.values().stream()
                        .noneMatch(pack -> new String(pack, StandardCharsets.ISO_8859_1).contains("outside the volume")));
                collectGarbage();
            }
        }
        assertEquals("outside the volume", Files.readString(secret));
    }

    @Test
    void scatteredChangesCostAtMostThreeTimesTheirSizeAndLeaveWellFilledPacks() throws IOException {
        int pages = 2000;
        int snapshots = 200;
        Path database = writeFile("database", pages * 4096);
        long firstBytes = assertRoundTrip();
        for (int snapshot = 0; snapshot < snapshots; snapshot++) {
            for (int page = 0; page < pages / 100; page++) {
                Trees.write(database, random.nextInt(pages) * 4096L, Trees.bytes(random, 4096));
            }
            capture();
            collectGarbage();
        }
        assertTrue(packs.putBytes.get() - firstBytes < 3 * Files.size(database) / 100 * snapshots);
        assertTrue(packs.packs.values().stream().mapToLong(pack -> pack.length).sum() < 2 * firstBytes);
        assertRoundTrip();
    }

    @Test
    void theDefaultsFindEveryChangeOfASmallTree() throws IOException {
        reopen(Tuning.DEFAULT);
        Path file = writeFile("file", 10);
        capture();
        Files.delete(Files.writeString(Files.createLink(data.resolve("brief"), file), "changed"));
        assertRoundTrip();
    }

    @Test
    void eachChangeOfOnlyAnAttributeIsFoundStoredAndRestored() throws IOException {
        changeAtRandom(60);
        assertRoundTrip();
        for (int round = 0; round < 2 * ROUNDS; round++) {
            List<String> before = Trees.describe(data);
            TestAttributes.changeAtRandom(round % 8 == 0 ? data : Trees.pick(Trees.all(data), random), random, 33, 70_000);
            assertTrue(tracked.mayHaveChanged(writers) || before.equals(Trees.describe(data)));
            assertRoundTrip();
            collectGarbage();
        }
    }

    @Test
    void smallAdditionsLeaveFewPacks() throws IOException {
        for (int snapshot = 0; snapshot < 100; snapshot++) {
            writeFile("file" + snapshot, 1000);
            capture();
            assertTrue(reader().packs().size() < 25);
        }
        assertRoundTrip();
    }

    /** Events miss a write through a hard link that no scan has seen, so one comes after each new link. */
    private void changeWithKnownLinks() throws IOException {
        for (int batch = 0; batch < 3; batch++) {
            changeAtRandom(1);
            tracked.measureBytes();
        }
        for (int change = random.nextInt(25); change > 0; change--) {
            Trees.changeAtRandom(data, random, false);
        }
        TestAttributes.changeAtRandom(Trees.pick(Trees.all(data), random), random, Libc.userId(), 33, 4_000_000_000L);
    }
}
