package io.lazuli.systemtest.networks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.Config;
import io.lazuli.api.Resource;
import io.lazuli.cluster.joining.JoinCheck;
import io.lazuli.fabric.api.FabricService;
import io.lazuli.fabric.project.StoredProjects;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.files.DataDirectory;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.network.Destination;
import io.lazuli.service.network.NetworkPolicy;
import io.lazuli.service.network.ProjectNetwork;
import io.lazuli.service.network.ProjectNetwork.SharedPort;
import io.lazuli.service.projects.ProjectData;
import io.lazuli.testing.Await;
import io.lazuli.testing.Output;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import io.lazuli.testsupport.TestImage;
import io.lazuli.testsupport.TestTar;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.pekko.cluster.Valid;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The stored rules of networks, through the command line. No instance runs, so the machine needs no tools. */
@Tag(Area.NETWORKS)
class NetworkRulesTest {

    @AutoClose
    private static TestCloud cloud;
    private static volatile ServiceContext node;

    @TempDir
    private static Path files;

    /** Gives the test what the node's services provide. */
    private static final class Probe implements Service, ProjectData {

        @Override
        public Descriptor describe() {
            return Descriptor.named("probe");
        }

        @Override
        public void start(ServiceContext context) {
            node = context;
            context.provide(ProjectData.class, this);
        }

        @Override
        public CompletionStage<?> forget(Resource resource) {
            return CompletableFuture.completedStage(null);
        }

        /** Gives a project its network in the middle of a deploy. */
        @Override
        public CompletionStage<?> arrived(Resource resource, boolean moved) {
            return resource.equals(Resource.deployment("racer")) ? CompletableFuture.runAsync(() -> turnOn("racing"))
                    : CompletableFuture.completedStage(null);
        }
    }

    @BeforeAll
    static void start() {
        cloud = TestCloud.startWith(() -> List.of(new Probe()), 1, "lazuli.store.max-groups = 1");
        cloud.command("network", "public-ports", "2200-2299");
    }

    @Test
    void rulesReachTheNodesAndOutliveTheNetwork() {
        create("limited");
        cloud.command("network", "egress", "limited", "none");
        cloud.command("network", "open", "limited", "192.0.2.7:25", "192.0.2.8");
        cloud.command("network", "open", "limited", "192.0.2.8", "--remove");
        refused("is not among the opened", "network", "open", "limited", "192.0.2.7", "--remove");
        refused("cannot stand before", "network", "limited", "close", "192.0.2.7");

        assertTrue(cloud.command("project", "set", "limited", "--no-sandbox").error().contains("now shares the network"));
        assertFalse(policy().projects().containsKey("limited"));
        turnOn("limited");
        assertEquals(ProjectNetwork.OFFLINE.withOpened(List.of(Destination.parse("192.0.2.7:25").orElseThrow())),
                policy().projects().get("limited"));
    }

    @Test
    void whatADeploymentNeedsIsNotTakenAway() throws IOException {
        create("needy");
        deploy("offered", "needy", "publish.redis = 2222");

        refused("remove offered", "project", "set", "needy", "--no-network");
        refused("remove offered", "project", "set", "needy", "--no-sandbox");
        refused("2222 of 'offered'", "network", "public-ports", "none");
        refused("2222 of 'offered'", "network", "public-ports", "2220-2229", "--project", "default");
        assertTrue(cloud.run("doctor").text().contains("the public ports 2200-2299 are open to all projects"));
        refused("the nodes need port", "network", "public-ports", "1-65535");
        assertTrue(cloud.command("network", "needy").text().contains("everybody at port 2222"));
        cloud.command("rm", "offered", "--purge");
    }

    @Test
    void aSharedPortPassesToNoLaterOwnerOfAName() throws IOException {
        List.of("giver", "taker", "leaver").forEach(NetworkRulesTest::create);
        deploy("given", "giver", "");
        refused("it has redis=6379", "network", "share", "given/cache", "80", "--with", "taker");
        refused("no project named", "network", "share", "given/cache", "redis", "--with", "later");
        cloud.command("network", "share", "given/cache", "redis", "--with", "taker");
        cloud.command("network", "share", "given/cache", "6379", "--with", "leaver");
        cloud.command("project", "rm", "leaver");
        assertEquals(List.of(new SharedPort("given", "cache", 6379, "taker")), policy().projects().get("giver").shared());

        String reader = cloud.command("token", "create", "taking", "--role", "reader", "--project", "taker").text().strip();
        String seen = cloud.command(Map.of("LAZULI_ADMIN_TOKEN", reader), "network", "--json").text();
        assertTrue(seen.contains("cache.given.internal") && !seen.contains("giver"), seen);

        cloud.command("project", "move", "deployment/given", "taker");
        assertEquals(List.of(), policy().projects().get("giver").shared());
        cloud.command("network", "share", "given/cache", "redis", "--with", "giver");
        cloud.command("rm", "given");
        Await.until("the sharing has ended", () -> policy().projects().get("taker").shared().isEmpty());
    }

