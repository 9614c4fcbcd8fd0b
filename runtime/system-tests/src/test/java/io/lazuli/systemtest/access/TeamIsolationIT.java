package io.lazuli.systemtest.access;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.microsoft.playwright.Page;
import com.sun.net.httpserver.HttpServer;
import io.lazuli.api.ApiJson;
import io.lazuli.api.identity.UserApi;
import io.lazuli.cli.local.CloudDirectory;
import io.lazuli.cli.local.ConnectionString;
import io.lazuli.cli.local.NodeConf;
import io.lazuli.cli.local.PortPlan;
import io.lazuli.kernel.ports.PortTable;
import io.lazuli.systemtest.support.Chromium;
import io.lazuli.testing.Output;
import io.lazuli.testing.process.Launcher;
import io.lazuli.testing.process.LazuliCloud;
import io.lazuli.testing.process.PortClaim;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The code of team alpha tries the ways to team bravo and to the cloud. The cloud is one of {@code lazuli up}, after
 * {@code lazuli secure}, and its node is not root.
 */
@Needs({Prerequisite.BUBBLEWRAP, Prerequisite.PYTHON, Prerequisite.CURL, Prerequisite.POSTGRESQL, Prerequisite.SS})
@Tag(Area.TLS)
class TeamIsolationIT {

    private static final Path MANUAL = Path.of("../../runtime/docs/access/security.md");
    private static final String NODE = "node-1";
    private static final String NOBODY = "65534";
    private static final int FIRST_PORT_OF_SYSTEM = 32_768;
    private static final List<String> ASKED_OF_OTHER_SERVICE = new CopyOnWriteArrayList<>();

    private static Path home;
    private static Path launcher;
    private static LazuliCloud cloud;
    private static PortClaim claim;
    private static HttpServer otherService;
    private static String member;
    private static List<Output> beforeSecure;
    private static Output secure;

