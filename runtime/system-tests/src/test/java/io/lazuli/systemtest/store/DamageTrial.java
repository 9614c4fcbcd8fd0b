package io.lazuli.systemtest.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.security.AccountSas;
import io.lazuli.security.SigningKey;
import io.lazuli.systemtest.load.RatedWork;
import io.lazuli.systemtest.store.DamagedFile.Damage;
import io.lazuli.testing.process.Launcher;
import io.lazuli.testing.process.LazuliCloud;
import io.lazuli.testing.process.MachineCloud;
import io.lazuli.testing.process.NodeNetwork;
import io.lazuli.testing.process.PowerDisk;
import io.lazuli.testsupport.TestSeed;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** A cloud of one group whose files a test damages, with data that it must keep. It scrubs and compares often. */
final class DamageTrial {

    /** Rows get into tables of RocksDB with each snapshot. */
    static final String MANY_SNAPSHOTS = "-Dlazuli.store.raft.snapshot-after-log=65536";
    static final String RAFT_LOG = "store/group-N/raft/log/N.log";
    static final String ROWS = "store/group-N/rows/rows-N/N.sst";
    static final Duration PATIENCE = Duration.ofSeconds(Integer.getInteger("lazuli.fault.patienceSeconds", 180));

    private static final String OPTIONS = " -Dlazuli.store.max-groups=1 -Dlazuli.store.scrub.interval=4s"
            + " -Dlazuli.store.digest-interval=10s -Dlazuli.chunk.local.scrub-interval=1s"
            + " -Dlazuli.chunk.replication.compare-interval=2s -Dlazuli.chunk.replication.settle=1s ";
    /** Each look asks all nodes. */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);
    private static final int FIRST_PORT_OFFSET = 3_300;

    final MachineCloud cloud;
    final KnownData data;
    final Random random;

    interface Steps {

        void run(DamageTrial trial) throws Exception;
    }

    interface Condition {

        boolean holds() throws IOException;
    }

    private DamageTrial(MachineCloud cloud) throws IOException {
        this.random = new Random(TestSeed.get());
        this.cloud = cloud;
        cloud.form(false);
        await("the cloud is whole", cloud::isWhole);
        this.data = new KnownData(cloud);
    }

    static void run(int nodes, String options, Steps steps) throws Exception {
        run(nodes, options, Optional.empty(), steps);
    }

    /** The nodes' directories are kept if the steps fail. */
    static void run(int nodes, String options, Optional<PowerDisk> disk, Steps steps) throws Exception {
        try (MachineCloud cloud = new MachineCloud(LazuliCloud.launcher(), Collections.nCopies(nodes, MachineCloud.STORAGE),
                NodeNetwork.loopback(nodes, FIRST_PORT_OFFSET), disk, Launcher.nodeOptions(nodes) + OPTIONS + options)) {
            try {
                steps.run(new DamageTrial(cloud));
            } catch (Exception | AssertionError e) {
                cloud.keepLogs();
                throw e;
            }
        }
    }

    /** Whether the condition has come to hold in time. */
    static boolean within(Duration patience, Condition condition) throws IOException {
        long beganNanos = System.nanoTime();
        while (!condition.holds()) {
            if (System.nanoTime() - beganNanos > patience.toNanos()) {
                return false;
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
        return true;
    }

    void await(String what, Condition condition) throws IOException {
        assertTrue(within(PATIENCE, condition), () -> "waited too long until " + what + ": " + cloud.status("node-1"));
    }

    /** Work for clients with a constant rate. */
    RatedWork ratedWork() {
        String until = Instant.now().plus(1, ChronoUnit.DAYS).truncatedTo(ChronoUnit.SECONDS).toString();
        RatedWork work = new RatedWork(cloud, "rated",
                AccountSas.until(until, "bqt", "sco", "rwdlacup").token(MachineCloud.ACCOUNT, SigningKey.ofBase64(cloud.key())));
        work.prepare();
        return work;
    }

    String leader() throws IOException {
        return cloud.status().at("/groups/0/leader").asText();
    }

    /** Changes one bit in the middle of the node's largest file of a kind. */
    DamagedFile changeBit(String node, String kind) throws IOException {
        Path file = DamagedFile.files(cloud.data(node), kind).stream().max(Comparator.comparingLong(one -> one.toFile().length()))
                .orElseThrow(() -> new AssertionError(node + " has no " + kind));
        return DamagedFile.inflict(cloud.data(node), file, Damage.CHANGE, Files.size(file) / 2);
    }

    /** Starts a node that must end, and returns what it has printed. */
    String refusalOf(String node) throws IOException {
        int before = cloud.console(node).length();
        cloud.start(node);
        await(node + " ends or serves", () -> !cloud.runs(node) || cloud.isWhole());
        assertTrue(!cloud.runs(node), () -> node + " serves, and lacks " + data.missing(node));
        return cloud.console(node).substring(before);
    }

    /** What the node's status says of damaged and diverged files of any node. */
    List<String> alarms(String node) {
        return cloud.status(node).stream().flatMap(status -> status.findValues("warnings").stream())
                .flatMap(warnings -> Stream.iterate(0, i -> i < warnings.size(), i -> i + 1).map(i -> warnings.get(i).asText()))
                .filter(DamageTrial::isAlarm).toList();
    }

    /** The same of the node's log, from its first start on. */
    List<String> loggedAlarms(String node) throws IOException {
        return loggedProblems(node).stream().filter(DamageTrial::isAlarm).toList();
    }

    private List<String> loggedProblems(String node) throws IOException {
        Path log = cloud.data(node).resolve("log/node.log");
        // A power cut may leave bytes that are no text.
        String text = Files.exists(log) ? new String(Files.readAllBytes(log), StandardCharsets.UTF_8) : "";
        return text.lines().filter(line -> line.contains("WARN") || line.contains("ERROR")).toList();
    }

    private static boolean isAlarm(String text) {
        return text.contains("damaged") || text.contains("diverged");
    }

    /** The replicas that the node has set aside as damaged or diverged. */
    List<Path> setAside(String node) throws IOException {
        try (Stream<Path> replicas = Files.list(cloud.data(node).resolve("store"))) {
            return replicas.filter(replica -> isAlarm(replica.getFileName().toString())).toList();
        }
    }

    /** Whether all replicas are there, these files are mended, and each node has verified and compared its chunks since then. */
    boolean isSound(List<DamagedFile> damaged, long sinceMillis) throws IOException {
        for (DamagedFile file : damaged) {
            if (file.lingers()) {
                return false;
            }
        }
        Optional<JsonNode> chunks = cloud.ask("node-1", "/chunks");
        return cloud.isWhole() && cloud.ids().stream().allMatch(id -> alarms(id).isEmpty())
                && chunks.isPresent() && LazuliCloud.areBlobsWhole(chunks.get(), cloud.ids().size(), sinceMillis);
    }

    /** A failure quotes the node's log, because that of a {@link PowerDisk} is not kept. */
    void assertNothingIsMissing() throws IOException {
        for (String id : cloud.ids()) {
            List<String> missing = data.missing(id);
            assertEquals(List.of(), missing, id + " has logged " + loggedProblems(id));
        }
    }
}
