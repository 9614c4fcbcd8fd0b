package io.lazuli.cli.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.files.StoppingFile;
import io.lazuli.testsupport.Area;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How the processes of a cloud are started, found again and stopped; small processes stand in for nodes. */
@Tag(Area.COMMANDS)
class LocalCloudTest {

    private static final long TIMEOUT_MILLIS = 180_000;

    @TempDir
    private Path root;
    private CloudDirectory cloud;
    private int offset;

    @BeforeEach
    void findPorts() {
        cloud = new CloudDirectory(root.resolve("cloud"));
        offset = PortPlan.freeOffset("127.0.0.1", 3, 100 * ThreadLocalRandom.current().nextInt(40, 60)).orElseThrow();
    }

    @AfterEach
    void stop() {
        stopper().stop(TIMEOUT_MILLIS);
    }

    @Test
    void theFirstNodeFormsTheCloudAndTheOthersJoin() throws IOException {
        CloudStarter.Result result = up(2);
        assertEquals(List.of("node-1", "node-2"), ids(result.started()));
        assertEquals("--form", arguments("node-1"));
        assertEquals("--join node-1=127.0.0.1:" + (25_520 + offset), arguments("node-2"));
    }

    @Test
    void aDetachedNodeIsNoChildAndIsFoundAgain() {
        CloudStarter starter = new CloudStarter(cloud, new NodeLauncher(fakeNode(), Map.of()).detached(), progress -> {});
        ProcessHandle node = starter.start(OptionalInt.of(1), OptionalInt.of(offset), TIMEOUT_MILLIS)
                .nodes().getFirst().process().orElseThrow();
        assertEquals(NodeLauncher.findOnPath("setsid").isEmpty(), ProcessHandle.current().children().anyMatch(node::equals));
        stop();
        assertFalse(Processes.isRunning(node));
    }

    @Test
    void aDetachedNodeThatEndsAtOnceIsReportedWithItsOutput() {
        NodeLauncher launcher = new NodeLauncher(List.of("/bin/sh", "-c", "echo 'no  $luck'; echo 'at all' >&2"), Map.of());
        String message = assertThrows(CliException.class, () -> new CloudStarter(cloud, launcher.detached(), progress -> {})
                .start(OptionalInt.of(1), OptionalInt.of(offset), TIMEOUT_MILLIS)).getMessage();
        assertTrue(message.contains("no  $luck\n  at all"), message);
    }

    @Test
    void aVariableOfANodesFileIsNeededOnlyToStartThatNode() throws IOException {
        Path conf = up(2).nodes().getFirst().confFile();
        Files.writeString(conf, """
                lazuli.backup.passphrase = ${UNSET_PASSPHRASE}
                lazuli.admin.token = ${UNSET_PASSPHRASE}
                lazuli.development.account-key = ${UNSET_PASSPHRASE}
                """, StandardOpenOption.APPEND);
        ProcessHandle second = cloud.nodes().getLast().process().orElseThrow();
        second.destroyForcibly();
        Processes.awaitEnd(List.of(second), TIMEOUT_MILLIS);
        assertEquals(List.of("node-2"), ids(up(2).started()));
        assertEquals(2, stopper().stop(TIMEOUT_MILLIS).stopped().size());

        String message = assertThrows(CliException.class, () -> up(2)).getMessage();
        assertTrue(message.contains(conf.toString()) && message.contains("UNSET_PASSPHRASE"), message);
        assertTrue(cloud.nodes().stream().allMatch(node -> node.process().isEmpty()));
        NodeLauncher launcher = new NodeLauncher(fakeNode(), Map.of("UNSET_PASSPHRASE", "now set"));
        assertEquals(2, new CloudStarter(cloud, launcher, progress -> {})
                .start(OptionalInt.empty(), OptionalInt.empty(), TIMEOUT_MILLIS).started().size());
    }

    @Test
    void aRunningCloudIsLeftAlone() {
        List<Long> before = pids(up(2).nodes());
        CloudStarter.Result again = starter().start(OptionalInt.empty(), OptionalInt.empty(), TIMEOUT_MILLIS);
        assertEquals(List.of(), again.started());
        assertEquals(before, pids(again.nodes()));
    }

    @Test
    void aKilledNodeIsStartedAgainAndJoinsTheOthers() throws IOException {
        LocalNode first = up(2).nodes().getFirst();
        ProcessHandle killed = first.process().orElseThrow();
        killed.destroyForcibly();
        Processes.awaitEnd(List.of(killed), TIMEOUT_MILLIS);
        assertEquals(Optional.empty(), first.process());
        assertEquals(List.of("node-1"), ids(starter().start(OptionalInt.empty(), OptionalInt.empty(), TIMEOUT_MILLIS).started()));
        assertEquals("--join node-2=127.0.0.1:" + (25_620 + offset), arguments("node-1"));
    }

