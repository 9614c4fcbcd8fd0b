package io.lazuli.systemtest.access;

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
import io.lazuli.testsupport.TestImage;
import io.lazuli.testsupport.TestTar;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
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
 * The team alpha tries to take each pool of a secured node that is not root, and has only its own token. Meanwhile the site of
 * the team bravo is called at a constant rate, and its volume is stored after each attempt.
 */
@Tag(Area.ACCESS)
@Needs({Prerequisite.NAMESPACES, Prerequisite.ROUTER, Prerequisite.PYTHON, Prerequisite.CURL, Prerequisite.PERL,
        Prerequisite.LOOP_DEVICES, Prerequisite.BUBBLEWRAP, Prerequisite.UIDMAP, Prerequisite.RUNC, Prerequisite.BUSYBOX,
        Prerequisite.POSTGRESQL})
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(value = 10, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class TeamSharesIT {

    private static final int REQUESTS_PER_SECOND = 20;
    private static final int MAX_DEPLOYMENTS = 8;
    private static final int MAX_PROCESSES = 200;
    private static final long DISK_RESERVE_MIB = 768;
    private static final String PROBE = "kind = web, command = [python3, probe.py, web]";
    private static final String IDLE = "kind = web, command = [sleep, \"600\"], instances = 0";
    private static final String DOUBLING =
            "k0 = xxxxxxxxxxxxxxxx\n" + lines(27, k -> "k%d = ${k%d}${k%d}".formatted(k + 1, k, k));

    @AutoClose
    private static SealedMachine machine;
    private static String alpha;
    private static String bravo;
    private static String nodePid;
    private static Process load;

    @RegisterExtension
    final AfterEachCallback keepLogs = test -> test.getExecutionException().ifPresent(failure -> machine.noteFailure());

    @BeforeAll
    static void start() throws IOException {
        machine = new SealedMachine("lazuli-shares", "-Dlazuli.fabric.max-deployments=" + MAX_DEPLOYMENTS
                + " -Dlazuli.host.sandbox.max-processes=" + MAX_PROCESSES + " -Dlazuli.builds.cache.max-total=32MiB"
                + " -Dlazuli.volumes.snapshot-interval=15s");
        Files.copy(Path.of("src/test/resources/images/load.py"), machine.home().resolve("load.py"));
        machine.runAsRoot("sh", "-ec", """
                PATH=$PATH:/usr/sbin
                truncate -s 6G disk; mkfs.ext4 -q -m 0 disk; mkdir cloud; mount -o loop disk cloud
                rmdir cloud/lost+found; chown 65534:65534 cloud
                echo 65534:200000:65536 > ids; mount --bind ids /etc/subuid; mount --bind ids /etc/subgid""");
        machine.lazuli("up --timeout 300");
        machine.lazuli("secure");
        nodePid = pidOfNode();
        alpha = tokenOfNewProject("alpha");
        bravo = tokenOfNewProject("bravo");
        deploy(bravo, "site", "roles.web { " + PROBE + ", volumes.data { path = data, size = 1G } }");
        machine.inside("site", "shell", "perl -e 'for $d (1..100) { mkdir \"data/$d\"; open F, \">data/$d/$_\" for 1..1000 }'");
        load = machine.start("python3 load.py site.localhost / " + REQUESTS_PER_SECOND);
    }

    @AfterEach
    void theOtherTeamGetsItsSnapshotAndIsNamedNowhere() {
        machine.inside("site", "shell", "date +%N >> data/marker");
        as(bravo, "volume snapshot site");
        String status = machine.lazuli("status");
        assertFalse(status.contains("site/") || status.contains("bravo"), status);
        assertEquals(nodePid, pidOfNode());
    }

    @Test
    @Order(1)
    void aFileThatDoublesIsRefusedByUploadByABuildAndAsAKey() throws IOException {
        String role = "roles.web { " + IDLE + " }\n";
        Path folder = folder("bomb", role + DOUBLING);
        machine.run("tar", "-C", folder.toString(), "-czf", "bomb.tgz", "service.conf");
        String upload = machine.run("curl", "-sS", "--cacert", "cloud/certs/ca.pem", "-H", "Authorization: Bearer " + alpha,
                "-H", "Content-Type: application/octet-stream", "--data-binary", "@bomb.tgz", "-w", " HTTP %{http_code}",
                "https://127.0.0.1:10080/api/v1/packages");
        assertTrue(upload.endsWith("HTTP 400") && upload.contains("substitutions"), upload);
        assertRefused("substitutions", "deploy " + folder);

        Files.move(folder.resolve("service.conf"), folder.resolve("text"));
        assertRefused("substitutions", "deploy " + folder + " --name greedy --build-command", "mv text service.conf");
        deploy(alpha, "greedy", role);
        assertRefused("substitutions", "set greedy --key", "web.depends-on=[x]\n" + DOUBLING);
    }

    @Test
    @Order(2)
    void reservedBlocksCountForTheVolumeWhoseFilesStay() throws IOException {
        deploy(alpha, "hoard", "roles.web { " + PROBE + ", volumes.data { path = data, size = 1M } }");
        machine.inside("hoard", "shell", ": > data/hoarded; fallocate --keep-size --length 1GiB data/hoarded");

        awaitText("status", "hoard/web/0/data is over its size");
        awaitText("ps hoard", "more than its size");
        assertNotEquals("", machine.run("find", "cloud/node-1/volumes", "-name", "hoarded"));
    }

    @Test
    @Order(3)
    void filesInMemoryAndProcessesEndAtTheirLimits() throws IOException {
        deploy(alpha, "greedy", "roles.web { " + PROBE + ", resources.memory = 128M }\nroles.forks { " + PROBE + " }");

        int forked = Integer.parseInt(machine.inside("forks-greedy", "shell", "perl -e '"
                + "while (@p < 400) { $p = fork // last; $p or sleep(600), exit; push @p, $p } kill 9, @p; print 0 + @p'"));
        assertTrue(forked > MAX_PROCESSES / 2 && forked < MAX_PROCESSES, "forked " + forked);
        machine.inside("greedy", "shell", "(for f in /dev/shm/a /dev/b; do head -c 100M /dev/zero > $f; done) >/dev/null 2>&1 &");
        awaitText("logs greedy", "out of memory");
    }

    @Test
    @Order(4)
    void manyVolumesWithManyEntriesGiveWayWhenTheyTakeTheHeapAndAllWatches() throws IOException {
        deploy(alpha, "crowd", lines(9, role -> "roles.r" + role + " { " + PROBE + ", volumes {\n"
                + lines(8, volume -> "v%d { path = v%d, size = 20M }".formatted(volume, volume)) + "} }"));
        for (String role : List.of("r0-crowd", "r1-crowd")) {
            machine.inside(role, "shell", "perl -e 'for $v (0..7) { symlink \"x\" x 4000, \"v$v/$_\" for 1..2000 }'");
        }

        awaitText("volume list crowd", "too many files");
        theOtherTeamGetsItsSnapshotAndIsNamedNowhere();
        as(alpha, "rm crowd --purge");
    }

    @Test
    @Order(5)
    void theOtherTeamBuildsWithItsCacheWhateverIsBuilding() throws IOException {
        String build = "deploy " + folder("built", "roles.web { " + IDLE + " }") + " --name ";
        as(bravo, build + "blog --build-command", "echo kept > $XDG_CACHE_HOME/word");
        String log = as(alpha, build + "greedy --build-set API_TOKEN=sesame-open --build-command",
                "echo https://user:$API_TOKEN@example.org; head -c 32M /dev/urandom > $XDG_CACHE_HOME/filler");
        assertTrue(log.contains("user:[hidden]@") && !log.contains("sesame"), log);
        for (String name : List.of("first", "second")) {
            machine.run("sh", "-c", "lazuli $0 --build-command 'sleep 600' --token $1 >/dev/null 2>&1 &", build + name, alpha);
        }
        awaitText("builds --project alpha", "reserved for other projects");

        assertTrue(as(bravo, build + "blog --build-command", "echo is-$(cat $XDG_CACHE_HOME/word)").contains("is-kept"));
        List.of("second", "first").forEach(name -> as(alpha, "builds stop " + name));
    }

    @Test
    @Order(6)
    void theOtherTeamSendsDatagramsWhenAllSharedFlowsAreTaken() throws IOException {
        deploy(alpha, "greedy", lines(3, role -> "roles.r" + role + " { " + PROBE + " }"));
        machine.run("sh", "-c", """
                for role in r0 r1 r2; do
                  while [ "$(curl -sS -H "Host: $role-greedy.localhost" -d '["open_flows", 400]' $0)" = 400 ]; do :; done &
                done; wait""", SealedMachine.GATEWAY);

        assertEquals("100", machine.inside("site", "open_flows", "100"));
    }

    @Test
    @Order(7)
    void theOtherTeamsImageRunsBesideManyLayersAndQuotasRefuseOnlyWhatIsNew() throws IOException {
        TestImage large = TestImage.busybox("sleep").command("sleep", "600");
        for (int layer = 0; layer < 6; layer++) {
            TestTar tar = new TestTar();
            IntStream.range(layer * 3_000, (layer + 1) * 3_000).forEach(file -> tar.file("f" + file, "text"));
            large.layer(tar);
        }
        large.writeArchive(machine.home().resolve("large.tar"), "large:1");
        TestImage.busybox("echo").command("echo", "started").writeArchive(machine.home().resolve("small.tar"), "small:1");
        as(alpha, "deploy large.tar --name layers --kind worker --no-wait");
        as(bravo, "deploy small.tar --name small --kind job");
        assertTrue(as(bravo, "run small/job").contains("started"));

        machine.lazuli("project set alpha --max-databases 1 --max-images 1M --max-snapshots 1M");
        assertRefused("for images", "deploy small.tar --name layers --kind worker");
        as(alpha, "database create one");
        assertRefused("for the number of databases", "database create two");
        deploy(alpha, "greedy", "roles.web { " + PROBE + ", volumes.data { path = data, size = 20M } }");
        machine.inside("greedy", "shell", "head -c 3M /dev/urandom > data/first");
        Await.until("the snapshots reach their quota",
                () -> attempt(alpha, "volume snapshot greedy").error().contains("for snapshots"));
        assertEquals("written", machine.inside("greedy", "shell", "echo written > data/second; cat data/second"));
    }

    @Test
    @Order(8)
    void portsRoutesAndDeploymentsAreLeftForTheOtherTeam() throws IOException {
        String publishing = "deploy " + folder("ssh", "roles.web { " + IDLE + ", ports.ssh = 22, publish.ssh = 2222 }");
        machine.lazuli("network public-ports 2200-2299");
        assertTrue(machine.tryLazuli("doctor").out().contains("open to all projects"));
        machine.lazuli("network public-ports 2222 --project bravo");
        assertRefused("granted to project 'bravo'", publishing + " --name spare");
        as(bravo, publishing + " --name blog");
        as(bravo, "rm small --purge");

        assertRefused("for its other projects", "deploy " + folder("spare", lines(7, role -> "roles.r" + role + " { " + IDLE
                + ", routes = [" + lines(250, route -> "h%d-%d.example.org".formatted(role, route)) + "] }")));
        String idle = "deploy " + folder("idle", "roles.web { " + IDLE + " }") + " --name ";
        as(bravo, "rm blog --purge");
        List.of("fourth", "fifth", "sixth").forEach(name -> as(alpha, idle + name));
        assertRefused("would have 7 deployments", idle + "seventh");
        as(bravo, idle + "blog");
    }

    @Test
    @Order(9)
    void aFloodOfLinesLeavesTheReserveFreeAndNoRequestOfTheOtherTeamHasFailed() throws IOException {
        long stored = newestPeriodicSnapshot();
        machine.inside("site", "shell", "date +%N >> data/marker");
        machine.inside("greedy", "shell",
                "(yes $(printf %0500d 0) | head -c 300M; echo; echo the flood has ended) > /proc/$PPID/fd/1 2>&1 &");
        awaitText("logs greedy --tail 1", "the flood has ended");

        Await.until("the other team's volume is stored by itself", () -> newestPeriodicSnapshot() > stored);
        assertTrue(Long.parseLong(machine.run("sh", "-c", "du -sm cloud/node-1/log | cut -f1")) < 50);
        assertTrue(Long.parseLong(machine.run("sh", "-c", "df -m --output=avail cloud | tail -1")) > DISK_RESERVE_MIB);
        load.getOutputStream().close();
        List<String> answers = load.inputReader().lines().toList();
        System.out.println("The other team's site had " + answers.size() + " requests");
        assertEquals(List.of(answers.getFirst()), answers.stream().distinct().toList());
        assertTrue(answers.getFirst().contains("site"), answers.getFirst());
    }

    private static String tokenOfNewProject(String project) {
        machine.lazuli("project create " + project);
        return machine.lazuli("token create of-" + project + " --role owner --project " + project);
    }

    private static long newestPeriodicSnapshot() {
        return ApiJson.tree(machine.lazuli("volume show site --json")).findParents("cause").stream()
                .filter(snapshot -> snapshot.get("cause").asText().equals("periodic"))
                .mapToLong(snapshot -> snapshot.get("number").asLong()).max().orElse(0);
    }

    private static String pidOfNode() {
        return machine.run("cat", "cloud/node-1/node.pid");
    }

    private static Path folder(String name, String serviceConf) throws IOException {
        Path folder = machine.folder(name);
        Files.writeString(folder.resolve("probe.py"), Files.readString(machine.home().resolve("probe.py")));
        Files.writeString(folder.resolve("service.conf"), serviceConf);
        return folder;
    }

    private static void deploy(String token, String name, String serviceConf) throws IOException {
        as(token, "deploy " + folder(name, serviceConf) + " --no-build --name " + name);
    }

    /** Returns all that a command prints, which must succeed. Only the further arguments may have blanks. */
    private static String as(String token, String words, String... more) {
        SealedMachine.Result result = attempt(token, words, more);
        assertEquals(0, result.status(), () -> words + ": " + result);
        return result.out() + result.error();
    }

    private static void assertRefused(String cause, String words, String... more) {
        SealedMachine.Result result = attempt(alpha, words, more);
        assertTrue(result.status() != 0 && result.error().contains(cause), () -> words + ": " + result);
    }

    private static SealedMachine.Result attempt(String token, String words, String... more) {
        return machine.tryRun(Stream.of(("lazuli " + words).split(" "), more, new String[] {"--token", token})
                .flatMap(Stream::of).toArray(String[]::new));
    }

    private static void awaitText(String words, String text) {
        Await.until(() -> "'" + text + "' is in " + machine.tryLazuli(words), Await.PATIENCE,
                () -> machine.tryLazuli(words).out().contains(text));
    }

    private static String lines(int count, IntFunction<String> line) {
        return IntStream.range(0, count).mapToObj(line).collect(Collectors.joining("\n", "", "\n"));
    }
}
