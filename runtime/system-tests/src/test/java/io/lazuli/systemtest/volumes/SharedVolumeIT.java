package io.lazuli.systemtest.volumes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.api.ApiJson;
import io.lazuli.api.fabric.DeploymentApi;
import io.lazuli.api.volume.VolumeApi;
import io.lazuli.systemtest.support.SealedMachine;
import io.lazuli.testing.Await;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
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

/**
 * Roles that share volumes, on three nodes that are not root. A web role, two workers and a job write to one SQLite file, once as
 * programs and once as a compose file of two images with different users. Each test needs the former.
 */
@Tag(Area.VOLUMES)
@Needs({Prerequisite.NAMESPACES, Prerequisite.ROUTER, Prerequisite.PYTHON, Prerequisite.CURL, Prerequisite.UIDMAP,
        Prerequisite.IMAGE_TOOLS, Prerequisite.BUSYBOX, Prerequisite.RUNC, Prerequisite.BUBBLEWRAP})
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(value = 15, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SharedVolumeIT {

    private static final String PROGRAMS = "rows";
    private static final String IMAGES = "pair";
    private static final List<String> BOTH = List.of(PROGRAMS, IMAGES);
    private static final String UP = "up --nodes 3 --timeout 300";

    private static final String WEB_ROLE = """
            roles.web { kind = web, command = [python3, rows.py, web], volumes.files { path = uploads, shared = true } }
            """;
    private static final String OTHER_ROLES = """
            roles.worker { kind = worker, instances = 2, command = [python3, rows.py, work], volumes.files.shared = true }
            roles.tick { kind = job, schedule = "* * * * *", command = [python3, rows.py, tick], volumes.files.shared = true }
            roles.check { kind = job, command = [python3, rows.py, check], volumes.files.shared = true }
            roles.reader { kind = job, command = [sh, -c], volumes.files { shared = true, read-only = true } }
            """;
    private static final String WEB_SERVICE = """
              web:
                image: ./front.tar
                command: web
                volumes: ["data:/srv/data", "files:/srv/files"]
                depends_on: [worker]
            """;
    private static final String OTHER_SERVICES = """
              worker:
                image: ./back.tar
                command: work
                environment: [NEWS=%s]
                volumes: ["data:/rows", "files:/files"]
                deploy: { replicas: 2 }
                depends_on: { tick: { condition: service_completed_successfully } }
              tick:
                image: ./front.tar
                command: tick
                volumes: ["data:/srv/data", "files:/srv/files"]
              viewer:
                image: ./front.tar
                entrypoint: [sh, -c, "trap exit TERM; sleep 9999 & wait"]
                volumes: ["data:/seen:ro"]
              lone:
                image: ./front.tar
                entrypoint: [sh, -c, "trap exit TERM; sleep %d & wait"]
            volumes: { data: {}, files: {} }
            """;

    @AutoClose
    private static SealedMachine machine;

    @RegisterExtension
    final AfterEachCallback keepLogs = test -> test.getExecutionException().ifPresent(failure -> machine.noteFailure());

    @BeforeAll
    static void start() throws Exception {
        machine = new SealedMachine("lazuli-shared", "");
        assertEquals(0, new ProcessBuilder("cp", "-r", "src/test/resources/volumes", "src/test/resources/images/load.py",
                machine.home().toString()).start().waitFor());
        Files.copy(machine.home().resolve("volumes/rows.py"), machine.folder(PROGRAMS).resolve("rows.py"));
        Files.createDirectories(machine.folder(IMAGES));
        Files.writeString(machine.home().resolve("ids"), "65534:200000:65536\n");
        machine.runAsRoot("sh", "-c", "mount --bind ids /etc/subuid && mount --bind ids /etc/subgid");
        machine.runAsRoot("bash", "volumes/build-images");
        machine.lazuli(UP);
    }

    @Test
    @Order(1)
    void rolesThatJoinSeeTheVolumeThatOneHadAlone() throws IOException {
        Files.writeString(machine.folder(PROGRAMS).resolve("service.conf"), WEB_ROLE);
        machine.lazuli("deploy apps/rows --volume data");
        assertEquals("1", machine.run("curl", "-fsS", "-H", "Host: rows.localhost", SealedMachine.GATEWAY));
        String id = volume(PROGRAMS).id();

        Files.writeString(machine.folder(PROGRAMS).resolve("service.conf"), WEB_ROLE + OTHER_ROLES);
        System.out.println(machine.lazuli("deploy apps/rows --volume data,shared"));

        assertEquals(id, volume(PROGRAMS).id());
        assertEquals(1, sound(PROGRAMS, 0).get("web").get(0).asInt());
        assertEquals(List.of("check", "reader", "tick", "web", "worker"),
                volume(PROGRAMS).users().stream().map(VolumeApi.User::role).toList());
        assertEquals(2, volumes(PROGRAMS).size());
        assertOnOneNode(PROGRAMS);
        assertEquals("web", machine.run("lazuli", "run", "rows/reader", "--", "grep -hx web files/*").strip());
        SealedMachine.Result write = machine.tryRun("lazuli", "run", "rows/reader", "--", "touch files/new");
        assertTrue(write.toString().contains("Read-only file system"), write.toString());
    }

    @Test
    @Order(2)
    void imagesKeepTheirOwnersAndGetTheFirstFilesOfALaterMember() throws IOException {
        System.out.println(deployImages(WEB_SERVICE, "first", 9_999));
        machine.lazuli("set pair --key tick.schedule=@hourly");
        machine.run("curl", "-fsS", "-H", "Host: pair.localhost", SealedMachine.GATEWAY);

        JsonNode found = sound(IMAGES, 0);
        assertTrue(found.get("seeded").asBoolean());
        assertEquals(ApiJson.tree("{\"tick\": 1000, \"work\": 1001, \"web\": 1000}"), found.get("owners"));
        SealedMachine.Result write = machine.tryLazuli("exec pair/viewer/0 -- touch /seen/file");
        assertTrue(write.toString().contains("Read-only file system"), write.toString());
        assertTrue(machine.lazuli("exec pair/viewer/0 -- ls /seen").contains("rows.db"));
        assertOnOneNode(IMAGES);
    }

    @Test
    @Order(3)
    void aCrashAndAnUpdateOfAnotherRoleLeaveTheOtherMembersRunning() throws IOException {
        for (String name : BOTH) {
            Map<String, Long> before = pidsOfMembers(name);
            machine.runAsRoot("kill", "-9", before.get("worker/0").toString());
            Await.until("the worker runs again", () -> !pidsOfMembers(name).getOrDefault("worker/0", before.get("worker/0"))
                    .equals(before.get("worker/0")));
            Map<String, Long> after = pidsOfMembers(name);
            before.put("worker/0", after.get("worker/0"));
            assertEquals(before, after);
        }
        Map<String, Long> before = pidsOfMembers(IMAGES);
        deployImages(WEB_SERVICE, "first", 8_888);
        assertEquals(before, pidsOfMembers(IMAGES));
    }

    @Test
    @Order(4)
    void anUpdateARollbackAndADrainFailNoRequestAndLoseNoRow() throws IOException {
        for (String name : BOTH) {
            JsonNode first = sound(name, 0);
            Process load = machine.start("python3 load.py " + name + ".localhost / 10");
            Map<String, Long> before = pidsOfMembers(name);
            long updates = snapshotsBeforeUpdates(name);

            if (name.equals(IMAGES)) {
                deployImages(WEB_SERVICE, "second", 8_888);
            } else {
                machine.lazuli("set rows worker.NEWS=second");
            }
            assertTrue(Collections.disjoint(before.values(), pidsOfMembers(name).values()));
            assertEquals(updates + 1, snapshotsBeforeUpdates(name));
            machine.lazuli("rollback " + name);
            String node = volume(name).node();
            machine.lazuli("node drain " + node);
            machine.lazuli("node resume " + node);

            load.getOutputStream().close();
            List<String> answers = load.inputReader().lines().toList();
            System.out.println(name + " had " + answers.size() + " requests through an update, a rollback and a drain");
            assertEquals(List.of(), answers.stream().filter(answer -> !answer.matches("[0-9]+")).toList());
            assertEquals(answers.size(), Set.copyOf(answers).size());
            assertTrue(assertKeeps(name, first).get("web").valueStream().map(JsonNode::asText).toList().containsAll(answers));
            assertNotEquals(node, volume(name).node());
            assertOnOneNode(name);
        }
    }

    @Test
    @Order(5)
    void aRestoreAndARollbackWithDataReturnAllVolumesToOneInstant() {
        JsonNode before = sound(PROGRAMS, 0);
        long number = ApiJson.tree(machine.lazuli("volume snapshot rows/data --json")).get("snapshot").asLong();
        machine.run("curl", "-fsS", "-H", "Host: rows.localhost", SealedMachine.GATEWAY);

        machine.lazuli("volume restore rows/data --snapshot " + number);

        assertEquals(before.get("web"), assertKeeps(PROGRAMS, before).get("web"));

        machine.lazuli("set rows worker.NEWS=third");
        machine.run("curl", "-fsS", "-H", "Host: rows.localhost", SealedMachine.GATEWAY);
        machine.lazuli("rollback rows --with-data");

        assertEquals(before.get("web"), assertKeeps(PROGRAMS, before).get("web"));
    }

    @Test
    @Order(6)
    void aFailoverTakesTheWholeGroupToAnotherNode() throws IOException {
        for (String name : BOTH) {
            JsonNode before = sound(name, 0);
            machine.lazuli("volume snapshot " + name + "/data");
            String node = volume(name).node();
            String endpoint = " --endpoint http://127.0.0.1:10" + (node.equals("node-2") ? 2 : 1) + "80";
            machine.run("kill", "-9", machine.pidOf(node));
            Await.until("the group fails over",
                    () -> machine.tryLazuli("volume failover " + name + " --yes" + endpoint).status() == 0);
            Await.until("the web role runs elsewhere", () -> machine.tryLazuli("ps " + name + endpoint).out().lines()
                    .anyMatch(line -> line.matches(name + "/web/0 +Ready .*") && !line.contains(node)));
            machine.lazuli(UP);

            assertKeeps(name, before);
            assertNotEquals(node, volume(name).node());
            assertOnOneNode(name);
        }
    }

    @Test
    @Order(7)
    void theDataOutlastTheWebRoleAndTheCloud() throws IOException {
        Await.until("the job has run by its schedule", () -> sound(PROGRAMS, 0).get("owners").has("tick"));
        Map<String, JsonNode> before = new HashMap<>();
        BOTH.forEach(name -> before.put(name, sound(name, 0)));
        Files.writeString(machine.folder(PROGRAMS).resolve("service.conf"), OTHER_ROLES);
        machine.lazuli("deploy apps/rows");
        deployImages("", "third", 8_888);
        BOTH.forEach(name -> assertKeeps(name, before.get(name)));
        BOTH.forEach(name -> before.put(name, sound(name, 0)));

        Files.writeString(machine.home().resolve("passphrase"), "a passphrase of the test");
        machine.lazuli("backup backups --passphrase-file passphrase");
        machine.lazuli("down");
        machine.run("unshare", "--map-root-user", "--map-auto", "rm", "-rf", "cloud");
        machine.lazuli(UP);
        machine.lazuli("restore backups --passphrase-file passphrase");

        for (String name : BOTH) {
            machine.lazuli("start " + name);
            assertEquals(before.get(name).get("owners"), assertKeeps(name, before.get(name)).get("owners"));
            assertOnOneNode(name);
        }
    }

    @Test
    @Order(8)
    void recoverKeepsTheGroupsWithTheirNewestWrites() {
        Map<String, JsonNode> before = new HashMap<>();
        BOTH.forEach(name -> before.put(name, sound(name, 0)));
        machine.lazuli("down");
        machine.run("mv", "cloud", "lost");

        machine.lazuli("recover --from lost/node-1 lost/node-2 lost/node-3 --to cloud --confirm");
        machine.lazuli("up --timeout 300");

        for (String name : BOTH) {
            assertOnOneNode(name);
            assertEquals(before.get(name).get("owners"), assertKeeps(name, before.get(name)).get("owners"));
        }
    }

    private static String deployImages(String web, String news, int loneSeconds) throws IOException {
        Files.writeString(machine.folder(IMAGES).resolve("compose.yaml"),
                "services:\n" + web + OTHER_SERVICES.formatted(news, loneSeconds));
        return machine.lazuli("deploy apps/pair/compose.yaml --name pair --web " + (web.isEmpty() ? "none" : "web:8080"));
    }

    /** Returns the present state, whose first rows are those of the earlier one. */
    private static JsonNode assertKeeps(String deployment, JsonNode earlier) {
        JsonNode now = sound(deployment, earlier.get("rows").asLong());
        assertEquals(earlier.get("digest"), now.get("digest"));
        return now;
    }

    /** @param digestedRows 0 for all */
    private static JsonNode sound(String deployment, long digestedRows) {
        JsonNode found = ApiJson.tree(machine.lazuli(
                (deployment.equals(IMAGES) ? "run pair/worker -- check " : "run rows/check -- ") + digestedRows));
        assertEquals("", found.get("faults").asText());
        return found;
    }

    private static void assertOnOneNode(String deployment) {
        Await.until("all members are Ready", () -> members(deployment).allMatch(one -> one.state().equals("Ready")));
        assertEquals(1, Stream.concat(members(deployment).map(DeploymentApi.Instance::node),
                volumes(deployment).stream().map(VolumeApi.Summary::node)).distinct().count());
    }

    private static Map<String, Long> pidsOfMembers(String deployment) {
        return members(deployment).filter(one -> one.state().equals("Ready"))
                .collect(Collectors.toMap(DeploymentApi.Instance::shortName, DeploymentApi.Instance::pid));
    }

    private static Stream<DeploymentApi.Instance> members(String deployment) {
        return ApiJson.tree(machine.lazuli("ps " + deployment + " --json")).findValue("instances").valueStream()
                .map(one -> ApiJson.read(one, DeploymentApi.Instance.class)).filter(one -> !one.role().equals("lone"));
    }

    private static long snapshotsBeforeUpdates(String deployment) {
        return ApiJson.tree(machine.lazuli("volume show " + deployment + "/data --json")).get("snapshots").valueStream()
                .filter(one -> one.get("cause").asText().equals("update")).count();
    }

    private static VolumeApi.Summary volume(String deployment) {
        return volumes(deployment).stream().filter(one -> one.name().equals("data")).findAny().orElseThrow();
    }

    private static List<VolumeApi.Summary> volumes(String deployment) {
        return ApiJson.read(ApiJson.tree(machine.lazuli("volume list " + deployment + " --json")), VolumeApi.Volumes.class)
                .volumes();
    }
}