    @Test
    void aNodeWhoseDirectoryIsLostJoinsThoseThatHaveTheirs() throws IOException {
        LocalNode first = up(2).nodes().getFirst();
        stopper().stop(TIMEOUT_MILLIS);
        Files.move(first.directory(), root.resolve("lost"));
        starter().start(OptionalInt.of(2), OptionalInt.empty(), TIMEOUT_MILLIS);
        assertEquals("--form", arguments("node-2"));
        assertEquals("--join node-2=127.0.0.1:" + (25_620 + offset), arguments("node-1"));
    }

    @Test
    void aCloudGrowsButDoesNotShrink() {
        up(1);
        assertEquals(List.of("node-2"), ids(starter().start(OptionalInt.of(2), OptionalInt.empty(), TIMEOUT_MILLIS).started()));
        CliException refused = assertThrows(
                CliException.class, () -> starter().start(OptionalInt.of(1), OptionalInt.empty(), TIMEOUT_MILLIS));
        assertTrue(refused.getMessage().contains("has 2 nodes and cannot shrink to 1"), refused.getMessage());
        CliException moved = assertThrows(
                CliException.class, () -> starter().start(OptionalInt.empty(), OptionalInt.of(offset + 1), TIMEOUT_MILLIS));
        assertTrue(moved.getMessage().contains("port offset " + offset), moved.getMessage());
    }

    @Test
    @SuppressWarnings("try") // the port is only held
    void aPortInUseIsNamedAndNothingIsStarted() throws IOException {
        try (ServerSocket ignored = new ServerSocket(10_101 + offset, 1, InetAddress.getLoopbackAddress())) {
            CliException refused = assertThrows(CliException.class, () -> up(2));
            assertTrue(refused.getMessage().contains("port " + (10_101 + offset) + " (queue of node-2)"), refused.getMessage());
        }
        assertEquals(List.of(), cloud.nodes());
    }

    @Test
    void aCloudThatDoesNotStartSaysWhyAndLeavesNothing() throws IOException {
        Files.createDirectories(cloud.root());
        Files.createFile(cloud.root().resolve("refuse"));
        CliException failed = assertThrows(CliException.class, () -> up(2));
        assertTrue(failed.getMessage().contains("lazuli.mode must be one of"), failed.getMessage());
        assertEquals(List.of(), cloud.nodes());
        Files.delete(cloud.root().resolve("refuse"));
        assertEquals(1, up(1).nodes().size());
    }

    @Test
    void downStopsEveryNodeAndForgetsTheProcesses() {
        List<LocalNode> nodes = up(2).nodes();
        CloudStopper.Result stopped = stopper().stop(TIMEOUT_MILLIS);
        assertEquals(List.of("node-2", "node-1"), ids(stopped.stopped()));
        assertEquals(List.of(), stopped.killed());
        nodes.forEach(node -> assertFalse(Files.exists(node.directory().resolve("node.pid"))));
        assertEquals(List.of(), stopper().stop(TIMEOUT_MILLIS).stopped());
    }

    @Test
    void downStopsNoNodeWhileAProgramUsesItsStopTimeout() throws IOException {
        List<LocalNode> nodes = up(2).nodes();
        Path stopping = Files.createFile(StoppingFile.in(nodes.getLast().directory()));
        List<Boolean> ranMeanwhile = new ArrayList<>();
        CloudStopper.Result stopped = new CloudStopper(cloud, progress -> {
            if (progress.startsWith("waiting for programs")) {
                nodes.forEach(node -> ranMeanwhile.add(node.process().isPresent()));
                assertTrue(stopping.toFile().delete());
            }
        }).stop(TIMEOUT_MILLIS);
        assertEquals(List.of(true, true), ranMeanwhile);
        assertEquals(List.of(), stopped.killed());
    }

    @Test
    void theTimeoutOfANodeDoesNotRunWhileItsProgramsStop() throws IOException {
        ProcessHandle node = new ProcessBuilder("sleep", "1").start().toHandle();
        Files.createFile(StoppingFile.in(root));
        assertEquals(List.of(), new NodeStopWait(Map.of(node, root)).awaitEnd(List.of(node), 0, TIMEOUT_MILLIS));
    }

