package io.lazuli.systemtest.volumes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.api.ApiJson;
import io.lazuli.api.volume.VolumeApi;
import io.lazuli.systemtest.support.NodePackages;
import io.lazuli.systemtest.support.SealedMachine;
import io.lazuli.testing.Await;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.LongForm;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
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

/** The fault run of volumes, on three nodes that are not root. {@code ledger.py} writes all the time. */
@Tag(Area.VOLUMES)
@Needs({Prerequisite.NAMESPACES, Prerequisite.BUBBLEWRAP, Prerequisite.ROUTER, Prerequisite.PYTHON, Prerequisite.CURL,
        Prerequisite.GIT, Prerequisite.NODE_JS})
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(value = 15, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class VolumeIT {

    private static final String LEDGER = "ledger";
    private static final String FLOWS = "flows";
    private static final String UP = "up --nodes 3 --timeout 300";
    /** The firewall tells the sockets of one node by this group. Its instances' ports stay open. */
    private static final String CUT_GROUP = "65532";
    private static final String CUT = "table ip cut { chain out { type filter hook output priority 0; meta skgid " + CUT_GROUP
            + " tcp sport != 20000-24999 tcp dport != 20000-24999 drop; }; }";

    @AutoClose
    private static SealedMachine machine;

    @RegisterExtension
    final AfterEachCallback keepLogs = test -> test.getExecutionException().ifPresent(failure -> machine.noteFailure());

    /** The number of the node whose own ports the test uses. */
    private int edge = 1;

    @BeforeAll
    static void start() throws IOException {
        machine = new SealedMachine("lazuli-volumes", "");
        machine.lazuli(UP);
        Files.copy(Path.of("src/test/resources/volumes/ledger.py"), machine.folder(LEDGER).resolve("ledger.py"),
                StandardCopyOption.REPLACE_EXISTING);
        Files.writeString(machine.folder(LEDGER).resolve("Procfile"),
                "web: python3 ledger.py web\nrelease: python3 ledger.py migrate\n");
        machine.lazuli("deploy apps/ledger --volume data --set JOURNAL=" + machine.home().resolve("journal"));
    }

    @Test
    @Order(1)
    void anUpdateARollbackADrainAndARestartOfTheCloudLoseNothing() throws Exception {
        deployNodeRedAndGiveItAVolumeLater();
        Process load = machine.start("python3 apps/ledger/ledger.py load ledger.localhost");

        for (String name : List.of(LEDGER, FLOWS)) {
            Files.writeString(machine.folder(name).resolve("news"), UUID.randomUUID().toString());
            machine.lazuli("deploy apps/" + name);
            addFlow();
            SealedMachine.Result rollback = machine.tryLazuli("rollback " + name);
            assertTrue(rollback.status() == 0 && rollback.toString().contains("--snapshot"), rollback.toString());
            addFlow();
            String node = volume(name).node();
            machine.lazuli("node drain " + node);
            machine.lazuli("node resume " + node);
            addFlow();
            assertNotEquals(node, volume(name).node());
        }
        load.getOutputStream().close();
        String outcome = load.inputReader().readLine();
        System.out.println("Through an update with a migration, a rollback and drains, " + outcome);
        assertTrue(outcome.startsWith("0 of "), outcome);

        String node = volume(LEDGER).node();
        machine.lazuli("down");
        machine.lazuli(UP);
        assertEquals(2, soundLedger().get("migrations").asInt());
        assertEquals(node, volume(LEDGER).node());
        assertEquals(7, ApiJson.tree(awaitAnswer(FLOWS, "flows")).size());
        List<Long> committed = journal();
        assertEquals(committed.size(), Set.copyOf(committed).size());
        machine.lazuli("rm flows --purge --yes");
    }

    private void deployNodeRedAndGiveItAVolumeLater() throws Exception {
        Path installed = NodePackages.installed(Path.of("js/node-red"), "node-red");
        assertEquals(0, new ProcessBuilder("cp", "-a", installed + "/.", machine.folder(FLOWS).toString()).start().waitFor());
        machine.lazuli("project create lab --no-network");
        machine.lazuli("deploy apps/flows --project lab");
        addFlow();
        machine.lazuli("deploy apps/flows --volume data");
    }

    private void addFlow() {
        awaitAnswer(FLOWS, "flows");
        curl("--header", "Host: flows.localhost", "--json", "{\"label\": \"flow\", \"nodes\": []}", gateway() + "flow");
    }

    @Test
    @Order(2)
    void eachSnapshotUnderLoadIsOfOneInstantAndHasAllRowsBeforeIt() {
        Map<Long, Long> rowsBySnapshot = new LinkedHashMap<>();
        while (rowsBySnapshot.size() < LongForm.choose(10, 50)) {
            long rows = addRow();
            rowsBySnapshot.put(order(""), rows);
        }
        long lastRow = addRow();

        rowsBySnapshot.forEach((number, rows) -> {
            order("?restore=" + number);
            long found = soundLedger().get("rows").asLong();
            assertTrue(rows <= found && found < lastRow, "snapshot " + number + " has " + found + " rows of " + rows);
        });
    }

    @Test
    @Order(3)
    void aRollbackWithDataReturnsToTheRowsOfThatVersion() {
        machine.lazuli("set ledger web.WORD=" + UUID.randomUUID());
        long rows = soundLedger().get("rows").asLong();
        addRow();

        machine.lazuli("rollback ledger --with-data");

        assertEquals(rows, soundLedger().get("rows").asLong());
    }

    @Test
    @Order(4)
    void afterAKillTheInstanceWaitsForItsNodeOrForAPerson() throws IOException {
        String node = avoidHolder();
        long rows = addRow();
        machine.run("kill", "-9", machine.pidOf(node));
        awaitWaiting();
        machine.lazuli(UP);
        assertTrue(soundLedger().get("rows").asLong() >= rows);
        assertEquals(node, volume(LEDGER).node());

        long saved = addRow();
        order("");
        machine.run("kill", "-9", machine.pidOf(node));
        awaitWaiting();
        long last = journal().getLast();
        failOver(node, saved);

        machine.lazuli(UP);
        assertTrue(strandedRows(node) >= last);
    }

    @Test
    @Order(5)
    void aNodeThatWasCutOffOverwritesNothingAndItsRowsCanBeFetched() throws IOException {
        String node = avoidHolder();
        String pid = machine.pidOf(node);
        machine.run("kill", pid);
        awaitEnd(pid);
        machine.runAsRoot(("setpriv --reuid=65534 --regid=" + CUT_GROUP + " --clear-groups lazuli " + UP).split(" "));
        String program = soundLedger().get("pid").asText();
        assertEquals(node, volume(LEDGER).node());
        long saved = addRow();
        order("");

        machine.runAsRoot("/usr/sbin/nft", CUT);
        awaitWaiting();
        long last = journal().getLast();
        JsonNode successor = failOver(node, saved);
        machine.runAsRoot("/usr/sbin/nft", "delete table ip cut");

        awaitEnd(program);
        assertTrue(strandedRows(node) >= last);
        assertEquals(successor, soundLedger());
    }

    /** Returns the ledger's node, and uses another from now on. The first node's ports are shared by all. */
    private String avoidHolder() {
        String node = volume(LEDGER).node();
        edge = node.equals("node-2") ? 3 : 2;
        return node;
    }

    private void awaitWaiting() {
        Await.until("status names the failover",
                () -> machine.tryLazuli("status --endpoint " + admin()).toString().contains("lazuli volume failover ledger"));
        assertFalse(machine.lazuli("ps ledger --endpoint " + admin()).contains("Ready"));
    }

    private JsonNode failOver(String node, long savedRows) {
        machine.lazuli("volume failover ledger --yes --endpoint " + admin());
        JsonNode found = soundLedger();
        assertTrue(found.get("rows").asLong() >= savedRows, found + " lacks rows of " + savedRows);
        assertNotEquals(node, volume(LEDGER).node());
        return found;
    }

    private long strandedRows(String node) {
        long number = awaitSnapshot(one -> one.cause().equals("stranded") && one.note().endsWith(node));
        machine.lazuli("volume get ledger --snapshot " + number + " --to stranded-" + number);
        return Long.parseLong(machine.run("python3", "-c", "import sqlite3; print(*sqlite3.connect('stranded-" + number
                + "/ledger.db').execute('select count(*) from rows').fetchone())"));
    }

    private void awaitEnd(String pid) {
        Await.until("process " + pid + " has ended",
                () -> machine.run("sh", "-c", "grep -s 'State:.[^Z]' /proc/" + pid + "/status; true").isEmpty());
    }

    private JsonNode soundLedger() {
        JsonNode found = ApiJson.tree(awaitAnswer(LEDGER, "found"));
        assertEquals("", found.get("faults").asText());
        return found;
    }

    private long addRow() {
        return Long.parseLong(awaitAnswer(LEDGER, "add"));
    }

    private static List<Long> journal() throws IOException {
        return Files.readAllLines(machine.home().resolve("journal")).stream().map(Long::valueOf).toList();
    }

    /** Takes or restores a snapshot of the ledger, and returns the number of the result. */
    private long order(String query) {
        String id = UUID.randomUUID().toString();
        curl("--request", "PUT", "--json", "", volumeUrl(LEDGER) + "/orders/" + id + query);
        return awaitSnapshot(one -> id.equals(one.requestId()));
    }

    private long awaitSnapshot(Predicate<VolumeApi.Snapshot> wanted) {
        Await.until(() -> "a snapshot is added to " + volume(LEDGER), Await.PATIENCE,
                () -> detail(LEDGER).snapshots().stream().anyMatch(wanted));
        return detail(LEDGER).snapshots().stream().filter(wanted).findFirst().orElseThrow().number();
    }

    private VolumeApi.Summary volume(String deployment) {
        return detail(deployment).volume();
    }

    private VolumeApi.Detail detail(String deployment) {
        return ApiJson.read(ApiJson.tree(patientCurl(volumeUrl(deployment))), VolumeApi.Detail.class);
    }

    private String volumeUrl(String deployment) {
        return admin() + "/api/v1/deployments/" + deployment + "/volumes/web/0/data";
    }

    private String awaitAnswer(String deployment, String path) {
        return patientCurl("--header", "Host: " + deployment + ".localhost", gateway() + path);
    }

    private String admin() {
        return "http://127.0.0.1:10" + (edge - 1) + "80";
    }

    private String gateway() {
        return "http://127.0.0.1:10" + (edge - 1) + "88/";
    }

    private static String patientCurl(String... arguments) {
        return curl(Stream.concat(Stream.of("--retry", "120", "--retry-delay", "1", "--retry-max-time", "180",
                "--retry-all-errors"), Stream.of(arguments)).toArray(String[]::new));
    }

    private static String curl(String... arguments) {
        return machine.run(Stream.concat(Stream.of("curl", "--silent", "--show-error", "--fail"), Stream.of(arguments))
                .toArray(String[]::new));
    }
}