    @Test
    void aBackupBringsAllRulesToAnotherCloudWhichThenRefusesToGrowWithoutTls() throws IOException {
        String backups = files.resolve("whole").toString();
        List.of("saved", "friend").forEach(NetworkRulesTest::create);
        deploy("kept", "saved", "publish.redis = 2223");
        cloud.command("network", "share", "kept/cache", "redis", "--with", "friend");
        cloud.command("network", "egress", "saved", "192.0.2.0/24:443");
        cloud.command("network", "close", "198.51.100.254");
        cloud.command("backup", backups);

        try (TestCloud other = TestCloud.start(1, "lazuli.store.max-groups = 1")) {
            Config config = other.system("node-1").settings().config();
            assertEquals(Valid.getInstance(), new JoinCheck().check(config, config));
            other.command("restore", backups);
            assertEquals(cloud.command("network", "--json").json(), other.command("network", "show", "--json").json());
            assertTrue(new JoinCheck().check(config, config).toString().contains("several nodes need TLS"));
            assertTrue(Files.exists(other.data().resolve("node-1").resolve(DataDirectory.NETWORKS_FILE)));
        }
    }

    @Test
    void aRestoreNeverTakesANetworkAway() throws IOException {
        String before = files.resolve("before").toString();
        String after = files.resolve("after").toString();
        cloud.command("project", "create", "fenced", "--no-sandbox");
        cloud.command("backup", before);
        turnOn("fenced");
        cloud.command("network", "egress", "fenced", "none");
        cloud.command("restore", before, "--project", "fenced", "--replace");
        assertEquals(ProjectNetwork.OFFLINE, policy().projects().get("fenced"));

        deploy("inside", "fenced", "");
        cloud.command("backup", after);
        cloud.command("rm", "inside", "--purge");
        cloud.command("project", "set", "fenced", "--no-network");
        refused("lazuli project set fenced --network", "restore", after, "--deployment", "inside");
        cloud.command("restore", after, "--project", "fenced", "--replace");
        assertEquals(ProjectNetwork.OFFLINE, policy().projects().get("fenced"));
    }

    @Test
    void onlyAnOwnerOfTheCloudMovesCodeOrStateOutOfItsLimits() throws IOException {
        List.of("strict", "loose").forEach(NetworkRulesTest::create);
        cloud.command("network", "egress", "strict", "none");
        deploy("mover", "strict", "");
        Map<String, String> owner = Map.of("LAZULI_ADMIN_TOKEN",
                cloud.command("token", "create", "both", "--role", "owner", "--project", "strict").text().strip());
        cloud.command("grant", "both", "owner", "--scope", "project/loose");
        String[] move = {"project", "move", "deployment/mover", "loose"};

        assertTrue(cloud.run(owner, move).error().contains("owner in the cloud"));
        cloud.command("rm", "mover");
        assertTrue(cloud.run(owner, move).error().contains("owner in the cloud"));
        cloud.command("network", "egress", "loose", "none");
        cloud.command(owner, move);
        cloud.command("project", "move", "deployment/mover", "default");
    }

