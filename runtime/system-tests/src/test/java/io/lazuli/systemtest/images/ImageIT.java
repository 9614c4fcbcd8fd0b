package io.lazuli.systemtest.images;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.ApiJson;
import io.lazuli.systemtest.support.SealedMachine;
import io.lazuli.testing.Await;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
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

/** Images of buildah from a real registry, on three nodes of a plain {@code up} that are not root. Each test needs the former. */
@Tag(Area.IMAGES)
@Needs({Prerequisite.NAMESPACES, Prerequisite.ROUTER, Prerequisite.PYTHON, Prerequisite.CURL, Prerequisite.UIDMAP,
        Prerequisite.IMAGE_TOOLS, Prerequisite.BUSYBOX, Prerequisite.NGINX, Prerequisite.REDIS, Prerequisite.RUNC,
        Prerequisite.BUBBLEWRAP})
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(value = 15, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ImageIT {

    private static final int FIRST_ID = 200_000;
    private static final int FIRST_ID_AFTER_RESTORE = 700_000;
    private static final int NGINX_USER = 101;
    private static final int REDIS_USER = 999;
    private static final int REDIS_GROUP = 998;
    private static final String REGISTRY = "127.0.0.1:5000";
    private static final String DEPLOY_SHOP = "deploy images/shop/compose.yaml --web front:8080";

    @AutoClose
    private static SealedMachine machine;

    @RegisterExtension
    final AfterEachCallback keepLogs = test -> test.getExecutionException().ifPresent(failure -> machine.noteFailure());

    @BeforeAll
    static void start() throws Exception {
        machine = new SealedMachine("lazuli-images", "");
        assertEquals(0, new ProcessBuilder("cp", "-r", "src/test/resources/images", machine.home().toString()).start().waitFor());
        giveIdsFrom(FIRST_ID);
        machine.runAsRoot("sh", "-c", "mount --bind ids /etc/subuid && mount --bind ids /etc/subgid");
        machine.run("sh", "-c", "docker-registry serve images/registry.yml > registry.log 2>&1 & echo $! > registry.pid");
        machine.lazuli("up --nodes 3 --timeout 300");
        machine.runAsRoot("bash", "images/build");
        machine.lazuli("registry add " + REGISTRY + " --http --mirror-of docker.io");
    }

    @Test
    @Order(1)
    void nginxListensOnPort80ChangesItsUserAndLogsToStandardOutput() {
        SealedMachine.Result asked = machine.tryLazuli("deploy --image nginx:1 --name site");
        assertTrue(asked.status() != 0 && asked.error().contains("80") && asked.error().contains("--port"), asked.toString());

        machine.lazuli("deploy --image nginx:1 --name site --port 80");

        for (int node = 0; node < 3; node++) {
            assertEquals("one", machine.run("curl", "-sS", "-H", "Host: site.localhost", "127.0.0.1:10" + node + "88/?seen"));
        }
        assertEquals(Set.of(FIRST_ID, FIRST_ID + NGINX_USER), ofProcesses("nginx", "uid"));
        Await.until("the log has the request", () -> machine.lazuli("logs site").contains("GET /?seen"));
    }

    @Test
    @Order(2)
    void anUpdateUnderConstantLoadFailsNoRequest() throws IOException {
        assertEquals("", get("site", "old"));
        Process load = machine.start("python3 images/load.py site.localhost / 50");

        machine.lazuli("deploy --image nginx:2 --name site");

        List<String> answers = answersOf(load);
        System.out.println("An update of nginx had " + answers.size() + " requests");
        assertEquals(Set.of("one", "two"), Set.copyOf(answers));
        assertTrue(get("site", "old").contains("404"));
    }

    @Test
    @Order(3)
    void anArchiveWithoutAShellGetsItsSecretAndNoVariableOfTheNode() throws IOException {
        String secret = "it's $a \"secret\"\nof two lines, grüß";
        Files.writeString(machine.home().resolve("word"), secret);
        machine.lazuli("secret set word --file word");
        machine.lazuli("deploy bare.tar --kind job --secret WORD=word");

        String variables = new String(Base64.getMimeDecoder().decode(machine.lazuli("run bare/job")), StandardCharsets.UTF_8);

        assertTrue(List.of(variables.split("\0")).containsAll(List.of("WORD=" + secret, "OF_IMAGE=kept")), variables);
        assertFalse(variables.contains(machine.home().toString()) || variables.contains("JAVA_HOME"), variables);
    }

    @Test
    @Order(4)
    void aComposeFileKeepsEveryCountThroughADrain() throws IOException {
        machine.lazuli(DEPLOY_SHOP);
        assertEquals(0, count());
        assertEquals("", machine.run("ss", "-Hltn", "sport = 6379 or sport = 8080"));
        String node = nodeOfVolume();
        Process load = machine.start("python3 images/load.py shop.localhost /cgi-bin/count?1 5");

        machine.lazuli("node drain " + node);
        machine.lazuli("node resume " + node);

        List<String> answers = answersOf(load);
        System.out.println("A drain of Redis had " + answers.size() + " requests");
        assertEquals(List.of(), answers.stream().filter(answer -> !answer.matches("[0-9]+")).toList());
        assertEquals(answers.size(), count());
        assertNotEquals(node, nodeOfVolume());
    }

    @Test
    @Order(5)
    void aChangeOfOneServiceLeavesTheOtherRunning() throws IOException {
        Set<Integer> redis = ofProcesses("redis-server", "pid");
        Files.writeString(machine.home().resolve("images/shop/www/news"), "news");

        machine.lazuli(DEPLOY_SHOP);

        assertEquals("news", get("shop", "news"));
        assertEquals(redis, ofProcesses("redis-server", "pid"));
    }

    @Test
    @Order(6)
    void aContainerEndsWithItsKilledNodeAndStartsAgainWithoutTheRegistry() throws IOException {
        machine.run("kill", machine.run("cat", "registry.pid"));
        Await.until("the registry has ended", () -> machine.run("ss", "-Hltn", "src " + REGISTRY).isEmpty());
        long counted = Long.parseLong(get("shop", "cgi-bin/count?1"));

        machine.run("kill", "-9", machine.pidOf(nodeOfVolume()));
        Await.until("Redis has ended", () -> machine.run("ps", "-eo", "stat=,comm=").lines()
                .noneMatch(line -> line.matches("[^Z].* redis-server")));
        machine.lazuli("up --timeout 300");

        assertEquals(counted, count());
    }

    @Test
    @Order(7)
    void aRestoreOnANodeWithOtherIdsNeedsNoRegistryAndKeepsTheOwners() throws IOException {
        long counted = count();
        Files.writeString(machine.home().resolve("passphrase"), "a passphrase of the test");
        machine.lazuli("volume snapshot shop");
        machine.lazuli("backup backups --passphrase-file passphrase");
        machine.lazuli("down");
        machine.run("unshare", "--map-root-user", "--map-auto", "rm", "-rf", "cloud");
        giveIdsFrom(FIRST_ID_AFTER_RESTORE);

        machine.lazuli("up --nodes 1 --timeout 300");
        machine.lazuli("restore backups --passphrase-file passphrase");
        machine.lazuli("start shop");
        machine.lazuli("start site");

        assertEquals(counted, count());
        assertEquals((FIRST_ID_AFTER_RESTORE + REDIS_USER) + ":" + (FIRST_ID_AFTER_RESTORE + REDIS_GROUP) + ":600",
                machine.runAsRoot("find", "cloud", "-name", "appendonly.aof.manifest", "-printf", "%U:%G:%m"));
        assertEquals("two", get("site", ""));
        machine.lazuli("rollback site");
        assertEquals("one", get("site", ""));
    }

    private static void giveIdsFrom(int first) throws IOException {
        Files.writeString(machine.home().resolve("ids"), "65534:" + first + ":65536\n");
    }

    private static Set<Integer> ofProcesses(String program, String column) {
        return machine.run("ps", "-C", program, "-o", column + "=").lines().map(line -> Integer.valueOf(line.strip()))
                .collect(Collectors.toSet());
    }

    private static List<String> answersOf(Process load) throws IOException {
        load.getOutputStream().close();
        return load.inputReader().lines().toList();
    }

    private static String nodeOfVolume() {
        return ApiJson.tree(machine.lazuli("volume list shop --json")).findValue("node").asText();
    }

    private static long count() {
        return Long.parseLong(machine.run("curl", "-fsS", "--retry", "120", "--retry-delay", "1", "--retry-max-time", "180",
                "-H", "Host: shop.localhost", SealedMachine.GATEWAY + "cgi-bin/count?0"));
    }

    private static String get(String deployment, String path) {
        return machine.run("curl", "-sS", "-H", "Host: " + deployment + ".localhost", SealedMachine.GATEWAY + path);
    }
}
