package io.lazuli.volume.backup;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.fabric.volume.Volume;
import io.lazuli.fabric.volume.VolumeCatalog;
import io.lazuli.fabric.volume.VolumeHome;
import io.lazuli.kernel.ManualClock;
import io.lazuli.kernel.pacing.Backoff;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.role.VolumeMount;
import io.lazuli.storage.store.MemoryRowStore;
import io.lazuli.volume.keeper.SnapshotEndpoint.Reply;
import io.lazuli.volume.store.ChangeHints;
import io.lazuli.volume.store.StoredVolumes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Each volume has a node of its own, whose name is also its token. */
class BackupSnapshotsTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final VolumeCatalog catalog = new StoredVolumes(new MemoryRowStore(), new ChangeHints());
    private final ManualClock clock = new ManualClock(1_000_000);
    private final List<String> asked = new ArrayList<>();

    @Test
    void allHoldersAreAskedBeforeAnyIsAwaitedAndShareOneTimeout() {
        Volume first = heldBy("a");
        Volume second = heldBy("b");
        heldBy("c");
        release(heldBy("d"));

        Map<String, String> causes = take(node -> {
            clock.advanceMillis(asked.size() == 3 ? TIMEOUT.toMillis() : 0);
            return node.equals("c") ? confirmed(node) : new CompletableFuture<>();
        });

        assertEquals(List.of("a", "b", "c"), asked);
        assertEquals(Set.of(first.id(), second.id()), causes.keySet());
        assertTrue(causes.get(first.id()).contains("a has not finished a snapshot within 120 s"), causes.toString());
    }

    @Test
    void aFailureIsRetriedAFewTimes() {
        Volume full = heldBy("a");
        heldBy("b");

        Map<String, String> causes = take(node -> node.equals("b") && Collections.frequency(asked, "b") > 1 ? confirmed(node)
                : completedFuture(Reply.failed("it is full")));

        assertEquals(Map.of(full.id(), "it is full"), causes);
        assertEquals(BackupSnapshots.MAX_ATTEMPTS, Collections.frequency(asked, "a"));
        assertEquals(2, Collections.frequency(asked, "b"));
    }

    @Test
    void aTimeoutDoesNotHideTheFailureBeforeIt() {
        Volume full = heldBy("a");

        Map<String, String> causes = take(node -> {
            clock.advanceMillis(TIMEOUT.toMillis() / 2);
            return asked.size() == 1 ? completedFuture(Reply.failed("it is full")) : new CompletableFuture<>();
        });

        assertEquals(Map.of(full.id(), "it is full"), causes);
    }

    @Test
    void aMoveMeanwhileHasStoredAllButAFailoverHasNot() {
        Map<String, Volume> volumes = Map.of("moves", heldBy("moves"), "dead", heldBy("dead"));

        Map<String, String> causes = take(node -> {
            release(volumes.get(node));
            return completedFuture(node.equals("dead") ? Reply.failed("it is away") : new Reply(List.of(), ""));
        });

        assertEquals(Map.of(volumes.get("dead").id(), "it is away"), causes);
    }

    @Test
    void aLostDirectoryIsNamed() {
        Volume lost = heldBy("a");
        catalog.update(lost, volume -> volume.withHome(volume.home().withLost("its directory is missing")));

        String cause = take(node -> completedFuture(new Reply(List.of(), ""))).get(lost.id());

        assertTrue(cause.contains("on a: its directory is missing"), cause);
    }

    private Map<String, String> take(Function<String, CompletableFuture<Reply>> replies) {
        return new BackupSnapshots(catalog, (node, instance, timeout) -> {
            asked.add(node);
            return replies.apply(node);
        }, TIMEOUT, Backoff.linear(0, 0), clock).take();
    }

    private static CompletableFuture<Reply> confirmed(String node) {
        return completedFuture(new Reply(List.of(node), ""));
    }

    private Volume heldBy(String node) {
        Volume volume = Volume.create(UUID.randomUUID(), new InstanceKey(node, "web", 0), new VolumeMount("data", "data", 1_000),
                new Volume.Owner("default", 1, 1, 1), 1).withHome(VolumeHome.NONE.claimedBy(node, node));
        catalog.update(volume.instance(), none -> List.of(volume));
        return volume;
    }

    private void release(Volume held) {
        catalog.update(held, volume -> volume.withHome(volume.home().released()));
    }
}
