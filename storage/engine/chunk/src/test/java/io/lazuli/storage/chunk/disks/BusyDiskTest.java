package io.lazuli.storage.chunk.disks;

import static io.lazuli.storage.chunk.disks.DiskNode.id;
import static io.lazuli.storage.chunk.disks.DiskNode.join;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.NodeWarnings;
import io.lazuli.storage.chunk.ChunkId;
import io.lazuli.storage.chunk.Slices;
import io.lazuli.storage.chunk.Slots;
import io.lazuli.storage.chunk.local.LocalChunks;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BusyDiskTest {

    private static final DiskSettings SETTINGS = new DiskSettings(List.of(Path.of("/disk")), 1, 20_000, 20_000, 5, 10);

    @Test
    void aCallIsStuckOnlyWhileNoEarlierOneIsAnswered() {
        GuardedDisk disk = new GuardedDisk(null, SETTINGS, null);
        List<CompletableFuture<Boolean>> backlog = Stream.generate(CompletableFuture<Boolean>::new).limit(30).toList();
        backlog.forEach(answer -> disk.ask(chunks -> answer, false));
        for (CompletableFuture<Boolean> answer : backlog.subList(0, 28)) {
            answer.complete(true);
            assertEquals(1_000, disk.age(1_000, 0));
        }
        assertTrue(disk.isStalled());

        backlog.getLast().complete(true);
        assertEquals(2_000, disk.age(1_000, 0));
    }

    @Test
    void aSlowDiskGetsNoChunksAndIsSearchedOnlyIfItMayHaveOne(@TempDir Path root) throws IOException {
        TroubledDisk troubled = new TroubledDisk();
        troubled.problem = "slow";
        troubled.capacityBytes = 1L << 60;
        Map<Object, CompletableFuture<Boolean>> lookups = new ConcurrentHashMap<>();
        try (LocalChunks fast = new TroubledDisk().open(root.resolve("fast"), new NodeWarnings());
                LocalChunks slow = troubled.open(root.resolve("slow"), new NodeWarnings())) {
            DiskSet disks = new DiskSet();
            disks.add(new OpenDisk(fast));
            disks.add(new OpenDisk(withLookups(slow, lookups)));
            disks.all().forEach(OpenDisk::sample);
            disks.suspectSlots().clear();
            List<ChunkId> ids = List.of(id(1), id(2), id(3));
            for (ChunkId id : ids) {
                ByteBuffer bytes = DiskNode.content(id, 10);
                join(new DiskAppender(disks, SETTINGS).append(id, Slices.checksums(bytes), bytes));
            }
            assertEquals(ids, join(fast.heldAmong(ids)));

            lookups.get(id(1)).complete(false);
            assertEquals(Set.of(), disks.suspectSlots());
            lookups.get(id(2)).complete(true);
            lookups.get(id(3)).completeExceptionally(new IOException("no answer"));
            assertEquals(Set.of(Slots.of(id(2)), Slots.of(id(3))), disks.suspectSlots());
        }
    }

    /** Leaves it to the test to answer {@code holds}. */
    private static LocalChunks withLookups(LocalChunks chunks, Map<Object, CompletableFuture<Boolean>> lookups) {
        return (LocalChunks) Proxy.newProxyInstance(LocalChunks.class.getClassLoader(), new Class<?>[] {LocalChunks.class},
                (proxy, method, arguments) -> method.getName().equals("holds")
                        ? lookups.computeIfAbsent(arguments[0], id -> new CompletableFuture<>())
                        : method.invoke(chunks, arguments));
    }
}
