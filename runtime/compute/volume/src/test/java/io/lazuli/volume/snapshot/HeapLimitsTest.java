package io.lazuli.volume.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.lazuli.fabric.volume.SnapshotRoot;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.JvmOfUser;
import io.lazuli.testsupport.LongForm;
import io.lazuli.volume.snapshot.linux.Modes;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class HeapLimitsTest {

    private final HeapShare.Pool pool = HeapShare.Pool.ofHeap(512 << 20);

    @Test
    void aTreeThatIsTooLargeFailsAloneAndThreeOrdinaryOnesFitBesideIt() throws IOException {
        assertThrows(Limits.ExceededException.class, () -> tree(40_000, 4095));
        for (int trees = 0; trees < 3; trees++) {
            tree(100_000, 0);
        }
    }

    @Test
    void theLargestTreesGiveWayAndTheOthersGrowUpToTheCeiling() throws IOException {
        HeapShare large = tree(15_000, 4095);
        tree(15_000, 4095);
        HeapShare small = tree(100_000, 0);
        assertThrows(Limits.CrowdedException.class, large::check);
        assertThrows(Limits.CrowdedException.class, () -> tree(100_000, 0));
        small.check();

        large.close();
        tree(100_000, 0);
    }

    @Test
    void aProjectWithManySmallTreesGivesWayToTheOneLargeTreeOfAnother() throws IOException {
        List<HeapShare> many = new ArrayList<>();
        for (int trees = 0; trees < 10; trees++) {
            many.add(tree("red", 2_700, 4_000));
        }

        HeapShare large = tree("blue", 100_000, 0);

        large.check();
        assertThrows(Limits.CrowdedException.class, many.getFirst()::check);
        many.getFirst().close();
        many.getLast().check();
    }

    @Test
    void treesBelowOneMibGetTheirProjectNoMoreThanThePool() throws IOException {
        assertThrows(Limits.CrowdedException.class, () -> {
            for (int trees = 0; trees < 200; trees++) {
                tree("red", 230, 4_000);
            }
        });

        assertEquals(128, pool.totalBytes().get() >> 20);
        tree("blue", 100_000, 0).check();
    }

    @Test
    @Tag(Area.SNAPSHOTS)
    @EnabledOnOs(OS.LINUX)
    void aVolumeAtItsLimitOfFilesMayHaveMoreAttributesThanTheHeapHolds(@TempDir Path directory) throws Exception {
        Path output = directory.resolve("output");
        Process node = new ProcessBuilder(System.getProperty("java.home") + "/bin/java", "-Xmx" + LongForm.choose(64, 512) + "m",
                "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", System.getProperty("java.class.path"),
                JvmOfUser.class.getName(), getClass().getName(), "transferFullVolume")
                .directory(directory.toFile()).redirectErrorStream(true).redirectOutput(output.toFile()).start();
        try {
            assertEquals(0, node.waitFor(), Files.readString(output));
        } finally {
            node.destroyForcibly();
        }
    }

    /** Its JVM has a small heap. The files take 99 % of what one volume gets, and their attributes are larger than the heap. */
    static void transferFullVolume(Path directory) throws IOException {
        int files = (int) (Runtime.getRuntime().maxMemory() / 8 / 232);
        Path data = directory.resolve("data");
        for (int i = 0; i < files; i++) {
            Path file = Files.createDirectories(data.resolve(Integer.toString(i / 5000))).resolve(Integer.toString(100_000 + i));
            TestAttributes.set(Files.createFile(file), "user.oc.id", ByteBuffer.allocate(2000).putInt(i).array());
        }
        PackStore packs = new DiskPacks(Files.createDirectory(directory.resolve("packs")));
        SnapshotRoot captured;
        try (TrackedDirectory tracked = open(data)) {
            tracked.measureBytes();
            captured = capture(tracked, packs, Optional.empty());
        }
        Path archive = directory.resolve("archive");
        try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(archive))) {
            new SnapshotReader(packs, captured).writeTar("", out);
        }
        SnapshotRoot imported;
        try (InputStream in = Files.newInputStream(archive)) {
            imported = TarImport.store(packs, Optional.of(captured), "", in, 0, false, FormatLevel.at(FormatLevel.ATTRIBUTES),
                    directory, "red");
        }
        new SnapshotReader(packs, imported).verify();
        Path copy = Files.createDirectory(directory.resolve("copy"));
        try (TrackedDirectory tracked = open(copy)) {
            tracked.restore(packs, imported);
            assertEquals(captured, capture(tracked, packs, Optional.of(captured)));
        }
        assertEquals(TestAttributes.describe(data.resolve("1/105000")), TestAttributes.describe(copy.resolve("1/105000")));
    }

    private static TrackedDirectory open(Path data) throws IOException {
        Path state = Files.createDirectory(data.resolveSibling(data.getFileName() + "-state"));
        Tuning tuning = new Tuning(1 << 20, 16 << 20, 1 << 30, 1000, true, false);
        TrackedDirectory tracked = TrackedDirectory.open(data, state, new VolumeOwners(state.resolve("ids")), "red", tuning);
        tracked.keepAttributes();
        return tracked;
    }

    private static SnapshotRoot capture(TrackedDirectory tracked, PackStore packs, Optional<SnapshotRoot> base)
            throws IOException {
        return TrackedDirectory.capture(List.of(new TrackedDirectory.Source(tracked, packs, base)), new TestWriters()).getFirst();
    }

    private record DiskPacks(Path directory) implements PackStore {

        @Override
        public String put(byte[] bytes, int lengthBytes) throws IOException {
            Path pack = Files.createTempFile(directory, "", "");
            try (OutputStream out = Files.newOutputStream(pack)) {
                out.write(bytes, 0, lengthBytes);
            }
            return pack.getFileName().toString();
        }

        @Override
        public byte[] read(String pack, long offset, int lengthBytes) throws IOException {
            try (InputStream in = Files.newInputStream(directory.resolve(pack))) {
                in.skipNBytes(offset);
                return in.readNBytes(lengthBytes);
            }
        }
    }

    @Test
    void aFullLaneAdmitsNoTransferUntilOneHasEnded() throws IOException {
        TransferLane lane = new TransferLane(32, 0, Duration.ZERO);
        ProjectPermits.Permit large = lane.take("red", 48);
        assertThrows(IOException.class, () -> lane.take("red", 1));
        large.close();
        lane.take("red", 32).close();
    }

    @Test
    void aFileKeepsTheLastOfVeryManyNames() {
        Directory parent = new Directory(Modes.DIRECTORY);
        Inode file = new Inode(Modes.FILE, Names.NONE);
        byte[][] names = IntStream.range(0, 65_000).mapToObj(i -> Names.unescape("n" + i)).toArray(byte[][]::new);
        IntStream.range(0, names.length).forEach(i -> file.addName(parent, names[i]));
        IntStream.range(1, names.length).forEach(i -> file.removeName(parent, names[i]));
        assertSame(names[0], file.name.bytes);
        assertFalse(file.hasSeveralNames());
    }

    private HeapShare tree(int entries, int targetBytes) throws IOException {
        return tree("red", entries, targetBytes);
    }

    private HeapShare tree(String project, int entries, int targetBytes) throws IOException {
        HeapShare share = new HeapShare(pool, project);
        Inode inode = new Inode(Modes.LINK, new byte[targetBytes]);
        for (int i = 0; i < entries; i++) {
            share.add(new byte[40], inode);
        }
        return share;
    }
}
