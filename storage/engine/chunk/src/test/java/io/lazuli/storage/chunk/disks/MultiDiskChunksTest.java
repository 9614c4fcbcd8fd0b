package io.lazuli.storage.chunk.disks;

import static io.lazuli.storage.chunk.disks.DiskNode.append;
import static io.lazuli.storage.chunk.disks.DiskNode.id;
import static io.lazuli.storage.chunk.disks.DiskNode.join;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.Clock;
import io.lazuli.kernel.NodeId;
import io.lazuli.kernel.files.DiskInventory;
import io.lazuli.kernel.files.DiskMarker;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.storage.chunk.ChunkDamagedException;
import io.lazuli.storage.chunk.ChunkId;
import io.lazuli.storage.chunk.ChunkMissingException;
import io.lazuli.storage.chunk.ChunkPart;
import io.lazuli.storage.chunk.DiskStatus;
import io.lazuli.storage.chunk.NamedRuns;
import io.lazuli.storage.chunk.Slices;
import io.lazuli.storage.chunk.SlotDigest;
import io.lazuli.storage.chunk.Slots;
import io.lazuli.storage.chunk.local.LocalChunks;
import io.lazuli.storage.chunk.local.RecoveredChunks;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MultiDiskChunksTest {

    private static final int BYTES = 10_000;
    private static final ChunkId ID = id(1);

    @TempDir
    private Path root;
    private DiskNode node;

    @BeforeEach
    void create() throws IOException {
        node = new DiskNode(root);
    }

    @AfterEach
    void close() {
        node.close();
    }

    @Test
    void anAddedDiskGetsItsShareAndIsEmptiedAgainWhileEveryChunkStaysVisible() throws IOException {
        node.own.capacityBytes = 10 << 20;
        node.further.capacityBytes = 30 << 20;
        node.start("node-1", "host:1");
        List<ChunkId> ids = IntStream.range(0, 16).mapToObj(DiskNode::id).toList();
        ids.forEach(id -> append(node.chunks, id, 512 << 10));
        Map<Integer, SlotDigest> digests = node.chunks.slotDigests();

        node.chunks.joinCloud(DiskNode.CLOUD);
        assertNotEquals(DiskStatus.State.OFFLINE, node.state());
        node.await(() -> {
            assertEquals(ids, join(node.chunks.heldAmong(ids)));
            return node.chunks.disks().get(1).usedBytes() > node.chunks.disks().get(0).usedBytes();
        });
        node.directory.orderEmptying();
        node.await(() -> {
            ids.forEach(node::assertReads);
            return node.directory.isEmptied();
        });

        assertFalse(node.directory.isOpen());
        assertEquals(1, node.chunks.disks().size());
        assertEquals(digests, node.own.real.slotDigests());
        node.directory.cancelEmptying();
        node.awaitState(DiskStatus.State.IN_USE);
    }

    @Test
    void emptyingWaitsForRoomAndAFullDiskIsPassedOver() throws IOException {
        node.own.full = true;
        node.further.capacityBytes = 1 << 20;
        node.startAndJoin();
        append(node.chunks, ID, BYTES);
        node.directory.orderEmptying();
        node.await(() -> node.own.heldCalls.get() > 2);
        assertEquals(DiskStatus.State.EMPTYING, node.state());
        assertEquals(StorageErrorCode.INSUFFICIENT_STORAGE,
                assertThrows(StorageException.class, () -> append(node.chunks, id(2), BYTES)).error());

        node.own.full = false;
        node.await(node.directory::isEmptied);
        node.assertReads(ID);
    }

    @Test
    void aMoveWaitsForALookupAndAForgetWaitsForTheMove() throws IOException {
        startWithChunkOnFurtherDisk();
        node.further.hold("heldAmong");
        CompletionStage<Boolean> lookup = node.chunks.holds(ID);
        node.directory.orderEmptying();
        node.await(() -> join(node.own.real.holds(ID)));
        CompletableFuture<Void> forget = node.chunks.forget(ID).toCompletableFuture();
        assertEquals(List.of(ID), join(node.chunks.slotIds(Slots.of(ID), 0, null)));
        assertFalse(forget.isDone());

        node.further.wake();
        assertTrue(join(lookup));
        join(forget);
        assertFalse(join(node.chunks.holds(ID)));
    }

    @Test
    void ofTwoCopiesTheSoundOneStays() throws IOException {
        node.further.capacityBytes = 1 << 20;
        startWithChunkOnFurtherDisk();
        node.start("node-1", "host:1");
        append(node.own.real, ID, BYTES);
        damage(node.data.resolve("chunks"));
        node.chunks.joinCloud(DiskNode.CLOUD);

        node.await(() -> node.own.real.status().scrub().damagedFound() == 1 && join(node.chunks.damaged(null, 1)).isEmpty());
        node.awaitState(DiskStatus.State.IN_USE);
        assertEquals(Map.of(Slots.of(ID), SlotDigest.of(ID, BYTES)), node.chunks.slotDigests());
        node.assertReads(ID);
    }

    @Test
    void anAppendRepairsTheEntryOfAnotherDiskAndASweepReachesBoth() throws IOException {
        startWithChunkOnFurtherDisk();
        damage(node.directory.chunkDirectories().getFirst());
        assertThrows(ChunkDamagedException.class, () -> node.assertReads(ID));
        assertEquals(List.of(ID), join(node.chunks.damaged(null, 1)));
        node.further.full = true;
        append(node.chunks, ID, BYTES);
        assertEquals(List.of(), join(node.chunks.damaged(null, 1)));
        assertEquals(1, node.chunks.status().scrub().repaired());

        append(node.further.real, id(3), BYTES);
        assertEquals(2, join(node.chunks.drop(ID.group(), NamedRuns.none(), 5_000)).droppedChunks());
        assertTrue(node.chunks.knownGarbage(id(3)));
    }

    @Test
    void aHungDiskCostsOnlyItsCopiesAndItsLateForgetRemovesNoLaterOne() throws IOException {
        startWithChunkOnFurtherDisk();
        append(node.own.real, id(2), BYTES);
        LossCounter heard = new LossCounter(new AtomicInteger());
        node.chunks.onFault(heard);
        node.further.hold("forget", "read");
        node.assertReads(id(2));
        CompletionStage<ChunkPart> read = node.chunks.read(ID, 0, BYTES, node.buffers);
        CompletionStage<Void> forget = node.chunks.forget(ID);

        node.passTimeout();
        join(forget);
        assertThrows(ChunkMissingException.class, () -> join(read));
        node.await(() -> heard.losses.get() > 0);
        node.awaitWarning("has not answered");
        assertFalse(join(node.chunks.holds(ID)));
        append(node.chunks, ID, BYTES);

        node.further.wake();
        node.awaitState(DiskStatus.State.IN_USE);
        node.assertReads(ID);
        node.await(() -> node.buffers.takenBytes() == 0 && !node.warnings.current().toString().contains("is not used"));
    }

    @Test
    void aWritePassesOverAStalledDiskWhichKeepsNoBufferOfTheCaller() throws IOException {
        node.stallMillis = 100;
        node.own.capacityBytes = 0;
        node.startAndJoin();
        node.further.hold("append");
        List<ChunkId> ids = new ArrayList<>();
        node.await(() -> {
            ids.add(id(ids.size()));
            ByteBuffer bytes = DiskNode.content(ids.getLast(), BYTES);
            join(node.chunks.append(ids.getLast(), Slices.checksums(bytes), bytes));
            bytes.put(0, new byte[BYTES]);
            return node.further.heldCalls.get() > 0;
        });
        assertTrue(join(node.own.real.holds(ids.getLast())));
        // The duplicate then goes from the data directory, which is the fuller disk.
        node.await(() -> node.chunks.disks().getFirst().usedBytes() > 0);

        node.further.wake();
        node.await(() -> !join(node.own.real.holds(ids.getLast())));
        ids.forEach(node::assertReads);
    }

    @Test
    void aDiskThatHangsWhileItOpensHoldsUpNeitherStartNorStop() throws IOException {
        node.stallMillis = 10;
        node.further.hold("open");
        node.start("node-1", "host:1");
        node.chunks.joinCloud(DiskNode.CLOUD);
        node.await(() -> node.further.heldCalls.get() > 0);
        assertEquals(DiskStatus.State.OPENING, node.state());
        append(node.chunks, id(2), BYTES);
        assertEquals(StorageErrorCode.SERVER_BUSY, assertThrows(StorageException.class, () -> node.assertReads(ID)).error());

        node.passTimeout();
        assertEquals(DiskStatus.State.OFFLINE, node.state());
        assertThrows(ChunkMissingException.class, () -> node.assertReads(ID));
    }

    @Test
    void aDiskThatFailsOrIsUnmountedIsTakenBack() throws IOException {
        startWithChunkOnFurtherDisk();
        node.further.failing = true;
        node.awaitWarning("Input/output error");
        assertEquals(Map.of(), node.chunks.slotDigests());
        node.further.failing = false;
        node.awaitState(DiskStatus.State.IN_USE);

        Path away = Files.move(node.directory.root(), root.resolve("away"));
        Files.createDirectory(node.directory.root());
        node.awaitWarning("is not mounted");
        append(node.chunks, id(2), BYTES);
        assertEquals(List.of(), DurableFiles.list(node.directory.root()));
        Files.move(away, node.directory.root(), StandardCopyOption.ATOMIC_MOVE);
        node.awaitState(DiskStatus.State.IN_USE);
        node.assertReads(ID);
    }

    @Test
    void aStartReadsItsDisksWithoutGroup0DespiteDamagedMarkersButLetsNoNewCloudSweepThem() throws IOException {
        startWithChunkOnFurtherDisk();
        node.stop();
        DiskMarker marker = node.directory.marker().orElseThrow();
        Files.writeString(node.directory.root().resolve("lazuli-disk"), "damaged");
        Files.writeString(node.directory.root().resolve("lazuli-disk.copy"), "");
        node.start("node-1", "host:1");
        node.awaitState(DiskStatus.State.IN_USE);
        node.assertReads(ID);
        assertTrue(node.directory.hasMarker(marker));

        assertEquals(0, join(node.chunks.drop(ID.group(), NamedRuns.none(), Long.MAX_VALUE)).droppedChunks());
        node.chunks.joinCloud(new UUID(9, 9));
        assertEquals(0, join(node.chunks.drop(ID.group(), NamedRuns.none(), Long.MAX_VALUE)).droppedChunks());
        node.awaitWarning("belongs to another cloud");
    }

    @Test
    void strangersOfTheSameNameLeaveADiskUntouchedAndItsNodeTakesItBackWithoutItsDataDirectory() throws IOException {
        startWithChunkOnFurtherDisk();
        node.stop();
        List<String> before = filesOfDisk();
        startEmpty("node-1", "host:1", new UUID(9, 9));
        node.awaitWarning("belongs to another cloud");
        startEmpty("node-1", "host:2", DiskNode.CLOUD);
        node.awaitWarning("belongs to another node");
        assertEquals(before, filesOfDisk());

        startEmpty("generated-name", "host:1", DiskNode.CLOUD);
        node.awaitState(DiskStatus.State.IN_USE);
        node.assertReads(ID);
    }

    @Test
    void aCopyOfTheDataDirectoryGetsTheDiskOnlyWhenTheOriginalIsGone() throws IOException {
        node.startAndJoin();
        node.stop();
        Path copy = Files.createDirectory(root.resolve("copy"));
        Files.copy(node.data.resolve(DiskInventory.FILE), copy.resolve(DiskInventory.FILE));
        DiskOwnership ownership = new DiskOwnership(copy, new NodeId("node-1"), "host:1", false);
        assertThrows(DiskRefusedException.class, () -> ownership.check(node.directory));

        DurableFiles.deleteTree(node.data);
        assertEquals(copy.toString(), ownership.check(node.directory).owner().orElseThrow().dataDirectory());
    }

    @Test
    void emptyingDoesNotEndWhileAnExtentIsUnread() throws IOException {
        startWithChunkOnFurtherDisk();
        node.stop();
        Path unreadable = node.directory.chunkDirectories().getFirst().resolve("extents/00000063-0000000000000001.chunks");
        Files.createDirectories(unreadable.resolve("content"));
        node.startAndJoin();
        node.directory.orderEmptying();

        node.awaitWarning(unreadable + " could not be read");
        assertEquals(DiskStatus.State.EMPTYING, node.state());
        assertTrue(join(node.own.real.holds(ID)));
    }

    @Test
    void emptyingMovesAChunkWhoseReadErrorHasPassed() throws IOException {
        startWithChunkOnFurtherDisk();
        Path chunks = node.directory.chunkDirectories().getFirst();
        Path extent = DurableFiles.list(chunks.resolve("extents")).getFirst();
        byte[] sound = Files.readAllBytes(extent);
        damage(chunks);
        assertThrows(ChunkDamagedException.class, () -> node.assertReads(ID));
        Files.write(extent, sound);

        node.directory.orderEmptying();
        node.await(node.directory::isEmptied);
        node.assertReads(ID);
        assertEquals(Map.of(), DiskInventory.read(node.data).orElseThrow().paths());
    }

    @Test
    void aCopyInAFailingDataDirectoryIsReadButReplacesNoOther() throws IOException {
        startWithChunkOnFurtherDisk();
        node.own.failing = true;
        node.further.capacityBytes = 1 << 20;
        node.start("node-1", "host:1");
        append(node.own.real, ID, BYTES);
        append(node.own.real, id(2), BYTES);
        node.chunks.joinCloud(DiskNode.CLOUD);

        node.await(() -> !join(node.own.real.holds(ID)));
        join(node.chunks.readDurable(ID, node.buffers)).buffer().release();
        assertThrows(ChunkMissingException.class, () -> join(node.chunks.readDurable(id(2), node.buffers)));
        node.assertReads(id(2));
    }

    @Test
    void aDiskThatTakesNoWritesIsReadOnlyByARecovery() throws IOException {
        startWithChunkOnFurtherDisk();
        Path chunks = node.directory.chunkDirectories().getFirst();
        node.further.afterPolls.add(() -> obstruct(chunks.resolve("probe")));
        node.awaitState(DiskStatus.State.OFFLINE);
        assertThrows(ChunkMissingException.class, () -> node.assertReads(ID));

        node.stop();
        try (RecoveredChunks recovered = new RecoveredChunks(root.resolve("scratch"), DiskNode.CHUNKS.local())) {
            recovered.add(chunks);
            assertTrue(recovered.holds(ID));
        }
    }

    @Test
    void oneFailedPollLeavesADiskOpen() throws IOException {
        node.startAndJoin();
        LocalChunks opened = node.further.real;
        Path copy = node.directory.root().resolve("lazuli-disk.copy");
        CompletableFuture<LocalChunks> later = new CompletableFuture<>();
        node.further.afterPolls.addAll(List.of(
                () -> obstruct(copy), () -> assertTrue(copy.toFile().delete()), () -> later.complete(node.further.real)));
        assertSame(opened, join(later));
    }

    @Test
    void aNewDiskIsTakenOnlyWhenGroup0HasConfirmedTheCloud() throws IOException {
        new DiskInventory(new UUID(9, 9), new UUID(3, 3), Map.of()).write(Files.createDirectories(node.data));
        List<String> before = filesOfDisk();
        node.start("node-1", "host:1");
        node.awaitWarning("waits for group 0");
        assertEquals(before, filesOfDisk());

        node.chunks.joinCloud(DiskNode.CLOUD);
        node.awaitState(DiskStatus.State.IN_USE);
    }

    @Test
    void theInventoryOutlivesAStartWithoutDisksButNotOneWithoutReplicas() throws IOException {
        node.startAndJoin();
        node.stop();
        NodeId name = new NodeId("node-1");
        MultiDiskChunks.open(node.data.resolve("chunks"), DiskNode.CHUNKS.local(), new DiskSettings(List.of(), 1, 1, 1, 1, 1),
                new DiskOwnership(node.data, name, "host:1", false), Clock.system(), node.warnings).close();
        assertTrue(DiskInventory.read(node.data).orElseThrow().paths().containsValue(node.directory.root().toString()));

        assertTrue(new DiskOwnership(node.data, name, "host:1", true).cloudId().isEmpty());
        assertTrue(new DiskOwnership(node.data, name, "host:1", false).cloudId().isEmpty(), "at the next start");
    }

    /** Makes reads and writes of the file fail, also for root. */
    private static void obstruct(Path file) {
        assertTrue(file.toFile().delete() && file.toFile().mkdir());
    }

    private void startWithChunkOnFurtherDisk() throws IOException {
        node.startAndJoin();
        append(node.further.real, ID, BYTES);
    }

    private void startEmpty(String name, String raftAddress, UUID cloud) throws IOException {
        node.stop();
        DurableFiles.deleteTree(node.data);
        node.start(name, raftAddress);
        node.chunks.joinCloud(cloud);
    }

    private List<String> filesOfDisk() throws IOException {
        try (Stream<Path> files = Files.walk(node.directory.root())) {
            return files.sorted().map(Path::toFile).map(file -> file + " " + file.length() + " " + file.lastModified()).toList();
        }
    }

    private static void damage(Path chunks) throws IOException {
        Path extent = DurableFiles.list(chunks.resolve("extents")).getFirst();
        try (FileChannel file = FileChannel.open(extent, StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.allocate(100), BYTES / 2);
        }
    }

    private record LossCounter(AtomicInteger losses) implements LocalChunks.FaultListener {
        @Override
        public void damaged(ChunkId id) {
            throw new AssertionError(id + " is not damaged");
        }

        @Override
        public void lost(int group) {
            losses.incrementAndGet();
        }
    }
}
