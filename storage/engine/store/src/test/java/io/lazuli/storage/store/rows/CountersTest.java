package io.lazuli.storage.store.rows;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.store.Counters;
import io.lazuli.storage.store.Increment;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.TestSettings;
import io.lazuli.storage.store.format.EntryFormat;
import io.lazuli.storage.store.format.PartitionPrefix;
import io.lazuli.testsupport.TestSeed;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CountersTest {

    private static final PartitionPrefix QUEUE = PartitionPrefix.of(new PartitionId(0, PartitionKind.QUEUE, "p"));
    private static final int KEYS = 4;

    @TempDir
    Path directory;

    private RocksResources resources;
    private RowStateMachine machine;
    private long index;

    @BeforeEach
    void open() throws IOException {
        resources = new RocksResources(TestSettings.of("lazuli.store.write-buffers = 8 MiB"), 0);
        machine = new RowStateMachine(RowDatabase.open(directory.resolve("rows"), resources), (leading, term) -> { });
        apply(EntryFormat.claim(QUEUE));
        apply(EntryFormat.claim(PartitionPrefix.COUNTERS));
    }

    @AfterEach
    void close() {
        machine.close();
        resources.close();
    }

    @Test
    void theFormatsStay() {
        assertEquals("02 0003717000 0000000000000001 0000000000000002 00000001 04 000103 0000000000000007".replace(" ", ""),
                HexFormat.of().formatHex(adding(2, 3, 7)));
        assertEquals("010000000000000007", HexFormat.of().formatHex(Counters.value(7)));
    }

    @Test
    void batchesThatAreRepeatedEarlyOrFencedAddNothing() {
        apply(adding(1, 0, 1));
        apply(adding(1, 0, 1));
        apply(adding(3, 0, 10));
        apply(EntryFormat.claim(QUEUE));
        apply(adding(2, 0, 100));
        assertEquals(1, sum(0));
    }

    @Test
    void whatIsReplayedBehindASnapshotCountsOnce() throws IOException {
        apply(adding(1, 0, 1));
        Path snapshot = Files.createDirectory(directory.resolve("snapshot"));
        machine.saveSnapshot(snapshot);
        apply(adding(2, 0, 10));
        assertEquals(11, sum(0));
        machine.loadSnapshot(snapshot);
        apply(adding(2, 0, 10));
        assertEquals(11, sum(0));
    }

    @Test
    void sumsDoNotDependOnWhenTheDatabaseIsWritten() {
        Random random = new Random(TestSeed.get());
        long[] expected = new long[KEYS];
        for (int sequence = 1; sequence < 2_000; sequence++) {
            int key = random.nextInt(KEYS);
            expected[key] += sequence;
            apply(adding(sequence, key, sequence));
            byte gone = (byte) random.nextInt(KEYS);
            expected[gone] = 0;
            byte[] row = {gone};
            List<RowOp> ways = List.of(
                    new RowOp.Delete(row), new RowOp.Put(row, row), new RowOp.DeleteRange(row, new byte[] {gone, 0}));
            apply(EntryFormat.batch(PartitionPrefix.COUNTERS, 1, sequence, List.of(ways.get(random.nextInt(ways.size())))));
            if (random.nextInt(5) == 0) {
                assertArrayEquals(expected, IntStream.range(0, KEYS).mapToLong(this::sum).toArray());
            }
        }
    }

    private static byte[] adding(long sequence, int key, long amount) {
        return EntryFormat.batch(QUEUE, 1, sequence, List.of(), List.of(new Increment(new byte[] {(byte) key}, amount)));
    }

    private void apply(byte[] item) {
        EntryFormat.check(item);
        machine.apply(++index, ByteBuffer.wrap(EntryFormat.entry(List.of(item), item.length)));
    }

    private long sum(int key) {
        machine.flushApplied();
        return Counters.sum(machine.get(PartitionPrefix.COUNTERS, new byte[] {(byte) key}));
    }
}
