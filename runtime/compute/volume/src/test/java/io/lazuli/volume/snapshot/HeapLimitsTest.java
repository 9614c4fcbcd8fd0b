package io.lazuli.volume.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.volume.snapshot.linux.Modes;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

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
    void attributesCountAgainstTheHeapOnceIfTheyAreEqualAndUntilTheirLastNameIsGone() throws IOException {
        Directory parent = new Directory(Modes.DIRECTORY);
        HeapShare share = new HeapShare(pool);
        Inode file = new Inode(Modes.FILE, Names.NONE);
        parent.add(new byte[] {1}, file, share);
        parent.add(new byte[] {2}, file, share);
        long plainBytes = pool.totalBytes().get();
        file.setAttributes(largeAttributes(0), share);
        assertEquals(60_000, pool.totalBytes().get() - plainBytes, 200);
        file.setAttributes(largeAttributes(1), share);
        parent.remove(new byte[] {1}, share);
        assertEquals(60_000, pool.totalBytes().get(), 500);
        parent.remove(new byte[] {2}, share);
        assertEquals(0, pool.totalBytes().get());

        addFiles(5_000, false);
        assertTrue(assertThrows(Limits.ExceededException.class, () -> addFiles(5_000, true)).getMessage().contains("-Xmx"));
        assertTrue(assertThrows(Limits.ExceededException.class, () -> addFiles(20_000, false)).getMessage().contains("1024 MiB"));
    }

    private void addFiles(int count, boolean areDistinct) throws IOException {
        try (HeapShare share = new HeapShare(pool)) {
            ExtendedAttributes same = largeAttributes(0);
            for (int i = 0; i < count; i++) {
                Inode file = new Inode(Modes.FILE, Names.NONE);
                file.attributes = areDistinct ? largeAttributes(i) : same;
                share.add(new byte[40], file);
            }
        }
    }

    private static ExtendedAttributes largeAttributes(int number) throws IOException {
        return ExtendedAttributes.of(
                new ExtendedAttributes.Content(Acl.NONE, Acl.NONE, new TreeMap<>(Map.of("user." + number, new byte[60_000]))));
    }

    @Test
    void aFullLaneAdmitsNoTransferUntilOneHasEnded() throws IOException {
        TransferLane lane = new TransferLane(32, Duration.ZERO);
        TransferLane.Permit large = lane.take(48);
        assertThrows(IOException.class, () -> lane.take(1));
        large.close();
        lane.take(32).close();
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
        HeapShare share = new HeapShare(pool);
        Inode inode = new Inode(Modes.LINK, new byte[targetBytes]);
        for (int i = 0; i < entries; i++) {
            share.add(new byte[40], inode);
        }
        return share;
    }
}