    @Test
    void aRestoreOfAPartBringsItsLimitsAndLiftsNone() throws IOException {
        String backups = files.resolve("part").toString();
        create("part");
        deploy("piece", "part", "");
        cloud.command("network", "egress", "part", "192.0.2.1");
        cloud.command("network", "close", "198.51.100.1");
        ProjectNetwork saved = policy().projects().get("part");
        cloud.command("backup", backups);
        cloud.command("network", "close", "198.51.100.2");
        Set<Destination> closed = Set.copyOf(policy().closed());

        cloud.command("rm", "piece", "--purge");
        lose("part");
        create("part");
        cloud.command("network", "close", "198.51.100.1", "--remove");
        cloud.command("restore", backups, "--deployment", "piece");
        assertEquals(saved, policy().projects().get("part"));
        assertEquals(closed, Set.copyOf(policy().closed()));

        cloud.command("network", "egress", "part", "none");
        cloud.command("network", "close", "198.51.100.1", "--remove");
        cloud.command("restore", backups, "--project", "part", "--replace");
        assertEquals(ProjectNetwork.OFFLINE, policy().projects().get("part"));
        assertEquals(closed, Set.copyOf(policy().closed()));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    @Needs(Prerequisite.BUBBLEWRAP)
    void aLostProjectComesBackWithItsNetworkAndNoEgress() throws IOException {
        create("lost");
        deploy("orphan", "lost", "");
        lose("lost");
        Output made = cloud.command("project", "create", "lost");
        assertTrue(made.error().contains("its egress is none"), made.error());
        assertEquals(ProjectNetwork.OFFLINE, policy().projects().get("lost"));
    }

    @Test
    void aDeployThatIsUnderWayGetsTheNewNetworkOfItsProject() throws IOException {
        cloud.command("project", "create", "racing", "--no-sandbox");
        deployWorker("racer", "racing", "");
        assertTrue(Blocking.await(node.require(FabricService.class).holdings()).stream()
                .anyMatch(one -> one.name().equals("racer") && one.tenancy().network()));
    }

    @Test
    void anImageHasPortsAndKeepsItsLimitsOnTheSharedNetwork() throws IOException {
        String backups = files.resolve("images").toString();
        List.of("boxed", "free").forEach(name -> cloud.command("project", "create", name, "--no-sandbox"));
        cloud.command("network", "egress", "boxed", "none");
        cloud.command("network", "close", "198.51.100.3");
        Path folder = Files.createDirectory(files.resolve("box"));
        new TestImage().layer(new TestTar()).command("/serve").writeArchive(folder.resolve("db.tar"), "db:1");
        Files.writeString(folder.resolve("service.conf"), """
                roles.db { kind = worker, image = "./db.tar", ports.sql = 5432, any-port = true, aliases = [My_db] }
                roles.plain { kind = worker, command = [sh] }
                """);

        String warnings = cloud.command("deploy", folder.toString(), "--name", "box", "--project", "boxed",
                "--count", "db=0", "--count", "plain=0").error();
        assertTrue(warnings.contains("role 'plain' is no image"), warnings);
        cloud.command("network", "share", "box/db", "sql", "--with", "free");
        String shown = cloud.command("network", "boxed").text();
        assertTrue(shown.contains("db.box.internal:*") && shown.contains("db.box.internal:5432 with free"), shown);

        Map<String, String> owner = Map.of("LAZULI_ADMIN_TOKEN",
                cloud.command("token", "create", "boxer", "--role", "owner", "--project", "boxed").text().strip());
        cloud.command("grant", "boxer", "owner", "--scope", "project/free");
        assertTrue(cloud.run(owner, "project", "move", "deployment/box", "free").error().contains("owner in the cloud"));

        cloud.command("backup", backups);
        cloud.command("rm", "box", "--purge");
        lose("boxed");
        cloud.command("project", "create", "boxed", "--no-sandbox");
        cloud.command("network", "close", "198.51.100.3", "--remove");
        cloud.command("restore", backups, "--deployment", "box");
        assertEquals(shown, cloud.command("network", "boxed").text());
        cloud.command("rm", "box", "--purge");
    }

    /** As a recovery may. */
    private static void lose(String project) {
        Blocking.await(node.require(StoredProjects.class).change(table -> table.without(table.get(project))));
    }

    private static void create(String project) {
        cloud.command("project", "create", project, "--no-sandbox");
        turnOn(project);
    }

    private static void turnOn(String project) {
        Blocking.await(node.require(StoredProjects.class).change(table -> table.changed(project, one -> one.withNetwork(true))));
    }

    private static NetworkPolicy policy() {
        return Blocking.await(node.require(NetworkPolicy.Source.class).read());
    }

    private static void deploy(String name, String project, String keys) throws IOException {
        deployWorker(name, project, "ports.redis = 6379, " + keys);
    }

    private static void deployWorker(String name, String project, String keys) throws IOException {
        Path file = files.resolve(name + ".zip");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
            zip.putNextEntry(new ZipEntry("META-INF/lazuli/service.conf"));
            zip.write(("roles.cache { kind = worker, command = [sh], " + keys + " }")
                    .getBytes(StandardCharsets.UTF_8));
        }
        cloud.command("deploy", file.toString(), "--name", name, "--project", project, "--count", "cache=0");
    }

    private static void refused(String cause, String... arguments) {
        Output output = cloud.run(arguments);
        assertNotEquals(0, output.status(), output.text());
        assertTrue(output.error().contains(cause), output.error());
    }
}
