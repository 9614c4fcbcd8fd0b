package io.lazuli.systemtest.spread;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.cli.local.Processes;
import io.lazuli.systemtest.support.WatchedCommand;
import io.lazuli.testing.Await;
import io.lazuli.testing.Cloud;
import io.lazuli.testing.Output;
import io.lazuli.testing.TestCloud;
import io.lazuli.testing.process.LazuliCloud;
import io.lazuli.testing.process.SystemCommands;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.LongForm;
import io.lazuli.testsupport.TestSeed;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Two of five nodes are killed at once, while chunks move to the fifth, a backup runs, and clients write and read. */
@Tag(Area.SPREAD)
@Isolated("It runs five node processes under load.")
class SpreadFaultIT {

    private static final List<String> NODES = List.of("node-1", "node-2", "node-3", "node-4", "node-5");
    private static final List<String> FIRST_NODES = NODES.subList(0, 4);
    private static final int COPIES = 3;
    private static final int FIRST_BLOBS = LongForm.choose(400, 4_000);
    private static final int WRITES_PER_SECOND = LongForm.choose(2, 10);
    private static final int READS_PER_SECOND = LongForm.choose(6, 30);
    private static final int WRITES_PER_STEP = LongForm.choose(10, 200);
    /** The backup is slowed down to this duration, so that the kill comes in its middle. */
    private static final int BACKUP_SECONDS = 30;
    /**
     * Five nodes get as few groups as they can, which is two. The moves would take minutes at their rate. A node that is short of
     * CPU time, or paused for a copy of its directory, counts neither as slow nor as dead.
     */
    private static final String OPTIONS = "-Dlazuli.store.max-groups=1 -Dlazuli.cluster.acceptable-pause=10s"
            + " -Dlazuli.chunk.replication.compare-interval=2s -Dlazuli.chunk.replication.settle=2s"
            + " -Dlazuli.chunk.replication.slow-after=2s"
            + " -Dlazuli.chunk.replication.rebalance-per-second=" + LongForm.choose("128KiB", "1MiB");

    private final long startNanos = System.nanoTime();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path files;
    private LazuliCloud cloud;
    private RatedBlobs blobs;
    private List<String> victims;
    private List<String> survivors;

    /**
     * A backup needs all rows, so each group must keep its majority. The short form prefers the node with the backup's checkpoint
     * and the one with the copies that have just moved.
     */
    private void chooseVictims(JsonNode status) {
        List<String> shuffled = new ArrayList<>(NODES);
        Collections.shuffle(shuffled, new Random(TestSeed.get()));
        List<String> order = LongForm.choose(List.of("node-1", "node-5", "node-4", "node-3", "node-2"), shuffled);
        List<List<String>> groups =
                status.path("groups").valueStream().map(group -> group.path("replicas").findValuesAsText("node")).toList();
        victims = order.stream().skip(1).map(second -> List.of(order.getFirst(), second))
                .filter(pair -> groups.stream().allMatch(voters -> voters.size() == NODES.size() || !voters.containsAll(pair)))
                .findFirst().orElseThrow();
        survivors = NODES.stream().filter(node -> !victims.contains(node)).toList();
        log("the voters are " + groups);
    }

    @Test
    void noAcknowledgedByteIsLostWhenTwoOfFiveNodesDieDuringMovesAndABackup() throws Exception {
        try (LazuliCloud started = LazuliCloud.start(FIRST_NODES.size(), OPTIONS);
                RatedBlobs load = new RatedBlobs(started, FIRST_NODES, TestSeed.get())) {
            cloud = started;
            blobs = load;
            cloud.keepLogs();
            awaitChunks("four nodes hold slots", chunks -> isComplete(chunks, FIRST_NODES));
            blobs.write(FIRST_BLOBS);
            aRestartMovesNoOlderBytes();
            chunksBeginToMoveToAFifthNode();
            chooseVictims(cloud.awaitStatus("no replica moves", status -> Cloud.isWhole(status, NODES.size(), NODES.size())
                    && status.at("/groups/1/replicas").size() == COPIES));

            blobs.sendTo(cloud, FIRST_NODES.stream().filter(survivors::contains).toList());
            blobs.start(WRITES_PER_SECOND, READS_PER_SECOND);
            blobs.awaitSuccesses(WRITES_PER_STEP);
            List<Integer> beforeBackup = blobs.acknowledged();
            try (WatchedCommand backup = new WatchedCommand(cloud, Map.of(),
                    "backup", path("backup"), "--rate", Long.toString(blobs.acknowledgedBytes() / BACKUP_SECONDS))) {
                killDuringMovesAnd(backup);
                theSurvivorsServeAllBlobs();
                backup.result();
            }
            List<Integer> beforeCopies = blobs.acknowledged();
            copyDirectoriesOfSurvivors();
            theSurvivorsRepairToThreeCopies();
            assertEquals(List.of(), blobs.wrongAnswers());

            cloud.killAtOnce(survivors);
            aRestoreHas(beforeBackup);
            aRecoveryHas(beforeCopies);
            cloud.deleteLogs();
        }
    }

