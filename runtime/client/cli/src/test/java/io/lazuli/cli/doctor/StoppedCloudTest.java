package io.lazuli.cli.doctor;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.lazuli.cli.Main;
import io.lazuli.cli.StubAdmin;
import io.lazuli.cli.terminal.Console;
import io.lazuli.kernel.files.LogFiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Both commands on real directories of nodes that do not run, and on management APIs that do not help. */
class StoppedCloudTest {

    private static final String TOKEN = "a-token-of-this-test-4711";

    @TempDir
    private Path cloud;
    @TempDir
    private Path elsewhere;
    /** The only port of the test's nodes, which have the duty {@code compute} alone. */
    private ServerSocket taken;
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @BeforeEach
    void takePort() throws IOException {
        taken = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
    }

    @AfterEach
    void freePort() throws IOException {
        taken.close();
    }

    @Test
    void eachReasonWhyANodeDoesNotStartIsNamedAndNothingIsChanged() throws IOException {
        write("node-1/node.conf", "lazuli { admin.token = " + TOKEN + " = }");
        write("node-2/node.conf", conf("lazuli.node.data-dir = \"" + elsewhere.resolve("disk") + "\""));
        write("node-2/node.conf.data-dir", elsewhere.resolve("disk") + "\n");
        write("node-3/node.conf", conf(""));
        write("node-3/format-level", "99\n");
        write("node-3/log/node.log", """
                2026-01-01T00:00:00Z ERROR Main of an earlier run
                2026-01-02T00:00:00Z INFO  NodeStart node node-3 of cloud lazuli starts in /data
                2026-01-02T00:00:01Z ERROR Main the store is broken
                2026-01-02T00:00:02Z INFO  Main ended
                """);
        write("node-4/node.conf", conf("lazuli.node.id = node-4\nlazuli.metrics.token = ${NOT_SET_FOR_THE_DOCTOR}"));
        write("node-4/node.id", "node-9\n");
        write("node-5/log/console.log", "lazuli node: there is no configuration file\n");
        Files.write(write("node-6/node.conf", ""), (conf("") + "\0").getBytes(UTF_16));
        write("node-7/node.conf", conf("lazuli.node.data-dir = \"" + elsewhere.resolve("new") + "\""));
        List<Path> before = files();

        assertEquals(4, run("doctor", "--data", cloud.toString(), "--json"));

        assertFound("node-1", "start", "node.conf: 1");
        assertFound("node-2", "start", "which does not exist");
        assertFound("node-3", "start", "format level 99");
        assertFound("node-3", "start", "the store is broken (log/node.log)");
        assertFound("node-3", "ports", "port " + taken.getLocalPort() + " (cluster of node-3) is in use");
        assertFound("node-4", "start", "belong to 'node-9'");
        assertFound("node-4", "start", "$NOT_SET_FOR_THE_DOCTOR");
        assertFound("node-5", "start", "does not exist");
        assertFound("node-5", "start", "there is no configuration file (log/console.log)");
        assertFound("node-6", "start", "NUL bytes");
        assertFound("node-7", "start", "new does not exist");
        assertTrue(out.toString(UTF_8).matches("(?s).*(node-3: fsync p99|a write has not ended).*"), out.toString(UTF_8));
        assertFalse(out.toString(UTF_8).contains(TOKEN));
        assertEquals(before, files());
    }

    @Test
    void aPortThatIsAlreadyInUseIsAnErrorAndBeingReadyIsNone() throws IOException {
        LogFiles logs = new LogFiles(cloud, cloud);
        write("log/console.log", "lazuli node: Address already in use\n");
        assertEquals("lazuli node: Address already in use (log/console.log)", LastError.in(logs));
        write("log/console.log", "lazuli node: node-1 is ready: admin 127.0.0.1:10080\n");
        assertEquals("", LastError.in(logs));
    }

    @Test
    void oneNodeIsFoundByItsFileWithTheVariablesOfItsService() throws IOException {
        Path file = write("etc/own.conf", conf("lazuli.node.id = far\nlazuli.admin.token = ${SERVICE_TOKEN}"));
        write("etc/environment", "SERVICE_TOKEN=" + TOKEN + "\n");
        write("etc/jvm.options", "-Xmx1g\n-Xmx900000g\n");

        assertEquals(4, run("doctor", "--config", file.toString(), "--json"));

        assertFound("", "nodes", "far does not run");
        assertFound("far", "memory", "may take a heap of 878.9 TiB");
        assertFalse(out.toString(UTF_8).contains("SERVICE_TOKEN"));
    }

