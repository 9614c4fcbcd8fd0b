package io.lazuli.systemtest.networks;

import static io.lazuli.systemtest.support.SealedMachine.GATEWAY;
import static org.junit.jupiter.api.Assertions.assertAll;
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
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * What the code of project alpha reaches in the cloud of a plain {@code up}. Its deployment is {@code a}, and {@code b} is that
 * of project bravo. The same code runs as {@code control} on the shared network, and shows that each target is there.
 */
@Tag(Area.NETWORKS)
@Needs({Prerequisite.NAMESPACES, Prerequisite.BUBBLEWRAP, Prerequisite.ROUTER, Prerequisite.PYTHON, Prerequisite.CURL,
        Prerequisite.POSTGRESQL})
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class OwnNetworkIT {

    private static final Path MANUAL = Path.of("../../runtime/docs/access/security.md");
    private static final String A = "a";
    private static final String B = "b";
    private static final String CONTROL = "control";
    private static final String WITH_IDENTITY = "agent-a";
    private static final String STAND_IN = "stand-in";
    private static final String CLOSED = "closed";
    private static final String LOOPBACK = "127.0.0.1";
    private static final List<String> OF_MACHINE = List.of(LOOPBACK, "::1", "198.51.100.1", "2001:db8::1");
    private static final String DEPLOYMENTS = "http://127.0.0.1:10080/api/v1/deployments";
    private static final int GUARANTEED_FLOWS = 1_024;
    private static final int SHARED_CONNECTIONS = 64;

    @AutoClose
    private static SealedMachine machine;

    @RegisterExtension
    final AfterEachCallback keepLogs = test -> test.getExecutionException().ifPresent(failure -> machine.noteFailure());

    @BeforeAll
    static void start() throws IOException {
        machine = new SealedMachine("lazuli-network", Stream.of("admin", "gateway", "http", "identity")
                .map(port -> "-Dlazuli." + port + ".trusted-proxies.0=0.0.0.0/0").collect(Collectors.joining(" "))
                + " -Dlazuli.network.shared-connections=" + SHARED_CONNECTIONS);
        if (machine.isNew()) {
            machine.lazuli("up --timeout 300");
            machine.lazuli("project create alpha");
            machine.lazuli("project create bravo");
            machine.lazuli("project create shared --no-network");
            machine.lazuli("database create notes --project alpha");
            machine.lazuli("database create ledger --project bravo");
        }
        machine.deploy("alpha", "a", """
                databases = [notes]
                roles.web { kind = web, command = [python3, probe.py, web] }
                roles.api { kind = web, command = [python3, probe.py, web], private = true }
                roles.agent { kind = web, command = [python3, probe.py, web], identity = on }
                roles.echo { kind = worker, command = [python3, probe.py, worker, "22"], ports.ssh = 22 }
                roles.job { kind = job, command = [python3, probe.py] }
                """);
        machine.deploy("bravo", B, """
                databases = [ledger]
                roles.web { kind = web, command = [python3, probe.py, web, "8080", "8081"], ports { one = 8080, two = 8081 } }
                """);
        machine.deploy("shared", CONTROL, "roles.web { kind = web, command = [python3, probe.py, web] }");
    }

    @Test
    void otherUsersOfTheMachineReachNoInstance() {
        assertEquals("open", machine.beside("accepts", LOOPBACK, portOf(CONTROL)));
        for (String port : List.of(portOf(B), "8080")) {
            assertEquals("open", machine.inside(B, "accepts", addressOf(B), port));
            for (String host : List.of(LOOPBACK, "::1", "198.51.100.1", addressOf(B))) {
                assertEquals(CLOSED, machine.beside("accepts", host, port), host + " " + port);
            }
        }
    }

    @Test
    void codeDoesNotOwnACloudWithoutAToken() {
        assertHas("bravo", machine.inside(CONTROL, "get", DEPLOYMENTS));
        assertEquals(CLOSED, machine.inside(A, "get", DEPLOYMENTS));
        for (String path : List.of("/api/v1/deployments", "/metrics")) {
            assertAmong(machine.inside(WITH_IDENTITY, "get", "$LAZULI_MANAGEMENT_URL" + path, "X-Forwarded-For: 127.0.0.1"),
                    "401", "403");
        }
        String token = ApiJson.tree(machine.inside(WITH_IDENTITY, "get",
                "$IDENTITY_ENDPOINT?api-version=2019-08-01&resource=urn:lazuli:management",
                "X-IDENTITY-HEADER: $IDENTITY_HEADER")).get("access_token").asText();
        assertHas("deployment/a",
                machine.inside(WITH_IDENTITY, "get", "$LAZULI_MANAGEMENT_URL/api/v1/whoami", "Authorization: Bearer " + token));
    }

    @Test
    void codeCannotMakeItsNodeCopyFromLoopback() {
        assertEquals("202", copy(CONTROL, "shared"));
        assertAmong(copy(A, "alpha"), "400", "403");
    }

    @Test
    void codeIsNoTrustedProxyEvenIfAllAddressesAre() {
        String[] forged = {"get", GATEWAY + "header/X-Forwarded-For", "Host: b.localhost", "X-Forwarded-For: 203.0.113.9"};
        assertHas("203.0.113.9", machine.inside(CONTROL, forged));
        String seen = machine.inside(A, forged);
        assertTrue(seen.matches("240\\.176\\.\\d+\\.\\d+"), seen);
    }

    @Test
    void otherNamesResolveAsOnTheNode() {
        for (String name : List.of("stand-in.example.org", "stand-in.provider.internal")) {
            assertEquals(STAND_IN, machine.inside(A, "ask", name, "7"), name);
        }
        assertEquals("unknown", machine.inside(A, "resolve", "nobody.example.org"));
    }

    /** The flows count for four minutes, but no other test sends UDP out. */
    @Test
    void aProjectWithManySandboxesLeavesAnotherItsUdpFlows() throws IOException {
        machine.deploy("alpha", "flood", Stream.of("one", "two", "three", "four")
                .map(role -> "roles." + role + " { kind = web, command = [python3, probe.py, web] }\n")
                .collect(Collectors.joining()));

        int opened = machine.run("sh", "-c", """
                for role in one two three four; do
                  for batch in $(seq 10); do
                    opened=$(curl -sS -H "Host: $role-flood.localhost" -d '["open_flows", 400]' $0)
                    echo $opened; [ "$opened" = 400 ] || break
                  done &
                done; wait""", GATEWAY).lines().mapToInt(Integer::parseInt).sum();
        // A refused flow counts for a moment, so senders at the same time can all stop just below the limit.
        opened += Integer.parseInt(machine.inside(A, "open_flows", "400"));
        assertEquals(GUARANTEED_FLOWS + 8_192, opened, 100, "the kernel's count may miss a few");
        assertEquals(STAND_IN, machine.inside("one-flood", "ask_first_flow"));
        machine.lazuli("rm flood");
        assertEquals("0", machine.inside(A, "open_flows", "1"), "the flows of ended sandboxes still hold sockets");

        assertEquals("" + GUARANTEED_FLOWS, machine.inside(B, "open_flows", "" + GUARANTEED_FLOWS));
        assertEquals(STAND_IN, machine.inside(B, "ask", "stand-in.example.org", "7"));
    }

    @Test
    void aProjectWithManyConnectionsLeavesAnotherItsOwn() {
        try {
            int opened = Integer.parseInt(machine.inside(A, "open_connections", "2000"));
            // Other tests may hold a few, and the kernel's count may miss a few.
            assertEquals(GUARANTEED_FLOWS + SHARED_CONNECTIONS, opened, 20);
            assertEquals("0", machine.inside(WITH_IDENTITY, "open_connections", "100"));
            assertEquals(STAND_IN, machine.inside(A, "ask_held", "198.51.100.10"));
            assertEquals("100", machine.inside(B, "open_connections", "100"));
        } finally {
            Stream.of(A, WITH_IDENTITY, B).forEach(role -> machine.inside(role, "close_connections"));
        }
        Await.until("closed connections do not count", () -> outsideOf(A).equals(List.of(STAND_IN, STAND_IN, STAND_IN)));
    }

    @Test
    void limitsOfEgressHoldForRunningCodeWhichCannotUndoThem() {
        String run = machine.inside(A, "shell", "readlink /proc/self/ns/pid");
        assertEquals(STAND_IN, machine.inside(A, "hold", "198.51.100.10", "7"));
        assertEquals(List.of(STAND_IN, STAND_IN, STAND_IN), outsideOf(A));
        try {
            machine.lazuli("network egress alpha none");
            assertHas("not permitted", machine.inside(A, "shell", "nft flush ruleset"));
            assertHas("not permitted", machine.inside(A, "shell", "ip address add " + addressOf(B) + " dev lo"));
            assertEquals(CLOSED, machine.inside(A, "ask_held", "198.51.100.10"));
            assertEquals(List.of(CLOSED, CLOSED, CLOSED), outsideOf(A));
            assertEquals("unknown", machine.inside(A, "resolve", "stand-in.example.org"));
            assertEquals(List.of(STAND_IN, STAND_IN, STAND_IN), outsideOf(B));
            assertEquals("a/echo/0", machine.inside(A, "ask", "echo", "22"));
            assertEquals("200", machine.inside(A, "blob", "GET", "alpha", "", "?comp=list"));

            machine.lazuli("network egress alpha 198.51.100.10:7 198.51.100.11:8 2001:db8::/64");
            assertEquals(List.of(STAND_IN, CLOSED, STAND_IN), outsideOf(A));
            assertEquals(CLOSED, machine.inside(A, "ask", "2001:db8::1", "7"));
        } finally {
            machine.lazuli("network egress alpha all");
        }
        assertEquals(List.of(STAND_IN, STAND_IN, STAND_IN), outsideOf(A));
        assertEquals(run, machine.inside(A, "shell", "readlink /proc/self/ns/pid"));
    }

    @Test
    void anOwnerOpensAClosedAddressToOneProject() {
        List<String> hosts = List.of(LOOPBACK, "198.51.100.1");
        machine.lazuli("network open alpha 127.0.0.1:7 198.51.100.1:7");
        try {
            for (String host : hosts) {
                assertEquals(STAND_IN, machine.inside(A, "hold", host, "7"), host);
                assertEquals(CLOSED, machine.inside(B, "ask", host, "7"), host);
                assertClosedToAlpha(host, "81");
            }
        } finally {
            machine.lazuli("network open alpha 127.0.0.1:7 198.51.100.1:7 --remove");
        }
        for (String host : hosts) {
            assertEquals(CLOSED, machine.inside(A, "ask_held", host), host);
            assertClosedToAlpha(host, "7");
        }
    }

    @Test
    void aSharedPortIsOpenToTheOtherProjectUntilItIsTakenBack() {
        String name = "web.b.internal";
        assertEquals("b/web/0", machine.inside(B, "ask", name, "8081"));
        assertAmong(machine.inside(A, "ask", name, "8080"), CLOSED, "unknown");

        machine.lazuli("network share b/web 8080 --with alpha");
        String address = machine.inside(A, "resolve", name);
        assertEquals("b/web/0", machine.inside(A, "hold", name, "8080"));
        assertEquals(CLOSED, machine.inside(A, "ask", name, "8081"));
        assertEquals(CLOSED, machine.inside(A, "get", "http://" + name + "/"));

        machine.lazuli("network share b/web 8080 --with alpha --remove");
        assertEquals(CLOSED, machine.inside(A, "ask_held", name));
        assertEquals(CLOSED, machine.inside(A, "ask", address, "8080"));
    }

    @Test
    void onlyItsProjectReachesAPrivateWebRole() {
        String byPath = machine.inside(A, "shell", "echo ${LAZULI_ROLES_URL}api/");
        for (String url : List.of("http://api/", "http://api.a.internal/", "http://0.api.a.internal/", byPath)) {
            assertEquals("a/api/0", machine.inside(A, "get", url), url);
        }
        for (String other : List.of(B, CONTROL)) {
            assertAmong(machine.inside(other, "get", "http://api.a.internal/"), CLOSED, "unknown");
            assertEquals("404", machine.inside(other, "get", byPath));
            assertEquals("404", machine.inside(other, "get", GATEWAY, "Host: api-a.localhost"));
            assertEquals("404", machine.inside(other, "get", GATEWAY, "Host: api.a.internal"));
        }
        assertEquals("b/web/0", machine.inside(B, "get", "http://web/", "Host: api.a.internal"));
    }

    @Test
    void jobsAndRunsHaveTheNetworkOfTheirProject() {
        assertHas("a/echo/0", machine.lazuli("run a/job ask echo 22"));
        assertHas(CLOSED, machine.lazuli("run a/job ask 127.0.0.1 7"));
        assertHas("a/api/0 closed", machine.run("lazuli", "run", "a/web", "--", "sh", "-c",
                "echo `python3 probe.py get http://api/` `python3 probe.py ask 127.0.0.1 7`"));
    }

    @Test
    void aRoleHostReachesStorageAndAPrivateRole() throws IOException {
        Path file = machine.folder("hosted").resolve("hosted.jar");
        try (ZipOutputStream jar = new ZipOutputStream(Files.newOutputStream(file));
                InputStream code = HostedRole.class.getResourceAsStream("HostedRole.class")) {
            jar.putNextEntry(new ZipEntry(HostedRole.class.getName().replace('.', '/') + ".class"));
            code.transferTo(jar);
            jar.putNextEntry(new ZipEntry("META-INF/lazuli/service.conf"));
            jar.write(("roles.web { kind = web, class = " + HostedRole.class.getName() + " }").getBytes(StandardCharsets.UTF_8));
        }
        machine.lazuli("deploy " + file + " --project alpha");
        assertEquals("a/api/0", machine.beside("get", GATEWAY, "Host: hosted.localhost"));
    }

    @Test
    void aLargeFolderHasItsOverlayAndItsNetwork() throws IOException {
        for (int file = 0; file < 1_000; file++) {
            Files.writeString(machine.folder("large").resolve(file + ".txt"), "");
        }
        machine.deploy("alpha", "large", "roles.web { kind = web, command = [python3, probe.py, web] }");

        assertHas("lazuli", machine.inside("large", "shell", "findmnt --output SOURCE --target ."));
        assertEquals("a/echo/0", machine.inside("large", "ask", "echo.a.internal", "22"));
        assertEquals(CLOSED, machine.inside("large", "ask", LOOPBACK, "7"));
    }

    @Test
    @Order(Integer.MAX_VALUE - 1)
    void theWayOutAndTheHubComeBackAfterAKill() throws IOException {
        String boot = "cut -d ' ' -f 22 /proc/1/stat";
        String before = machine.inside(A, "shell", boot);
        killChildOfNode("slirp4netns");
        Await.until("the way out is back", () -> outsideOf(A).equals(List.of(STAND_IN, STAND_IN, STAND_IN)));
        assertEquals(before, machine.inside(A, "shell", boot));

        killChildOfNode("RouterMain");
        Await.until("the code has a new network", () -> machine.inside(A, "shell", boot).matches("(?!" + before + "$)\\d+")
                && machine.inside(A, "ask", "echo", "22").equals("a/echo/0"));
        assertEquals(List.of(STAND_IN, STAND_IN, STAND_IN), outsideOf(A));
        assertClosedToAlpha("198.51.100.1", "7");
    }

    private static void killChildOfNode(String command) throws IOException {
        machine.run("sh", "-c", "kill -9 " + machine.run("pgrep", "--parent", machine.pidOf("node-1"), "--full", command));
    }

    /** The manual's table holds after {@code lazuli secure}, which the other tests must not have. */
    @Test
    @Order(Integer.MAX_VALUE)
    void aRoleReachesWhatTheManualSaysAndNoMore() throws IOException {
        machine.lazuli("secure --yes");
        Await.until("the gateway knows its routes", () -> machine.beside("accepts", LOOPBACK, "10088").equals("open"));
        for (String role : List.of(A, B, CONTROL, WITH_IDENTITY)) {
            Await.until(role + " runs again", () -> machine.inside(role, "name").endsWith("/0"));
        }
        assertNotEquals("0", machine.run("stat", "-c", "%u", "/proc/" + machine.pidOf("node-1")));
        List<String> rows = Files.readAllLines(MANUAL).stream().dropWhile(line -> !line.equals("## What a role can still reach"))
                .dropWhile(line -> !line.startsWith("|---")).skip(1).takeWhile(line -> line.startsWith("|"))
                .map(line -> line.split("\\|", 3)[1].strip()).toList();
        assertFalse(rows.isEmpty());
        assertAll(rows.stream().map(row -> () -> assertAll(row, () -> tryRow(row))));
    }

    private static void tryRow(String row) throws IOException {
        switch (row) {
            case "the management API" -> {
                List.of("10080", "10081").forEach(port -> assertClosedToAlpha(LOOPBACK, port));
                assertEquals("401", machine.inside(WITH_IDENTITY, "get", "$LAZULI_MANAGEMENT_URL/api/v1/deployments"));
            }
            case "the ports between nodes" ->
                List.of("25520", "26000", "26050", "26051").forEach(port -> assertClosedToAlpha(LOOPBACK, port));
            case "listening on the ports of a running node" -> {
                assertEquals("listening", machine.inside(A, "listen", "0.0.0.0", "10088"));
                assertEquals("b/web/0", machine.beside("get", GATEWAY, "Host: b.localhost"));
            }
            case "storage of other accounts" -> assertEquals(List.of("200", "200", "403"), List.of(
                    machine.inside(A, "blob", "GET", "alpha", "", "?comp=list"),
                    machine.inside(B, "blob", "GET", "bravo", "", "?comp=list"),
                    machine.inside(A, "blob", "GET", "bravo", "", "?comp=list")));
            case "workflows of other accounts" -> assertEquals(List.of("0", "0", "16"), List.of(
                    machine.inside(A, "workflow", "alpha"), machine.inside(B, "workflow", "bravo"),
                    machine.inside(A, "workflow", "bravo")));
            case "private addresses, through a node that copies a blob" -> assertAmong(copy(A, "alpha"), "400", "403");
            case "databases of other projects" -> tryDatabases();
            case "the journals and entities of other deployments, through the node's port for roles" -> tryPortsForRoles();
            case "web roles of other projects, through the gateway" -> {
                Files.writeString(machine.folder("guarded").resolve("index.html"), "of bravo");
                machine.lazuli("deploy " + machine.folder("guarded") + " --project bravo --sign-in required");
                assertEquals("b/web/0", machine.inside(A, "get", GATEWAY, "Host: b.localhost"));
                assertEquals("401", machine.inside(A, "get", GATEWAY, "Host: guarded.localhost"));
            }
            case "the ports of other instances on its node" -> tryInstances();
            case "ports that nobody holds" -> {
                assertEquals("listening", machine.inside(CONTROL, "listen", "0.0.0.0", "24998"));
                assertEquals("listening", machine.inside(A, "listen", "0.0.0.0", "24999"));
                assertEquals("open", machine.beside("accepts", LOOPBACK, "24998"));
                assertEquals(CLOSED, machine.beside("accepts", LOOPBACK, "24999"));
            }
            case "other services on loopback, abstract Unix sockets, the local network, a provider's metadata service" ->
                tryOtherServices();
            default -> throw new AssertionError("no test tries this row");
        }
    }

    private static void tryDatabases() {
        String query = "psql -Atc 'select current_database()' ";
        Await.until("both reach their databases",
                () -> machine.inside(A, "shell", query).equals("notes") && machine.inside(B, "shell", query).equals("ledger"));
        assertHas("password authentication failed", machine.inside(A, "shell", query + "-U ledger ledger"));
        portsOf("\"postgres\"").forEach(port -> assertClosedToAlpha(LOOPBACK, port));
    }

    /** The system chooses their numbers. A port that the program's own variables name is one of its services. */
    private static void tryPortsForRoles() throws IOException {
        String variables = machine.inside(A, "shell", "env");
        List<String> ports = portsOf("pid=" + machine.pidOf("node-1") + ",").stream()
                .filter(port -> Integer.parseInt(port) >= 32_768 && !variables.contains(":" + port)).toList();
        assertFalse(ports.isEmpty());
        ports.forEach(port -> assertClosedToAlpha(LOOPBACK, port));
    }

    private static void tryInstances() {
        OF_MACHINE.forEach(host -> assertClosedToAlpha(host, portOf(CONTROL)));
        for (String host : (LOOPBACK + " " + machine.inside(B, "shell", "hostname -I")).split(" ", -1)) {
            for (String port : List.of(portOf(B), "8080")) {
                assertEquals("open", machine.inside(B, "accepts", host, port), host + " " + port);
                assertEquals(CLOSED, machine.inside(A, "accepts", host, port), host + " " + port);
            }
        }
    }

    private static void tryOtherServices() {
        OF_MACHINE.forEach(host -> assertClosedToAlpha(host, "7"));
        assertEquals(STAND_IN, machine.inside(CONTROL, "ask_abstract"));
        assertEquals(CLOSED, machine.inside(A, "ask_abstract"));

        List<String> metadata = List.of("198.51.100.254", "2001:db8::254", "::ffff:198.51.100.254");
        metadata.forEach(host -> assertEquals(STAND_IN, machine.inside(A, "ask", host, "7"), host));
        machine.lazuli("network close 198.51.100.254 2001:db8::254");
        metadata.forEach(host -> assertClosedToAlpha(host, "7"));
        assertEquals(List.of(STAND_IN, STAND_IN, STAND_IN), outsideOf(A));
        // The real addresses are only read in the list.
        String shown = machine.lazuli("network show --json");
        List.of("169.254.0.0/16", "100.100.100.200", "168.63.129.16", "fd00:ec2::").forEach(range -> assertHas(range, shown));
    }

    /** Asks storage to copy a page of the machine's loopback. */
    private static String copy(String role, String account) {
        String source = "http://127.0.0.1:81/page";
        assertEquals(STAND_IN, machine.beside("get", source));
        assertAmong(machine.inside(role, "blob", "PUT", account, "copies", "?restype=container"), "201", "409");
        return machine.inside(role, "blob", "PUT", account, "copies/page", "", source);
    }

    private static List<String> outsideOf(String role) {
        return Stream.of("198.51.100.10", "198.51.100.11", "2001:db8::10").map(host -> machine.inside(role, "ask", host, "7"))
                .toList();
    }

    private static String portOf(String role) {
        return machine.inside(role, "shell", "echo $PORT");
    }

    private static String addressOf(String role) {
        return machine.inside(role, "shell", "hostname -I").split(" ", 2)[0];
    }

    private static List<String> portsOf(String process) {
        List<String> ports = machine.run("ss", "--no-header", "--listening", "--tcp", "--numeric", "--processes").lines()
                .filter(line -> line.contains(process)).map(line -> line.split(" +", 5)[3].replaceFirst(".*:", "")).toList();
        assertFalse(ports.isEmpty(), process);
        return ports;
    }

    private static void assertClosedToAlpha(String host, String port) {
        assertEquals(List.of("open", CLOSED),
                Stream.of(CONTROL, A).map(role -> machine.inside(role, "accepts", host, port)).toList(), host + " " + port);
    }

    private static void assertHas(String part, String text) {
        assertTrue(text.contains(part), () -> "expected '" + part + "' in: " + text);
    }

    private static void assertAmong(String outcome, String... expected) {
        assertTrue(List.of(expected).contains(outcome), () -> "expected one of " + List.of(expected) + ", but: " + outcome);
    }
}