    private void aRestartMovesNoOlderBytes() {
        String restarted = FIRST_NODES.getLast();
        JsonNode before = awaitComparison("the chunks are at rest", this::areFirstNodesAtRest);
        cloud.kill(restarted);
        awaitDown(List.of(restarted));
        awaitComparison("the others have compared without it", chunks -> byNode(chunks, "chunks").size() == COPIES);
        cloud.up();
        JsonNode after = awaitComparison("the chunks are at rest after the restart", this::areFirstNodesAtRest);

        Map<String, Long> fetchedBefore = new HashMap<>(byNode(before, "fetchedChunks"));
        fetchedBefore.put(restarted, 0L);
        assertEquals(fetchedBefore, byNode(after, "fetchedChunks"));
        assertEquals(byNode(before, "chunks"), byNode(after, "chunks"));
    }

    private boolean areFirstNodesAtRest(JsonNode chunks) {
        return isComplete(chunks, FIRST_NODES) && chunks.at("/placement/moves").isEmpty()
                && copiesOnFirstNodes(chunks) == COPIES * blobs.acknowledgedChunks();
    }

    private void chunksBeginToMoveToAFifthNode() {
        cloud.growTo(NODES.size());
        cloud.awaitStatus("group 0 has five voters", status -> Cloud.isWhole(status, NODES.size(), NODES.size())
                && status.at("/groups/0/replicas").size() == NODES.size());
        awaitChunks("the first nodes drop copies that have moved",
                chunks -> isComplete(chunks, NODES) && copiesOnFirstNodes(chunks) < COPIES * blobs.acknowledgedChunks());
    }

    private void killDuringMovesAnd(WatchedCommand backup) throws IOException {
        long fetchedBefore = fetchedByFifthNode(awaitChunks("chunks move", SpreadFaultIT::isRebalancing));
        backup.await("container " + Cloud.ACCOUNT + "/" + RatedBlobs.CONTAINER);
        awaitChunks("chunks have moved during the backup, and more are to move",
                chunks -> isRebalancing(chunks) && fetchedByFifthNode(chunks) > fetchedBefore);
        assertEquals(List.of(), blobs.failures(), "requests that failed during the moves");
        cloud.killAtOnce(victims);
        assertTrue(backup.isRunning(), "the backup had ended before the kill");
        log("killed " + victims);
    }

    private void theSurvivorsServeAllBlobs() {
        awaitDown(victims);
        blobs.awaitSuccesses(WRITES_PER_STEP);
        blobs.write(WRITES_PER_STEP);
        RatedBlobs.assertAreIn(cloud, survivors.getFirst(), blobs.acknowledged());
        log("the survivors serve all blobs");
    }

    /** The copies are from before the repair, so the recovery must combine them. */
    private void copyDirectoriesOfSurvivors() throws IOException {
        awaitChunks("no survivor has all chunks", chunks -> byNode(chunks, "chunks").size() == survivors.size()
                && Collections.max(byNode(chunks, "chunks").values()) < blobs.acknowledgedChunks());
        long[] pids = survivors.stream().mapToLong(cloud::pid).toArray();
        SystemCommands.signal("STOP", pids);
        try {
            for (String node : survivors) {
                SystemCommands.run("cp", "-a", cloud.data().resolve(node).toString(), path(node));
            }
        } finally {
            SystemCommands.signal("CONT", pids);
        }
    }

    private void theSurvivorsRepairToThreeCopies() {
        for (String victim : victims) {
            // The command is refused while the nodes elect a leader after their pause.
            AtomicReference<Output> answer = new AtomicReference<>();
            Await.until(() -> victim + " is replaced: " + answer.get(), Await.PATIENCE, () -> {
                answer.set(cloud.run("node", "replace", victim));
                return answer.get().status() == 0;
            });
        }
        awaitComparison("the repair has ended under load", chunks -> isComplete(chunks, survivors));
        blobs.stop();
        // Writes without an answer may have left further chunks.
        awaitComparison("each survivor has all chunks", chunks -> isComplete(chunks, survivors)
                && byNode(chunks, "contentBytes").values().stream().distinct().count() == 1
                && Collections.min(byNode(chunks, "chunks").values()) >= blobs.acknowledgedChunks());
        RatedBlobs.assertAreIn(cloud, survivors.getLast(), blobs.acknowledged());
    }