    @Test
    void aNodeThatWasStartedByHandIsLeftAloneByUpAndStoppedByDown() throws IOException {
        LocalNode node = up(1).nodes().getFirst();
        stopper().stop(TIMEOUT_MILLIS);
        Files.write(node.directory().resolve("node.pid"), new byte[20]);
        List<String> line = new ArrayList<>(fakeNode());
        line.addAll(List.of(NodeCommandLine.NODE_CLASS, "--config", "cloud/node-1/node.conf"));
        Process byHand = new ProcessBuilder(line).directory(root.toFile()).start();
        try {
            CloudStarter.Result again = starter().start(OptionalInt.empty(), OptionalInt.empty(), TIMEOUT_MILLIS);
            assertEquals(List.of(), again.started());
            assertEquals(List.of(byHand.pid()), pids(again.nodes()));
            assertEquals(Optional.empty(), copyOf(cloud).nodes().getFirst().process());
            assertEquals(List.of("node-1"), ids(stopper().stop(TIMEOUT_MILLIS).stopped()));
            assertFalse(Processes.isRunning(byHand.toHandle()));
        } finally {
            byHand.destroyForcibly();
        }
    }

    @Test
    void anotherCommandWithTheNodesConfigurationIsNotTheNode() throws IOException {
        LocalNode node = up(1).nodes().getFirst();
        stopper().stop(TIMEOUT_MILLIS);
        Process other = new ProcessBuilder("sh", "-c", "read line", "doctor", "--config", node.confFile().toString()).start();
        try {
            assertEquals(Optional.empty(), node.process());
        } finally {
            other.destroyForcibly();
        }
    }

    @Test
    void aNodeThatIsAddedToAMovedCloudGetsItsList() throws IOException {
        LocalNode first = up(1).nodes().getFirst();
        Files.writeString(first.confFile(),
                Files.readString(first.confFile()) + "lazuli.cloud.moved = [\"a:1=b:1\", \"c:1=d:1\"]\n");
        assertEquals(List.of("a:1=b:1", "c:1=d:1"), up(2).nodes().getLast().conf().moved());
    }

    @Test
    void damagedMembersStopNoStartAndAMissingConfigurationIsNamed() throws IOException {
        List<LocalNode> nodes = up(2).nodes();
        stopper().stop(TIMEOUT_MILLIS);
        Files.write(nodes.getFirst().directory().resolve("members"), new byte[] {(byte) 0xff, '\n'});
        Files.writeString(nodes.getLast().directory().resolve("node.id"), "node-2\n");
        Files.delete(nodes.getLast().confFile());
        String warnings = up(1).warnings().toString();
        assertTrue(warnings.contains(nodes.getLast().confFile() + " is missing"), warnings);
    }

    @Test
    void anotherProcessWithARememberedIdIsNotTheNode() throws IOException {
        LocalNode node = up(1).nodes().getFirst();
        ProcessHandle process = node.process().orElseThrow();
        Files.writeString(node.directory().resolve("node.pid"), process.pid() + " 1000\n");
        assertEquals(Optional.empty(), node.process());
        node.remember(ProcessHandle.current());
        assertEquals(Optional.empty(), node.process());
        node.remember(process);
        assertEquals(Optional.of(process), node.process());
    }

    @Test
    void aCopyOfARunningCloudIsACloudThatDoesNotRun() throws IOException {
        LocalNode original = up(1).nodes().getFirst();
        CloudDirectory copy = copyOf(cloud);
        assertEquals(Optional.empty(), copy.nodes().getFirst().process());
        assertEquals(List.of(), new CloudStopper(copy, progress -> {}).stop(TIMEOUT_MILLIS).stopped());
        assertTrue(original.process().isPresent());

        CliException refused = assertThrows(
                CliException.class, () -> starter(copy).start(OptionalInt.empty(), OptionalInt.empty(), TIMEOUT_MILLIS));
        assertTrue(refused.getMessage().contains("in use by node-1 of the cloud in " + cloud.root()), refused.getMessage());
        CliException asked = assertThrows(CliException.class, () -> CloudDirectory.requireOwnPorts(copy.nodes()));
        assertTrue(asked.getMessage().contains("does not run"), asked.getMessage());
        CloudDirectory.requireOwnPorts(cloud.nodes());
    }

    @Test
    void aRunningCloudWhoseDirectoryIsRenamedStillRunsThere() throws IOException {
        ProcessHandle process = up(1).nodes().getFirst().process().orElseThrow();
        CloudDirectory renamed = new CloudDirectory(root.resolve("renamed"));
        Files.move(cloud.root(), renamed.root());
        assertEquals(Optional.of(process), renamed.nodes().getFirst().process());
        assertEquals(List.of("node-1"), ids(new CloudStopper(renamed, progress -> {}).stop(TIMEOUT_MILLIS).stopped()));
    }

    @Test
    void anEmptyNodeJoinsOneThatHasData() throws IOException {
        List<LocalNode> nodes = up(3).nodes();
        stopper().stop(TIMEOUT_MILLIS);
        Path group = Files.createDirectories(nodes.get(2).directory().resolve("store").resolve("group-0"));
        Files.createFile(group.resolve("initial-peers"));
        starter().start(OptionalInt.empty(), OptionalInt.empty(), TIMEOUT_MILLIS);
        assertEquals("--form", arguments("node-3"));
        assertTrue(arguments("node-1").startsWith("--join node-2="), arguments("node-1"));
    }

