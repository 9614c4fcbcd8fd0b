package io.lazuli.volume.snapshot;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.lazuli.fabric.volume.SnapshotRoot;
import io.lazuli.testsupport.TestSeed;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A directory, a second one for restores, and their packs. */
abstract class VolumeFixture {

    /** Small trees take the ways of large ones: events, reading ahead, the spool and many packs. */
    static final Tuning SMALL = new Tuning(64 << 10, 256 << 10, 1 << 30, -1, true, false);

    final Random random = new Random(TestSeed.get());
    final TestWriters writers = new TestWriters();
    final AtomicInteger putsUntilFailure = new AtomicInteger(Integer.MAX_VALUE);
    final MemoryPacks packs = new MemoryPacks() {
        @Override
        public String put(byte[] bytes, int lengthBytes) throws IOException {
            assertFalse(writers.isPaused);
            if (putsUntilFailure.getAndDecrement() <= 0) {
                throw new IOException("the store is away");
            }
            return super.put(bytes, lengthBytes);
        }

        @Override
        public byte[] read(String pack, long offset, int lengthBytes) throws IOException {
            assertFalse(writers.isPaused);
            return super.read(pack, offset, lengthBytes);
        }
    };
    @TempDir
    Path temp;
    Path data;
    Path state;
    Path copy;
    TrackedDirectory tracked;
    TrackedDirectory trackedCopy;
    Optional<SnapshotRoot> base = Optional.empty();
    /** Whether the next snapshots are those of a durable volume. */
    boolean takesHeads;

    @BeforeEach
    void open() throws IOException {
        data = Files.createDirectory(temp.resolve("data"));
        state = Files.createDirectory(temp.resolve("state"));
        copy = Files.createDirectory(temp.resolve("copy"));
        tracked = TrackedDirectory.open(data, state, new VolumeOwners(temp.resolve("ids")), "red", SMALL);
        trackedCopy = TrackedDirectory.open(copy, Files.createDirectory(temp.resolve("copy-state")),
                new VolumeOwners(temp.resolve("copy-ids")), "red", SMALL);
        tracked.keepAttributes();
        trackedCopy.keepAttributes();
    }

    @AfterEach
    void close() throws IOException {
        tracked.close();
        trackedCopy.close();
        TrackedDirectory.deleteTree(data);
        TrackedDirectory.deleteTree(copy);
    }

    void reopen(Tuning tuning) throws IOException {
        reopenWithoutAttributes(tuning);
        tracked.keepAttributes();
    }

    /** As below their format level. */
    void reopenWithoutAttributes(Tuning tuning) throws IOException {
        tracked.close();
        tracked = TrackedDirectory.open(data, state, new VolumeOwners(temp.resolve("ids")), "red", tuning);
    }

    SnapshotRoot capture() throws IOException {
        base = Optional.of(capture(tracked));
        return base.get();
    }

    SnapshotRoot capture(TrackedDirectory directory) throws IOException {
        return TrackedDirectory.capture(List.of(new TrackedDirectory.Source(directory, packs, base, takesHeads)), writers)
                .getFirst();
    }

    /** Returns the bytes that it has stored. */
    long assertRoundTrip() throws IOException {
        long before = packs.putBytes.get();
        trackedCopy.restore(packs, capture());
        Trees.assertSame(Trees.describe(data), copy);
        return packs.putBytes.get() - before;
    }

    SnapshotReader reader() {
        return new SnapshotReader(packs, base.orElseThrow());
    }

    byte[] stored(String path) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        reader().copyFile(path, out);
        return out.toByteArray();
    }

    Path writeFile(String path, int lengthBytes) throws IOException {
        Files.createDirectories(data.resolve(path).getParent());
        return Files.write(data.resolve(path), Trees.bytes(random, lengthBytes));
    }

    void changeAtRandom(int changes) throws IOException {
        for (int i = 0; i < changes; i++) {
            Trees.changeAtRandom(data, random, true);
        }
    }

    void collectGarbage() throws IOException {
        packs.packs.keySet().retainAll(reader().packs());
    }
}