    private void aRestoreHas(List<Integer> numbers) {
        try (Cloud restored = TestCloud.start(1)) {
            restored.command("restore", path("backup"));
            RatedBlobs.assertAreIn(restored, "node-1", numbers);
        }
        log("the restored cloud has all " + numbers.size() + " blobs");
    }

    /** The recovered node takes the ports of the dead cloud. */
    private void aRecoveryHas(List<Integer> numbers) throws IOException {
        String report = SystemCommands.run(LazuliCloud.launcher().toString(), "recover", "--to", path("recovered"), "--confirm",
                "--from", path(survivors.get(0)), path(survivors.get(1)), path(survivors.get(2)));
        assertTrue(report.contains("without a copy: 0"), report);
        try (LazuliCloud recovered = new LazuliCloud(files.resolve("recovered"), 1, OPTIONS)) {
            recovered.keepLogs();
            recovered.up();
            RatedBlobs.assertAreIn(recovered, "node-1", numbers);
            recovered.deleteLogs();
        }
        log("the recovered cloud has all " + numbers.size() + " blobs");
    }

    private void awaitDown(List<String> dead) {
        cloud.awaitStatus("the cluster has removed " + dead, status -> status.path("nodes").valueStream()
                .filter(node -> dead.contains(node.path("id").asText()))
                .allMatch(node -> node.path("state").asText().equals("down")));
    }

    /** As {@link #awaitChunks}, but all nodes that answer must also have compared their chunks since this call. */
    private JsonNode awaitComparison(String what, Predicate<JsonNode> condition) {
        long sinceMillis = System.currentTimeMillis();
        return awaitChunks(what,
                condition.and(chunks -> byNode(chunks, "comparedAtMillis").values().stream().allMatch(at -> at > sinceMillis)));
    }

    private JsonNode awaitChunks(String what, Predicate<JsonNode> condition) {
        AtomicReference<Optional<JsonNode>> last = new AtomicReference<>();
        Await.until(() -> what + ": " + last.get(), Await.PATIENCE, () -> {
            // Each question makes work for all nodes.
            Processes.pauseLong();
            last.set(cloud.asked("/chunks"));
            return last.get().filter(condition).isPresent();
        });
        JsonNode chunks = last.get().orElseThrow();
        log(what + ": chunks " + chunks.path("nodes").findValuesAsText("chunks") + ", moves " + chunks.at("/placement/moves"));
        return chunks;
    }

    /** Returns whether exactly these nodes hold slots and answer, and none has anything to repair. */
    private static boolean isComplete(JsonNode chunks, List<String> holders) {
        return chunks.at("/placement/complete").asBoolean() && byNode(chunks, "chunks").size() == holders.size()
                && chunks.at("/placement/members").valueStream().filter(member -> member.path("slots").asInt() > 0)
                        .map(member -> member.path("node").asText()).sorted().toList().equals(holders);
    }

    private static boolean isRebalancing(JsonNode chunks) {
        return byNode(chunks, "chunks").size() == NODES.size() && chunks.at("/placement/moves").valueStream()
                .anyMatch(move -> move.path("kind").asText().equals("rebalance") && move.path("pendingBytes").asLong() > 0);
    }

    private static long fetchedByFifthNode(JsonNode chunks) {
        return byNode(chunks, "fetchedChunks").get(NODES.getLast());
    }

    private static long copiesOnFirstNodes(JsonNode chunks) {
        return FIRST_NODES.stream().mapToLong(byNode(chunks, "chunks")::get).sum();
    }

    /** Returns a field of each node that has answered. */
    private static Map<String, Long> byNode(JsonNode chunks, String field) {
        return chunks.path("nodes").valueStream().filter(node -> node.path("answered").asBoolean())
                .collect(Collectors.toMap(node -> node.path("node").asText(), node -> node.required(field).asLong()));
    }

    private String path(String name) {
        return files.resolve(name).toString();
    }

    private void log(String event) {
        System.out.println(TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos) + " s, " + blobs + ": " + event);
    }
}
