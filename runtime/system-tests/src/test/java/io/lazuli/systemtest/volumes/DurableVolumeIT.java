package io.lazuli.systemtest.volumes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.api.ApiJson;
import io.lazuli.api.volume.VolumeApi;
import io.lazuli.systemtest.support.SealedMachine;
import io.lazuli.testing.Await;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.LongForm;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The fault run of durable volumes, on three nodes that are not root. Rows and Git pushes arrive at constant rates through all
 * three gateways. The program never syncs. The long form has five faults of each kind, and prints the gaps between answers.
 */
@Tag(Area.FAILOVER)
@Needs({Prerequisite.NAMESPACES, Prerequisite.ROUTER, Prerequisite.PYTHON, Prerequisite.CURL, Prerequisite.GIT,
        Prerequisite.LOOP_DEVICES})
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(value = 40, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class DurableVolumeIT {

    private static final String NAME = "numbered";
    private static final List<Integer> NODES = List.of(1, 2, 3);
    /** The firewall tells the sockets of a node by its group. Gateways and instances stay reachable, which is the worst case. */
    private static final int FIRST_GROUP = 65_520;
    private static final String OPEN_PORTS = "{ 10088, 10188, 10288, 20000-24999 }";

    @AutoClose
    private static SealedMachine machine;
    private static Process writers;

    @RegisterExtension
    final AfterEachCallback keepLogs = test -> test.getExecutionException().ifPresent(failure -> machine.noteFailure());

    enum Fault { KILL, PAUSE, CUT_OUTWARDS, CUT_INWARDS, CUT_BOTH_WAYS, POWER_CUT }

    @BeforeAll
    static void start() throws IOException {
        machine = new SealedMachine("lazuli-durable", "-Dlazuli.volumes.failover-backoff-window=0");
        up(1);
        for (int node : NODES) {
            machine.runAsRoot("sh", "-c", "truncate -s 1G disk-$0 && PATH=/usr/sbin:/sbin mkfs.ext4 -q disk-$0 && mkdir -p $1"
                    + " && mount -o loop disk-$0 $1 && chown 65534 $1", "" + node, "cloud/node-" + node + "/volumes");
        }
        for (int node : List.of(2, 3)) {
            end(node, "TERM");
            up(node);
        }
        Path sources = Path.of("src/test/resources/volumes");
        Files.copy(sources.resolve("numbered.py"), machine.folder(NAME).resolve("numbered.py"));
        Files.copy(sources.resolve("writers.py"), machine.home().resolve("writers.py"));
        Files.writeString(machine.folder(NAME).resolve("Procfile"), "web: python3 numbered.py\n");
        SealedMachine.Result deploy =
                machine.tryLazuli("deploy apps/numbered --volume data --durable --set PULSE=" + machine.home().resolve("pulse"));
        assertTrue(deploy.status() == 0 && !deploy.error().contains("warning"), deploy.toString());
        writers = machine.start("python3 writers.py " + NAME + ".localhost 10088 10188 10288");
        ask("progress");
    }

    @ParameterizedTest
    @EnumSource
    @Order(1)
    void theApplicationGoesOnElsewhereWithAllThatItHasAnswered(Fault fault) throws IOException {
        for (int round = 0; round < LongForm.choose(1, 5); round++) {
            int node = awaitReady();
            ask("progress");
            strike(fault, node);
            Await.until("the volume has another node", () -> Optional.ofNullable(volume(other(node)).node())
                    .filter(holder -> !holder.equals("node-" + node)).isPresent());
            System.out.println(fault + " of node-" + node + ": " + ask("progress"));
            assertTrue(status(other(node)).contains("has failed over from node-" + node));
            heal(fault, node);
            assertNotEquals(node, awaitReady());
            assertNothingLost();
        }
    }

    @Test
    @Order(2)
    void anApplicationWhoseNodeIsRemovedOverABrokenLinkIsNamedWithTheRemedy() throws IOException {
        Files.writeString(machine.folder("plain").resolve("service.conf"),
                "roles.idle { kind = worker, instances = 3, command = [sleep, 9999], volumes.data = on }");
        machine.lazuli("deploy apps/plain");
        // These are the ports of node-3 for other nodes.
        cut(2, "tcp dport { 25720, 26200, 26250 }");
        Await.until("status names the application", () -> status(1).lines().anyMatch(line -> line.contains("volume plain/idle/")
                && line.contains("removes again and again over a broken link")));
        assertTrue(status(1).contains("lazuli node drain node-"));
        heal(Fault.CUT_OUTWARDS, 3);
        machine.lazuli("rm plain --purge --yes");
        assertNothingLost();
    }

    @Test
    @Order(3)
    void anAnnouncedRestartCausesNoFailoverAndAPersonIsWarnedOfOne() throws IOException {
        int node = awaitReady();
        end(node, "TERM");
        Await.until("the instance waits", () -> machine.tryLazuli("ps " + NAME + endpoint(other(node))).out()
                .contains("unless that node returns within minutes"));
        SealedMachine.Result unconfirmed = machine.tryLazuli("volume failover " + NAME + endpoint(other(node)));
        assertTrue(unconfirmed.status() != 0 && unconfirmed.error().contains("may still serve"), unconfirmed.toString());
        up(node);
        assertEquals(node, awaitReady());
        assertNothingLost();
    }

    @Test
    @Order(4)
    void withoutAMajorityTheProgramFreezesAndThawsAfterwards() throws IOException {
        int node = awaitReady();
        String run = machine.run("tail", "-n", "1", "pulse");
        List<Integer> others = NODES.stream().filter(one -> one != node).toList();
        for (int other : others) {
            end(other, "KILL");
        }
        Await.until("the program is frozen", () -> machine.run("sh", "-c", "ps -o stat= -C python3").contains("T"));
        Await.until("a write is refused", () -> machine.tryRun("curl", "-s", "-m", "40", "-d", "late", "-H",
                "Host: " + NAME + ".localhost", "http://127.0.0.1:10" + (node - 1) + "88/").out().startsWith("503"));
        up(others.getFirst());
        JsonNode outcomes = ask("progress").get("outcomes");
        System.out.println("Without a majority: " + outcomes);
        assertEquals(node, awaitReady());
        assertEquals(run, machine.run("tail", "-n", "1", "pulse"));
        assertNothingLost();
    }

    @Test
    @Order(5)
    void afterAPowerCutOfAllNodesTheSnapshotOutranksTheTornDirectory() throws IOException {
        awaitReady();
        ask("progress");
        for (int node : NODES) {
            strike(Fault.PAUSE, node);
        }
        for (int node : NODES) {
            strike(Fault.POWER_CUT, node);
        }
        up(1);
        assertNothingLost();
        assertTrue(machine.lazuli("volume show " + NAME).contains("stranded"));
        assertTrue(machine.lazuli("events " + NAME).contains("has failed over from"));
    }

    @Test
    @Order(6)
    void anUpdateAndADrainFailNoWriteAndABackupHasAllThatWasAnswered() throws IOException {
        int node = awaitReady();
        ask("progress");
        machine.lazuli("set " + NAME + " web.NEWS=second");
        machine.lazuli("node drain node-" + node);
        assertEquals(Set.of("row", "push"), Set.copyOf(ask("progress").get("outcomes").propertyStream().map(Map.Entry::getKey)
                .toList()));
        machine.lazuli("node resume node-" + node);
        ask("stop");
        Files.writeString(machine.home().resolve("passphrase"), "a passphrase of the test");
        machine.lazuli("backup backups --passphrase-file passphrase");
        machine.lazuli("down");
        machine.runAsRoot("sh", "-c", "umount cloud/*/volumes && rm -r cloud");
        up(1);
        machine.lazuli("restore backups --passphrase-file passphrase");
        machine.lazuli("start " + NAME);
        awaitReady();
        assertSound();
    }

    private static void strike(Fault fault, int node) throws IOException {
        String pid = machine.pidOf("node-" + node);
        String outwards = "ct direction original tcp dport != " + OPEN_PORTS;
        String inwards = "ct direction reply tcp sport != " + OPEN_PORTS;
        switch (fault) {
            case KILL -> end(node, "KILL");
            case PAUSE -> machine.runAsRoot("kill", "-STOP", pid);
            case CUT_OUTWARDS -> cut(node, outwards);
            case CUT_INWARDS -> cut(node, inwards);
            case CUT_BOTH_WAYS -> cut(node, outwards, inwards);
            // The copy has only what the file system has written to its device.
            case POWER_CUT -> machine.runAsRoot("sh", "-c", "kill -STOP $1; cp --sparse=always disk-$0 copy; kill -9 $1;"
                    + " until umount cloud/node-$0/volumes; do sleep 0.1; done; mv copy disk-$0;"
                    + " mount -o loop disk-$0 cloud/node-$0/volumes", "" + node, pid);
        }
    }

    private static void cut(int node, String... packets) {
        machine.runAsRoot("/usr/sbin/nft", Stream.of(packets)
                .map(some -> "meta skgid " + (FIRST_GROUP + node) + " " + some + " drop;")
                .collect(Collectors.joining(" ", "table ip cut { chain out { type filter hook output priority 0; ", " }; }")));
    }

    private static void heal(Fault fault, int node) throws IOException {
        switch (fault) {
            case KILL, POWER_CUT -> up(node);
            case PAUSE -> machine.runAsRoot("kill", "-CONT", machine.pidOf("node-" + node));
            case CUT_OUTWARDS, CUT_INWARDS, CUT_BOTH_WAYS -> machine.runAsRoot("/usr/sbin/nft", "delete table ip cut");
        }
        Await.until("all nodes are up", () -> status(other(node)).lines()
                .filter(line -> line.matches("node-. +[0-9]+ +up .*")).count() == NODES.size());
    }

    /** Starts the nodes that are down, in the group of this one. */
    private static void up(int node) {
        machine.runAsRoot(("setpriv --reuid=65534 --regid=" + (FIRST_GROUP + node)
                + " --clear-groups lazuli up --nodes 3 --timeout 300").split(" "));
    }

    private static void end(int node, String signal) throws IOException {
        String pid = machine.pidOf("node-" + node);
        machine.runAsRoot("kill", "-" + signal, pid);
        Await.until("node-" + node + " has ended",
                () -> machine.run("sh", "-c", "grep -s 'State:.[^Z]' /proc/" + pid + "/status; true").isEmpty());
    }

    private static void assertNothingLost() throws IOException {
        ask("progress");
        assertSound();
        // A run that appears again after another has been alive beside it.
        List<String> runs = machine.run("uniq", "pulse").lines().toList();
        assertEquals(runs.size(), Set.copyOf(runs).size(), runs::toString);
    }

    private static void assertSound() throws IOException {
        JsonNode found = ask("check");
        System.out.println(found);
        assertEquals(List.of("ok", "0", "0", "0"), Stream.of("database", "lostRows", "numbersTwice", "lostPushes")
                .map(field -> found.get(field).asText()).toList());
    }

    /** Returns the holder, once it has a warm standby. */
    private static int awaitReady() {
        AtomicReference<VolumeApi.Summary> last = new AtomicReference<>();
        Await.until(() -> "a failover needs no person: " + last.get(), Await.PATIENCE, () -> {
            last.set(volume(1));
            return last.get().state().equals("in-use") && last.get().node() != null && last.get().protection() != null
                    && last.get().protection().failover().equals("ready");
        });
        return Integer.parseInt(last.get().node().substring("node-".length()));
    }

    private static VolumeApi.Summary volume(int askedNode) {
        return ApiJson.read(ApiJson.tree(machine.run("curl", "-fsS", "-m", "20", "--retry", "60", "--retry-delay", "1",
                "--retry-all-errors", "http://127.0.0.1:10" + (askedNode - 1) + "80/api/v1/deployments/" + NAME
                        + "/volumes/web/0/data")), VolumeApi.Detail.class).volume();
    }

    private static String status(int askedNode) {
        return machine.tryLazuli("status" + endpoint(askedNode)).out();
    }

    /** The first node's ports are shared by all. */
    private static int other(int node) {
        return node == 2 ? 3 : 2;
    }

    private static String endpoint(int node) {
        return " --endpoint http://127.0.0.1:10" + (node - 1) + "80";
    }

    private static JsonNode ask(String command) throws IOException {
        writers.outputWriter().append(command).append('\n').flush();
        String line = writers.inputReader().readLine();
        assertTrue(line.startsWith("{"), () -> line + writers.inputReader().lines().collect(Collectors.joining("\n")));
        return ApiJson.tree(line);
    }
}