    @Test
    void aBundleHasTheNewestLogsNoSecretAndSaysWhatIsMissing() throws IOException {
        write("node-1/node.conf", conf("lazuli.admin.token = \"" + TOKEN + "\""));
        write("node-1/jvm.options", "-Xmx1g -Dproxy.password=short\n");
        write("node-1/log/node.log", "an older line\n".repeat(100_000) + TOKEN + " GET /c/b?sp=r&sig=c2lnbmVk&x=1\n");
        Files.setLastModifiedTime(write("node-1/log/node.1.log", "rotated\n"), FileTime.fromMillis(0));
        write("node-2/node.conf", "lazuli.accounts = [{ key1 = unquotedKEYunquoted== }]");
        write("node-2/log/console.log", "lazuli node: stumbled over unquotedKEYunquoted\n");
        Path archive = elsewhere.resolve("bundle.zip");

        assertEquals(0, run("support-bundle", archive.toString(), "--data", cloud.toString(), "--log-mib", "1"));

        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(archive)));
        Map<String, String> entries = entries(archive);
        String log = entries.get("node-1/log/node.log");
        assertTrue(log.startsWith("an older line\n") && log.length() <= 1 << 20 && log.length() > 1_000_000);
        assertTrue(log.endsWith("[hidden] GET /c/b?sp=r&sig=[hidden]&x=1\n"));
        assertTrue(entries.get("node-1/configuration.txt").contains("lazuli.admin.token = [hidden]"));
        assertTrue(entries.get("node-1/environment.txt").contains("-Xmx1g -Dproxy.password=[hidden]"));
        for (String missing : List.of("node-1/log/node.1.log: the oldest", "node-1/threads.txt", "node-2/configuration.txt: ")) {
            assertTrue(entries.get("contents.txt").split("\nMissing\n")[1].contains(missing), entries.get("contents.txt"));
        }
        entries.forEach((name, text) -> assertFalse(text.contains(TOKEN) || text.contains("unquotedKEY"), name));
        assertEquals(1, run("support-bundle", archive.toString(), "--data", cloud.toString()));
        assertEquals(entries, entries(archive));
    }

    @Test
    void anOlderCloudIsAFindingAndARefusedTokenIsAnError() throws IOException {
        try (StubAdmin admin = new StubAdmin()) {
            admin.answers("GET /status", 200, """
                    {"ready": true, "nodes": [{"id": "old", "state": "up", "roles": [], "endpoints": {}, "warnings": []}]}""");
            assertEquals(3, run("doctor", "--endpoint", admin.url(), "--json"));
            assertFound("", "versions", "older version");
            admin.answers("GET /status", 500, "");
            assertEquals(4, run("doctor", "--endpoint", admin.url(), "--json"));
            assertFound("", "nodes", "no management API answers");
            admin.answers("GET /status", 401, "{\"error\": {\"code\": \"Unauthorized\", \"message\": \"give the token\"}}");
            assertEquals(1, run("doctor", "--endpoint", admin.url()));
            assertTrue(err.toString(UTF_8).contains("give the token"));
        }
        assertEquals(1, run("doctor", "--data", cloud.toString()));
    }

    private String conf(String more) {
        return "lazuli.node { data-dir = ${lazuli.conf-dir}, roles = [compute] }\nlazuli.ports.cluster = " + taken.getLocalPort()
                + "\n" + more + "\n";
    }

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(cloud.resolve(name).getParent());
        return Files.writeString(cloud.resolve(name), text);
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> all = Files.walk(cloud)) {
            return all.sorted().toList();
        }
    }

    private int run(String... arguments) {
        out.reset();
        return Main.run(new Console(new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8), false, 80), arguments);
    }

    private void assertFound(String node, String check, String words) throws IOException {
        List<String> problems = new ArrayList<>();
        for (JsonNode finding : new ObjectMapper().readTree(out.toString(UTF_8)).path("findings")) {
            if (finding.path("node").asText().equals(node) && finding.path("check").asText().equals(check)) {
                problems.add(finding.path("problem").asText());
            }
        }
        assertTrue(problems.stream().anyMatch(problem -> problem.contains(words)), words + " in " + problems);
    }

    private static Map<String, String> entries(Path archive) throws IOException {
        Map<String, String> entries = new TreeMap<>();
        try (ZipFile zip = new ZipFile(archive.toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                entries.put(entry.getName(), new String(zip.getInputStream(entry).readAllBytes(), UTF_8));
            }
        }
        return entries;
    }
}
