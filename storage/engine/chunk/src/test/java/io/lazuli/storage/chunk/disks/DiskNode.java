package io.lazuli.storage.chunk.disks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.NodeId;
import io.lazuli.kernel.NodeWarnings;
import io.lazuli.kernel.files.DiskDirectory;
import io.lazuli.kernel.files.DiskMarker;
import io.lazuli.storage.chunk.ChunkId;
import io.lazuli.storage.chunk.ChunkPart;
import io.lazuli.storage.chunk.DiskStatus;
import io.lazuli.storage.chunk.PooledBuffers;
import io.lazuli.storage.chunk.Slices;
import io.lazuli.storage.chunk.local.LocalChunks;
import io.lazuli.storage.chunk.node.ChunkSettings;
import io.lazuli.storage.model.ChunkRun;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** A node with a data directory and one further disk. Its time limits pass only by {@link #passTimeout}. */
final class DiskNode implements AutoCloseable {

    static final ChunkSettings CHUNKS = ChunkSettings.of(ConfigFactory.load());
    static final UUID CLOUD = new UUID(1, 1);
    private static final long TIMEOUT_MILLIS = 600_000;
    private static final long PATIENCE_SECONDS = 120;

    final TroubledDisk own = new TroubledDisk();
    final TroubledDisk further = new TroubledDisk();
    final NodeWarnings warnings = new NodeWarnings();
    final PooledBuffers buffers = CHUNKS.buffers();
    final DiskDirectory directory;
    final Path data;
    long stallMillis = TIMEOUT_MILLIS;
    MultiDiskChunks chunks;

    DiskNode(Path root) throws IOException {
        data = root.resolve("data");
        directory = new DiskDirectory(Files.createDirectories(root.resolve("disk")));
        directory.write(DiskMarker.blank(new UUID(2, 2)));
    }

    /** Starts or restarts the node, without group 0. */
    void start(String name, String raftAddress) throws IOException {
        stop();
        chunks = new MultiDiskChunks(own.open(data.resolve("chunks"), warnings), further::open,
                new DiskSettings(List.of(directory.root()), 1L << 40, TIMEOUT_MILLIS, TIMEOUT_MILLIS, 5, stallMillis),
                new DiskOwnership(data, new NodeId(name), raftAddress, false), Clock.system(), warnings);
    }

    void startAndJoin() throws IOException {
        start("node-1", "host:1");
        chunks.joinCloud(CLOUD);
        awaitState(DiskStatus.State.IN_USE);
    }

    void stop() {
        if (chunks != null) {
            chunks.close();
        }
    }

    void passTimeout() {
        chunks.furtherDisks().getFirst().age(TIMEOUT_MILLIS);
    }

    DiskStatus.State state() {
        return chunks.disks().get(1).state();
    }

    void awaitState(DiskStatus.State state) {
        await(() -> chunks.disks().stream().skip(1).anyMatch(disk -> disk.state() == state));
    }

    void awaitWarning(String phrase) {
        await(() -> warnings.current().toString().contains(phrase));
    }

    void await(BooleanSupplier condition) {
        long deadlineNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
        while (!condition.getAsBoolean()) {
            assertTrue(System.nanoTime() < deadlineNanos, () -> chunks.disks() + " " + warnings.current());
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
        }
    }

    void assertReads(ChunkId id) {
        ChunkPart part = join(chunks.read(id, 0, ChunkRun.CHUNK_BYTES, buffers));
        assertEquals(content(id, part.chunkBytes()), part.buffer().bytes());
        part.buffer().release();
    }

    static ChunkId id(int number) {
        return new ChunkId(number % 2, 1_000 + number, number, 0);
    }

    static ByteBuffer content(ChunkId id, int length) {
        byte[] bytes = new byte[length];
        new Random(id.hashCode()).nextBytes(bytes);
        return ByteBuffer.allocateDirect(length).put(bytes).flip();
    }

    static void append(LocalChunks target, ChunkId id, int length) {
        ByteBuffer bytes = content(id, length);
        join(target.append(id, Slices.checksums(bytes), bytes));
    }

    static <T> T join(CompletionStage<T> stage) {
        try {
            return stage.toCompletableFuture().orTimeout(PATIENCE_SECONDS, TimeUnit.SECONDS).join();
        } catch (CompletionException e) {
            throw Failures.unchecked(e.getCause());
        }
    }

    @Override
    public void close() {
        stop();
        further.wake();
        buffers.close();
        try {
            chunks.furtherDisks().getFirst().awaitEnd(Duration.ofSeconds(PATIENCE_SECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
