package io.lazuli.volume.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.fabric.volume.SnapshotRoot;
import io.lazuli.testsupport.Area;
import io.lazuli.volume.snapshot.linux.FileSystemKind;
import io.lazuli.volume.snapshot.linux.Inotify;
import io.lazuli.volume.snapshot.linux.Libc;
import io.lazuli.volume.snapshot.linux.Modes;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.ref.Reference;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
class TrackedDirectoryTest extends VolumeFixture {

    @Test
    void renamesAndSmallWritesStoreAndFetchLittle() throws IOException {
        writeFile("old/file", 1 << 20);
        capture();
        Path file = Files.move(data.resolve("old"), data.resolve("new")).resolve("file");
        assertTrue(assertRoundTrip() < 2000);

        Trees.write(file, 500_000, Trees.bytes(random, 8));
        packs.readBytes.set(0);
        assertTrue(assertRoundTrip() < 8000);
        assertTrue(packs.readBytes.get() < 8000);
    }

    @Test
    void storesThroughAMappingAreFoundAndAnIdleMappingNeedsNoPause() throws IOException {
        MappedByteBuffer mapping;
        try (FileChannel file = FileChannel.open(writeFile("mapped", 8192), StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            mapping = file.map(FileChannel.MapMode.READ_WRITE, 0, 8192);
        }
        for (byte value = 1; value < 8; value++) {
            mapping.put(0, value);
            assertTrue(value % 2 == 0 || tracked.mayHaveChanged(writers));
            capture();
            assertEquals(value, stored("mapped")[0]);
            assertFalse(value % 3 == 0 && tracked.mayHaveChanged(writers));
        }
        assertEquals(7, writers.pauses);

        mapping.put(0, (byte) 9);
        writers.pids = Set.of();
        capture();
        assertEquals(9, stored("mapped")[0]);
    }

    @Test
    void writesThroughDeletedAndOutsideNamesAreFound() throws IOException {
        Path file = writeFile("a/file", 10);
        Path second = Files.createLink(data.resolve("second"), file);
        Path outside = Files.createLink(temp.resolve("outside"), file);
        SnapshotRoot first = capture();
        Files.writeString(second, "second");
        Files.delete(second);
        assertRoundTrip();

        Files.writeString(outside, "outside");
        tracked.distrustEvents();
        assertEquals(7, tracked.measureBytes());
        assertRoundTrip();
        tracked.restore(packs, first);
        assertEquals("outside", Files.readString(outside));
    }

    @Test
    void aChangeOfAnOpenFileNeedsNoEvent() throws IOException {
        Path outside = Files.createLink(temp.resolve("outside"), writeFile("file", 10));
        try (RandomAccessFile file = new RandomAccessFile(outside.toFile(), "rw")) {
            capture();
            file.writeLong(1);
            assertTrue(tracked.mayHaveChanged(writers));
            assertRoundTrip();
            file.writeLong(2);
        }
        assertRoundTrip();
    }

    @Test
    @SuppressWarnings("try")
    void oneReadingDoesNotVouchForAFileWithAsynchronousDirectWrites() throws Exception {
        OpenOption direct = (OpenOption) Class.forName("com.sun.nio.file.ExtendedOpenOption").getField("DIRECT").get(null);
        MappedByteBuffer ring;
        try (FileChannel file = FileChannel.open(Files.write(temp.resolve("[aio]"), new byte[1]))) {
            ring = file.map(FileChannel.MapMode.READ_ONLY, 0, 1);
        }
        try (FileChannel unused = FileChannel.open(writeFile("direct", 400_000), StandardOpenOption.WRITE, direct)) {
            capture();
        }
        assertFalse(tracked.mayHaveChanged(writers));
        writers.pauses = 0;
        capture();
        assertEquals(2, writers.pauses, "it is read ahead again");
        Reference.reachabilityFence(ring);
    }

    @Test
    @SuppressWarnings("try")
    void longTransfersAndClientsDoNotHoldUpASmallSnapshot() throws IOException {
        try (ProjectPermits.Permit unusedRestore = TransferLane.forRestore("red", Long.MAX_VALUE);
                ProjectPermits.Permit unusedCapture = TransferLane.forCapture("red", Long.MAX_VALUE, 1_000);
                ProjectPermits.Permit unusedDownload = TransferLane.forClient(Long.MAX_VALUE);
                ProjectPermits.Permit unusedUpload = TransferLane.forClient(Long.MAX_VALUE)) {
            writeFile("file", 10);
            assertRoundTrip();
        }
    }

    @Test
    void aFullDiskFailsTheCaptureAndEndsThePause() throws IOException {
        writeFile("file", 200_000);
        Path spool = Files.createDirectory(state.resolve("packs"));
        Files.createSymbolicLink(spool.resolve("3"), Path.of("/dev/full"));
        assertThrows(IOException.class, this::capture);
        assertFalse(writers.isPaused);
        assertEquals(List.of(spool), Trees.all(spool));
        assertRoundTrip();
    }

    @Test
    void aChangeAfterAnOverflowOfEventsIsFound() throws IOException {
        List<Path> files = List.of(writeFile("a", 1), writeFile("b", 1), writeFile("c/d", 1));
        capture();
        for (int event = 0; event < 17_000; event++) {
            Trees.setMode(files.get(event % 2), 0600);
        }
        writeFile("c/e", 1);
        assertRoundTrip();
    }

    @Test
    void whatItsOwnerMayNotReadOrWriteIsKept() throws IOException {
        List<String> paths = List.of("closed/inner/file", "closed/inner", "closed", "fixed/file", "fixed", "");
        List<Integer> modes = List.of(0, 0100, 0, 0400, 0500, 0);
        for (int round = 0; round < 2; round++) {
            writeFile("closed/inner/file", 400_000);
            writeFile("fixed/file", 10);
            for (int i = 0; i < paths.size(); i++) {
                Trees.setMode(data.resolve(paths.get(i)), modes.get(i));
            }
            trackedCopy.restore(packs, capture());
            tracked.distrustEvents();
            assertFalse(tracked.mayHaveChanged(writers));
            assertFalse(trackedCopy.mayHaveChanged(writers));
            reopen(SMALL);
            assertEquals(base.get(), capture());
            for (Path top : round == 0 ? List.of(data) : List.of(data, copy)) {
                for (int i = paths.size() - 1; i >= 0; i--) {
                    assertEquals(modes.get(i), Trees.modeOf(top.resolve(paths.get(i))));
                    Trees.setMode(top.resolve(paths.get(i)), 0700);
                }
            }
        }
        Trees.assertSame(Trees.describe(data), copy);
    }

    @Test
    void socketsAreLeftOutAndRootRestoresNoSetuid() throws IOException {
        Trees.setMode(writeFile("file", 10), 06755);
        try (ServerSocketChannel socket = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            socket.bind(UnixDomainSocketAddress.of(data.resolve("socket")));
        }
        tracked.restore(packs, capture());
        assertEquals(List.of(data, data.resolve("file")), Trees.all(data));
        assertEquals(Libc.isRoot() ? 0755 : 06755, Trees.modeOf(data.resolve("file")));
    }

    @Test
    void aHugeSparseFileIsCheap() throws IOException {
        for (long position : List.of(1L << 30, 1L << 40, 1L << 35)) {
            Trees.write(data.resolve("sparse"), position, new byte[] {7});
            trackedCopy.restore(packs, capture());
            try (RandomAccessFile file = new RandomAccessFile(copy.resolve("sparse").toFile(), "r")) {
                file.seek(position);
                assertEquals(7, file.read());
            }
        }
        assertTrue(packs.putBytes.get() < 20_000);
    }

    @Test
    void aPauseThatHasNotHeldGivesNoSnapshot() throws IOException {
        writers.beforePause = () -> writeFile("file", 10);
        writers.holds = () -> writers.pauses == 2;
        assertRoundTrip();
        assertEquals(2, writers.pauses);
        assertThrows(IOException.class, this::capture);
        assertTrue(tracked.mayHaveChanged(writers));
    }

    @Test
    void aFullSpoolEndsThePauseAndTheRestIsReadAhead() throws IOException {
        reopen(new Tuning(SMALL.packBytes(), SMALL.maxPauseReadBytes(), SMALL.packBytes(), -1, true, false));
        writers.beforePause = () -> writeFile(writers.pauses <= 4 ? "large" : "small", writers.pauses <= 4 ? 600_000 : 0);
        assertRoundTrip();
        assertEquals(5, writers.pauses);
    }

    @Test
    void severalDirectoriesShareOnePause() throws IOException {
        writeFile("file", 1);
        Files.write(copy.resolve("file"), new byte[2]);
        List<SnapshotRoot> roots = TrackedDirectory.capture(List.of(new TrackedDirectory.Source(tracked, packs, base),
                new TrackedDirectory.Source(trackedCopy, packs, base)), writers);
        assertEquals(List.of(1L, 2L), roots.stream().map(SnapshotRoot::lengthBytes).toList());
        assertEquals(1, writers.pauses);
    }

    @Test
    void theCaptureAfterAFailedOrInterruptedOneIsRight() throws IOException {
        capture();
        for (int puts = 0; puts < 3; puts++) {
            writeFile("file", 100_000);
            putsUntilFailure.set(puts);
            assertThrows(IOException.class, this::capture);
            putsUntilFailure.set(Integer.MAX_VALUE);
            collectGarbage();
            assertRoundTrip();
        }
        writeFile("other", 10);
        Thread.currentThread().interrupt();
        assertThrows(IOException.class, this::capture);
        assertTrue(Thread.interrupted());
        assertRoundTrip();
    }

    @Test
    void aSavedIndexSparesTheReadingAndADamagedOneOnlyCostsTime() throws IOException {
        writeFile("file", 400_000);
        SnapshotRoot root = capture();
        reopen(SMALL);
        writers.pauses = 0;
        assertEquals(root, capture());
        assertEquals(Files.getFileStore(data).type().equals("tmpfs") ? 2 : 1, writers.pauses);

        for (Path file : Trees.all(state).stream().filter(Files::isRegularFile).toList()) {
            Trees.write(file, 10, Trees.bytes(random, 8));
        }
        reopen(SMALL);
        assertEquals(root, capture());
        TrackedDirectory.deleteTree(state.resolve("packs"));
        assertEquals(root, capture());
    }

    @Test
    void damageInAnyPackIsFoundAndALostBaseIsReplaced() throws IOException {
        writeFile("a/file", 100_000);
        SnapshotRoot root = capture();
        for (byte[] pack : packs.packs.values()) {
            int at = random.nextInt(pack.length);
            pack[at] ^= 1;
            assertThrows(SnapshotDamagedException.class, () -> reader().verify());
            TrackedDirectory.deleteTree(copy.resolve("a"));
            TrackedDirectory.deleteTree(temp.resolve("copy-state/packs"));
            assertThrows(SnapshotDamagedException.class, () -> trackedCopy.restore(packs, root));
            pack[at] ^= 1;
            assertRoundTrip();
        }
        packs.packs.clear();
        reopen(SMALL);
        capture();
        reader().verify();
    }

    @Test
    @Tag(Area.SNAPSHOTS)
    void aTreeThatHasLostItsHeapIsStillMeasuredAndAnotherProjectsIsStillStored() throws IOException {
        for (int i = 0; i < 300; i++) {
            Files.createSymbolicLink(data.resolve("link" + i), Path.of("x".repeat(4_000)));
        }
        writeFile("file", 5_000);
        TrackedDirectory.Measurement withTree = tracked.measure();
        List<HeapShare> crowd = new ArrayList<>();
        try {
            Inode link = new Inode(Modes.LINK, new byte[1 << 20]);
            assertThrows(Limits.CrowdedException.class, () -> {
                while (true) {
                    crowd.add(new HeapShare("red"));
                    crowd.getLast().add(Names.NONE, link);
                }
            });

            tracked.giveWay();

            assertEquals(withTree, tracked.measure());
            assertTrue(withTree.usage().diskBytes() > 300 * 4_000);
            assertThrows(Limits.CrowdedException.class, this::capture);
            try (TrackedDirectory other = TrackedDirectory.open(data, state, new VolumeOwners(temp.resolve("ids")), "blue")) {
                assertEquals(301, capture(other).entries());
            }
        } finally {
            crowd.forEach(HeapShare::close);
        }
    }

    @Test
    @Tag(Area.SNAPSHOTS)
    void aProjectGetsAnInotifyInstanceBackFromOneThatHasAll() throws IOException {
        List<Watches> red = Stream.generate(() -> new Watches(data, FileSystemKind.OTHER, "red")).limit(Inotify.MAX_INSTANCES)
                .toList();
        try (Watches blue = new Watches(copy, FileSystemKind.OTHER, "blue")) {
            red.forEach(watches -> watches.start(1));
            blue.start(1);
            assertFalse(blue.isActive());

            red.forEach(Watches::giveWay);
            blue.start(1);

            assertTrue(blue.isActive());
            assertTrue(red.getFirst().isActive());
        } finally {
            red.forEach(Watches::close);
        }
    }

    @Test
    @Tag(Area.SNAPSHOTS)
    void aTreeThatIsTooDeepIsRefusedAndARestoreRemovesIt() throws IOException {
        Path deepest = Files.createDirectories(data.resolve("d/".repeat(Limits.MAX_DEPTH)));
        SnapshotRoot root = capture();
        Files.createFile(deepest.resolve("file"));
        assertThrows(Limits.ExceededException.class, this::capture);
        assertThrows(Limits.ExceededException.class, tracked::measureBytes);
        tracked.restore(packs, root);
        assertEquals(0, tracked.measureBytes());
        assertEquals(root, capture());
    }
}