    @BeforeAll
    static void start() throws IOException, InterruptedException {
        // A sandbox has a /tmp of its own, and must see the distribution.
        home = Files.createTempDirectory(Path.of("/var/tmp"), "lazuli-teams");
        claim = PortClaim.of(2, PortClaim.FIRST_OFFSET);
        cloud = new LazuliCloud(home.resolve("cloud"), 1, "-Dlazuli.host.sandbox.read-only.0=" + home.resolve("lazuli"));
        launcher = launcherOfAnotherUser();
        asOtherUser("up", "--port-offset=" + claim.offset());
        beforeSecure = List.of(cloud.command("project", "create", "alpha", "--no-network"),
                cloud.command("token", "create", "of-alpha", "--role", "reader", "--project", "alpha"),
                cloud.command("grant", "token/of-alpha", "operator", "--scope", "project/alpha"),
                cloud.command("status"), cloud.run("doctor", "--strict"));
        member = beforeSecure.get(1).text().strip();
        secure = asOtherUser("secure");
        cloud.command("project", "create", "bravo", "--no-network");
        otherService = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        otherService.createContext("/", exchange -> {
            ASKED_OF_OTHER_SERVICE.add(exchange.getRequestURI().getPath());
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        otherService.start();
    }

    private static Output asOtherUser(String... arguments) {
        cloud.use(launcher);
        try {
            return cloud.command(arguments);
        } finally {
            cloud.use(Launcher.built());
        }
    }

    /** Of a copy of the distribution, because the build may lie where only its user can read. It records no start archives. */
    private static Path launcherOfAnotherUser() throws IOException, InterruptedException {
        Path distribution = Launcher.built().getParent().resolveSibling("node/target/lazuli");
        boolean root = System.getProperty("user.name").equals("root");
        Path script = Files.writeString(home.resolve("as-user"),
                "#!/bin/sh\ncd " + home + "\nLAZULI_CACHE=/dev/null HOME=$PWD exec "
                + (root ? "setpriv --reuid=" + NOBODY + " --regid=" + NOBODY + " --clear-groups " : "")
                + home.resolve("lazuli/bin/lazuli") + " \"$@\"\n");
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
        run("cp", "-a", distribution.toString(), home.toString());
        if (root) {
            run("chown", "-R", NOBODY + ":" + NOBODY, home.toString());
        }
        return script;
    }

    @AfterAll
    static void stop() {
        if (otherService != null) {
            otherService.stop(0);
        }
        cloud.close();
        claim.close();
        Launcher.delete(home);
    }

    @Test
    void theOwnerIsToldOfTheGapsUntilTheCloudIsSecured() {
        for (Output told : beforeSecure) {
            String text = told.text() + told.error();
            assertTrue(text.contains("no TLS between the nodes") && text.contains("lazuli secure"), text);
        }
        assertTrue(beforeSecure.getLast().status() != 0);
        assertTrue(secure.error().contains("will stop working") && secure.error().contains("UseDevelopmentStorage"),
                secure.error());
        assertFalse(cloud.command("status").text().contains("kept apart"));
        assertFalse(cloud.run("doctor", "--strict").text().contains("lazuli secure"));
        assertFalse(asOtherUser("secure").error().contains("will stop working"));
    }

    @Test
    @Needs(Prerequisite.CHROMIUM)
    void aLinkSignsTheOwnerInOnceAndTheCookieAloneOpensNothing() {
        String link = cloud.command("console", "--no-browser").text().strip();
        String console = link.substring(0, link.indexOf('#'));
        try (Chromium chromium = Chromium.launch(); Page owner = chromium.newPage(); Page thief = chromium.newPage()) {
            owner.navigate(link);
            assertThat(owner.getByText("Sign out")).isVisible();
            assertThat(owner.locator("main")).containsText(NODE);

            thief.context().addCookies(owner.context().cookies());
            assertFalse(thief.context().cookies(console + "api/v1/projects").isEmpty());
            assertEquals(401, thief.request().get(console + "api/v1/projects").status());
            thief.navigate(link);
            assertThat(thief.getByText("Continue with your account")).isVisible();
        }
    }

    @Test
    @Needs(Prerequisite.CHROMIUM)
    void theConsoleOfAUserWithoutAProjectAsksForNothingThatIsRefused() {
        String password = "a long walk by the sea";
        cloud.admin().call(UserApi.CREATE_USER,
                new UserApi.CreateUser("ada", new UserApi.NewUser("", "", List.of(), false, password)));
        List<String> refused = new CopyOnWriteArrayList<>();
        try (Chromium chromium = Chromium.launch(); Page page = chromium.newPage()) {
            page.clock().install();
            page.onResponse(response -> {
                if (response.status() == 403) {
                    refused.add(response.url());
                }
            });
            page.navigate(nodeConf().consoleUrl());
            page.getByText("Continue with your account").click();
            page.fill("[name=username]", "ada");
            page.fill("[name=password]", password);
            page.click("button[type=submit]");
            assertThat(page.locator("h1")).hasText("Devices");
            for (int poll = 0; poll < 2; poll++) {
                page.waitForResponse("**/whoami*", () -> page.clock().runFor("00:31"));
            }
            page.screenshot(new Page.ScreenshotOptions().setPath(Path.of("target", "sign-in", "no-project.png")));
        }
        assertEquals(List.of(), refused);
    }

    @Test
    void aJobThatStartsANodeIsRefused() throws IOException {
        Path folder = Files.createDirectories(home.resolve("guest"));
        List<String> conf = new ArrayList<>(List.of("lazuli { mode = development, admin.token = chosen-by-the-member-of-a-team",
                "node { id = guest, data-dir = /tmp/data, host = \"127.0.0.1\", roles = [edge] }",
                "join = [\"" + nodeConf().clusterAddress() + "\"] }"));
        PortPlan.ports(2, claim.offset()).forEach((name, port) -> conf.add("lazuli.ports." + name + " = " + port));
        Files.write(folder.resolve("node.conf"), conf);
        Files.writeString(folder.resolve("service.conf"), "roles.job { kind = job, memory = 1G, command = [sh, join.sh] }");
        // A node that is refused tries on. It ends with the job.
        Files.writeString(folder.resolve("join.sh"), """
                mkfifo /tmp/said
                %s node --config node.conf >/tmp/said 2>&1 &
                grep -m 1 -E 'TLS between nodes|is ready' /tmp/said
                """.formatted(home.resolve("lazuli/bin/lazuli")));
        cloud.command("deploy", folder.toString(), "--name", "guest", "--token", member);

        Output job = cloud.command("run", "guest/job", "--token", member);

        assertTrue(job.text().contains("speaks TLS between nodes, and this one does not"), job.text() + job.error());
        assertEquals(List.of(NODE), cloud.command("status", "--json").json().path("nodes").findValuesAsText("id"));
    }

    @Test
    void aRoleReachesWhatTheManualSaysAndNoMore() throws IOException {
        Path site = Files.createDirectories(home.resolve("site"));
        Files.writeString(site.resolve("index.html"), "of bravo");
        cloud.command("deploy", site.toString(), "--name", "site", "--project", "bravo", "--sign-in", "required");
        cloud.command("database", "create", "ledger", "--project", "bravo");
        Path folder = Files.createDirectories(home.resolve("reach"));
        Files.copy(Path.of("src/test/resources/isolation/reach.py"), folder.resolve("reach.py"));
        Files.writeString(folder.resolve("service.conf"), "roles.job { kind = job, command = [python3, reach.py] }");
        cloud.command("deploy", folder.toString(), "--name", "reach", "--token", member);

        JsonNode reached = ApiJson.tree(cloud.command("run", "reach/job", targets(), "--token", member).text().lines()
                .filter(line -> line.contains("{")).findFirst().orElseThrow().replaceFirst("^[^{]*", ""));

        assertEquals(ApiJson.tree("""
                {"the management API": [true, 401],
                 "the ports between nodes": [true, true, true],
                 "listening on the ports of a running node": [[], [], "ENOSYS"],
                 "storage of other accounts": [200, 403, 403],
                 "workflows of other accounts": [0, 16, 16, 16],
                 "private addresses, through a node that copies a blob": [true],
                 "databases of other projects": [true],
                 "the journals and entities of other deployments, through the node's port for roles": [true],
                 "web roles of other projects, through the gateway": [401],
                 "the ports of other instances on its node": [200],
                 "ports that nobody holds": [true],
                 "other services on loopback, abstract Unix sockets, the local network, a provider's metadata service": [200]}
                """), reached);
        assertEquals(List.of("/direct"), ASKED_OF_OTHER_SERVICE);
        assertEquals(rowsOfManual(), reached.propertyStream().map(Map.Entry::getKey).toList());
    }

    private static List<String> rowsOfManual() throws IOException {
        return Files.readAllLines(MANUAL).stream().dropWhile(line -> !line.equals("## What a role can still reach"))
                .dropWhile(line -> !line.startsWith("|---")).skip(1).takeWhile(line -> line.startsWith("|"))
                .map(line -> line.split("\\|")[1].strip()).toList();
    }

    private static String targets() throws IOException {
        NodeConf conf = nodeConf();
        Map<String, Integer> ports = new HashMap<>(conf.ports());
        ports.putAll(Map.of("identity", 10_090 + claim.offset(),
                "database", conf.following(PortTable.DATABASE).advertisedNumber(),
                "other", otherService.getAddress().getPort(),
                "instance", listeningPortsOf(cloud.command("ps", "site", "--json").json().findValue("pid").asLong()).getFirst()));
        List<Integer> listening = listeningPortsOf(cloud.pid(NODE));
        List<Integer> chosenBySystem = listening.stream().filter(port -> port >= FIRST_PORT_OF_SYSTEM).toList();
        assertFalse(chosenBySystem.isEmpty(), "the node's port for roles is not among " + listening);
        return ApiJson.read(ApiJson.write(Map.of("ports", ports, "listening", listening, "chosenBySystem", chosenBySystem,
                "publicKey", ConnectionString.ACCOUNT_KEY)), JsonNode.class).toString();
    }

    private static List<Integer> listeningPortsOf(long pid) throws IOException {
        Process listing = new ProcessBuilder("ss", "--no-header", "--listening", "--tcp", "--numeric", "--processes").start();
        return listing.inputReader().lines().filter(line -> line.contains("pid=" + pid + ","))
                .map(line -> Integer.valueOf(line.split(" +")[3].replaceFirst(".*:", ""))).distinct().toList();
    }

    private static NodeConf nodeConf() {
        return new CloudDirectory(cloud.data()).nodes().getFirst().conf();
    }

    private static void run(String... command) throws IOException, InterruptedException {
        assertEquals(0, new ProcessBuilder(command).inheritIO().start().waitFor(), () -> String.join(" ", command));
    }
}