    @Test
    void whoWantsANewCloudGetsOneAndTheFormerStays() throws IOException {
        LocalNode former = up(2).nodes().getFirst();
        Files.writeString(former.directory().resolve("kept"), "kept");
        CliException refused = assertThrows(
                CliException.class, () -> starter().found(OptionalInt.empty(), OptionalInt.empty(), TIMEOUT_MILLIS));
        assertTrue(refused.getMessage().contains("node-1 is running"), refused.getMessage());
        stopper().stop(TIMEOUT_MILLIS);
        CloudStarter.Result founded = starter().found(OptionalInt.empty(), OptionalInt.empty(), TIMEOUT_MILLIS);
        assertEquals(former.conf().ports(), founded.nodes().getFirst().conf().ports());
        assertEquals(2, founded.nodes().size());
        String place = founded.warnings().getFirst().replaceFirst(".* moved to ", "");
        assertEquals("kept", Files.readString(Path.of(place, "node-1", "kept")));
    }

    @Test
    void anEmptiedNodeConfIsWrittenAgain() throws IOException {
        LocalNode node = up(1).nodes().getFirst();
        stopper().stop(TIMEOUT_MILLIS);
        String written = Files.readString(node.confFile());
        Files.writeString(node.directory().resolve("node.id"), "node-1\n");
        Files.writeString(node.directory().resolve("members"), node.conf().clusterAddress() + "\n");
        Files.writeString(node.confFile(), "");
        assertThrows(CliException.class, cloud::nodes);
        CloudStarter.Result again = starter().start(OptionalInt.empty(), OptionalInt.empty(), TIMEOUT_MILLIS);
        assertEquals(written, Files.readString(node.confFile()));
        assertTrue(again.warnings().getFirst().contains("was empty"), again.warnings().toString());

        stopper().stop(TIMEOUT_MILLIS);
        Files.writeString(node.confFile(), "\0\0\0");
        Files.delete(node.directory().resolve("members"));
        CliException unknown = assertThrows(
                CliException.class, () -> starter().start(OptionalInt.empty(), OptionalInt.empty(), TIMEOUT_MILLIS));
        assertTrue(unknown.getMessage().contains("--port-offset"), unknown.getMessage());
        starter().start(OptionalInt.empty(), OptionalInt.of(offset), TIMEOUT_MILLIS);
        assertEquals(written, Files.readString(node.confFile()));
    }

    @Test
    void whatAnOwnerChangesInNodeConfIsKept() throws IOException {
        LocalNode node = cloud.add(1, PortPlan.ports(1, offset), 1);
        Files.writeString(node.confFile(), Files.readString(node.confFile()) + "\nlazuli.ports.queue = 4711\n");
        assertEquals(4711, cloud.nodes().getFirst().conf().ports().get("queue"));
        assertEquals("http://127.0.0.1:4711", cloud.nodes().getFirst().conf().endpoints().get("queue"));
    }

    private CloudStarter.Result up(int nodes) {
        return starter().start(OptionalInt.of(nodes), OptionalInt.of(offset), TIMEOUT_MILLIS);
    }

    private CloudStarter starter() {
        return starter(cloud);
    }

    private static CloudStarter starter(CloudDirectory cloud) {
        return new CloudStarter(cloud, new NodeLauncher(fakeNode(), Map.of()), progress -> {});
    }

    private static List<String> fakeNode() {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        String classes = Path.of("target/test-classes").toAbsolutePath().toString();
        // A JVM that shares its counters leaves its working directory for a moment, and a node is known by that directory.
        return List.of(java, "-XX:+PerfDisableSharedMem", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx32m",
                "-cp", classes, FakeNode.class.getName());
    }

    private CloudStopper stopper() {
        return new CloudStopper(cloud, progress -> {});
    }

    private CloudDirectory copyOf(CloudDirectory original) throws IOException {
        Path copy = root.resolve("copy");
        try (Stream<Path> files = Files.walk(original.root())) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(original.root().relativize(file).toString()), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
        return new CloudDirectory(copy);
    }

    private String arguments(String id) throws IOException {
        return Files.readString(cloud.root().resolve(id).resolve("arguments"));
    }

    private static List<String> ids(List<LocalNode> nodes) {
        return nodes.stream().map(LocalNode::id).toList();
    }

    private static List<Long> pids(List<LocalNode> nodes) {
        return nodes.stream().map(node -> node.process().orElseThrow().pid()).toList();
    }
}
