package io.lazuli.systemtest.compose;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.systemtest.support.SealedMachine;
import io.lazuli.testing.Await;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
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

/** Compose files and templates with PostgreSQL, Redis and nginx, on three nodes that are not root. Each test needs the former. */
@Tag(Area.COMPOSE)
@Needs({Prerequisite.NAMESPACES, Prerequisite.ROUTER, Prerequisite.PYTHON, Prerequisite.CURL, Prerequisite.UIDMAP,
        Prerequisite.IMAGE_TOOLS, Prerequisite.BUSYBOX, Prerequisite.NGINX, Prerequisite.REDIS, Prerequisite.POSTGRESQL,
        Prerequisite.RUNC, Prerequisite.BUBBLEWRAP})
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(value = 15, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ComposeIT {

    private static final String SHOP = "deploy compose/shop/compose.yaml --without proxy";
    private static final String SITE = "deploy compose/site/compose.yaml";
    private static final String NOTES = "deploy compose/notes/notes.yaml";
    private static final String COUNTER = "deploy compose/counter/code/docker-compose.yml --name counter";
    private static final String NOTES_PASSWORD = "secret show notes.template.SERVICE_PASSWORD_DB";

    @AutoClose
    private static SealedMachine machine;

    @RegisterExtension
    final AfterEachCallback keepLogs = test -> test.getExecutionException().ifPresent(failure -> machine.noteFailure());

    @BeforeAll
    static void start() throws Exception {
        machine = new SealedMachine("lazuli-compose", "");
        assertEquals(0, new ProcessBuilder("cp", "-r", "src/test/resources/compose", "src/test/resources/images/load.py",
                machine.home().toString()).start().waitFor());
        write("ids", "65534:200000:65536\n");
        write("second.env", "RELEASE=2");
        machine.runAsRoot("sh", "-c", "mount --bind ids /etc/subuid && mount --bind ids /etc/subgid");
        machine.runAsRoot("bash", "compose/build-images");
        machine.lazuli("up --nodes 3 --timeout 300");
    }

    private static void write(String name, String text) throws IOException {
        Files.createDirectories(machine.home().resolve(name).getParent());
        Files.writeString(machine.home().resolve(name), text);
    }

    private static String get(String label, String path) {
        return machine.tryRun("curl", "-sS", "-H", "Host: " + label + ".localhost", SealedMachine.GATEWAY + path).out().strip();
    }

    private static String seeds() {
        return machine.tryRun("lazuli", "exec", "shop/web/0", "--", "sh", "-c",
                "psql $DATABASE_URL -At -c 'select count(*) from seeds'").out().strip();
    }

    /** Each request adds a row. */
    private static void assertNotes(int release, int count) {
        assertEquals("http://notes.localhost:10088 " + release + " " + count, get("notes", "cgi-bin/notes"));
    }

    private static void assertCounter(int release, int count) {
        assertEquals("http://counter.localhost:10088 " + release + " " + count, get("counter", "cgi-bin/count"));
    }

    @Test
    @Order(1)
    void webAndWorkerShareAFolderAndTheSeedRunsOnceForEachDeploy() throws IOException {
        SealedMachine.Result first = machine.tryLazuli(SHOP + " --web web:8000");
        assertTrue(first.status() == 0 && first.error().contains("./data is the volume 'dir-data'"), first.toString());
        Await.until("the seed has run", () -> seeds().equals("1"));
        assertEquals("1", get("shop", "releases"));

        write("compose/shop/data/PG_VERSION", "of a run on this machine");
        write("compose/shop/media/releases", "of a run on this machine");
        machine.lazuli(SHOP + " --env-file second.env");

        Await.until("the seed has run again", () -> seeds().equals("2"));
        assertEquals(List.of("1", "2"), get("shop", "releases").lines().toList());
        assertTrue(machine.lazuli("exec shop/worker/0 -- df -k /scratch").matches("(?s).*\\s1024\\s.*"));
    }

    @Test
    @Order(2)
    void aFrontEndAndItsApiStayPublicThroughAnUpdate() throws IOException {
        String told = machine.lazuli(SITE + " --web front:8080 --web api:8000/api --web api:9000");
        assertTrue(told.contains("http://api-site.localhost"), told);
        assertEquals(List.of("front", "api 1", "api 1", "admin"), siteAnswers());
        Process ofEndpoint = machine.start("python3 load.py site.localhost /api/ 20");
        Process ofRole = machine.start("python3 load.py api-site.localhost / 20");

        machine.lazuli(SITE + " --env-file second.env");

        Set<String> answers = answersOf(ofEndpoint);
        assertTrue(!answers.isEmpty() && Set.of("api 1", "api 2").containsAll(answers), answers::toString);
        assertEquals(Set.of("admin"), answersOf(ofRole));
        assertEquals(List.of("front", "api 2", "api 2", "admin"), siteAnswers());
        machine.lazuli(SITE + " --env-file second.env --route front=own.localhost");
        assertTrue(machine.lazuli("diff site compose/site/compose.yaml --env-file second.env").contains("Nothing would change."));
        assertEquals(List.of("front", "api 2"), List.of(get("own", ""), get("own", "api/")));
        machine.lazuli(SITE + " --env-file second.env --unset front.routes");
    }

    private static Set<String> answersOf(Process load) throws IOException {
        load.getOutputStream().close();
        List<String> answers = load.inputReader().lines().toList();
        System.out.println("An update of the API had " + answers.size() + " requests");
        return Set.copyOf(answers);
    }

    private static List<String> siteAnswers() {
        return List.of(get("site", ""), get("site", "api/"), get("site", "inner"), get("api-site", ""));
    }

    @Test
    @Order(3)
    void thePasswordsOfATemplateOfCoolifyOutlastAnUpdateARollbackAndARemoval() {
        machine.lazuli(NOTES);
        assertNotes(1, 1);
        String password = machine.lazuli(NOTES_PASSWORD);

        machine.lazuli(NOTES + " --env-file second.env");
        assertNotes(2, 2);
        machine.lazuli("rollback notes");
        assertNotes(1, 3);
        machine.lazuli("rm notes --yes");
        machine.lazuli(NOTES);

        assertNotes(1, 4);
        assertEquals(password, machine.lazuli(NOTES_PASSWORD));
        assertTrue(machine.lazuli("diff notes compose/notes/notes.yaml").contains("Nothing would change."));
    }

    @Test
    @Order(4)
    void aTemplateOfDokployGetsItsPasswordInAFileAUrlAndACommand() {
        machine.lazuli(COUNTER);
        assertCounter(1, 1);

        machine.lazuli(COUNTER + " --env-file second.env");

        assertCounter(2, 2);
    }

    @Test
    @Order(5)
    void generatedPasswordsAreOnlyInSecretsAndDifferBetweenDeployments() {
        machine.lazuli(COUNTER + "2");
        String password = machine.lazuli("secret show counter.template.store_password");
        assertNotEquals(password, machine.lazuli("secret show counter2.template.store_password"));
        machine.lazuli("rm counter2 --purge --yes");

        for (String value : List.of(password, machine.lazuli(NOTES_PASSWORD))) {
            assertEquals("", machine.runAsRoot("sh", "-c", "grep -rlsF -D skip " + value.strip() + " cloud; true"));
            assertFalse(machine.lazuli("config counter --reveal").contains(value.strip()));
        }
    }

    @Test
    @Order(6)
    void aValueThatADeploymentHasAsAPlainSettingIsKeptWhenItIsNoLongerGiven() throws IOException {
        write("compose/earlier/compose.yaml", """
                services:
                  app:
                    image: ../tools.tar
                    command: sh -c 'trap exit TERM; sleep 9999 & wait'
                    environment: ["URL=db://$SERVICE_USER_DB:${SERVICE_PASSWORD_DB}@db"]
                    volumes: ["data:/data"]
                volumes: {data: }
                """);
        write("given.env", "SERVICE_USER_DB=ada\nSERVICE_PASSWORD_DB=given-once");
        String deploy = "deploy compose/earlier/compose.yaml";
        machine.lazuli(deploy + " --env-file given.env");
        assertFalse(machine.lazuli("secret list").contains("earlier."));
        machine.lazuli("rm earlier --yes");
        SealedMachine.Result refused = machine.tryLazuli(deploy);
        assertTrue(refused.status() != 0 && refused.error().contains("may need the earlier values of"), refused.toString());
        machine.lazuli(deploy + " --env-file given.env");

        machine.lazuli(deploy);

        assertEquals("db://ada:given-once@db", url());
        write("given.env", "SERVICE_PASSWORD_DB=given-later");
        machine.lazuli(deploy + " --env-file given.env");
        assertEquals("db://ada:given-later@db", url());
        machine.lazuli("rm earlier --purge --yes");
    }

    private static String url() {
        return machine.run("lazuli", "exec", "earlier/app/0", "--", "sh", "-c", "echo $URL").strip();
    }

    @Test
    @Order(7)
    void allComeBackWithTheirDataAfterAllNodesAreKilledAndTheSeedStaysDone() throws IOException {
        for (int node = 1; node <= 3; node++) {
            machine.run("kill", "-9", machine.pidOf("node-" + node));
        }
        Await.until("the containers have ended", () -> machine.run("ps", "-eo", "stat=,comm=").lines()
                .noneMatch(line -> line.matches("[^Z].* (postgres|redis-server|java)")));
        machine.lazuli("up --timeout 300");

        Await.until("all instances run or are done", () -> machine.lazuli("ps").lines()
                .filter(line -> line.matches("\\S+/\\d+\\s.*") && line.matches(".*\\s(Ready|Done)\\s.*")).count() == 10);
        Await.until("the site answers", () -> siteAnswers().equals(List.of("front", "api 2", "api 2", "admin")));
        assertNotes(1, 5);
        assertCounter(2, 3);
        assertEquals(List.of("1", "2", "2"), get("shop", "releases").lines().toList());
        assertEquals("2", seeds());
    }

    @Test
    @Order(8)
    void aRestoreBringsThePasswordsOfItsVolumesAlsoOverANewDeploymentOfTheTemplate() throws IOException {
        write("passphrase", "a passphrase of the test");
        machine.lazuli("volume snapshot notes");
        machine.lazuli("backup backups --passphrase-file passphrase");
        machine.lazuli("down");
        machine.run("unshare", "--map-root-user", "--map-auto", "rm", "-rf", "cloud");
        machine.lazuli("up --nodes 1 --timeout 300");
        machine.lazuli(NOTES);
        assertNotes(1, 1);

        machine.lazuli("restore backups --passphrase-file passphrase --deployment notes --replace");
        Await.until("it has the restored versions", () -> !machine.lazuli("config notes").contains("version 1"));
        machine.lazuli("start notes");
        assertNotes(1, 6);
        machine.lazuli(NOTES + " --env-file second.env");

        assertNotes(2, 7);
    }
}
