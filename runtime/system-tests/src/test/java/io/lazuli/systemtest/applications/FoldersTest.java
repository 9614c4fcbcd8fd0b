package io.lazuli.systemtest.applications;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.lazuli.kernel.files.FileDigest;
import io.lazuli.packing.Packer;
import io.lazuli.testing.Await;
import io.lazuli.testing.Output;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Folders and their archives, through the command line and the API. The roles are small shell programs. */
@Tag(Area.COMMANDS)
class FoldersTest {

    private static final String WORK = """
            #!/bin/sh
            trap 'sleep 0.2; echo finished in peace; exit' TERM
            echo "running as $1"
            while :; do sleep 1 & wait; done
            """;

    @AutoClose
    private static TestCloud cloud;
    @TempDir
    Path root;

    @BeforeAll
    static void start() {
        cloud = TestCloud.start(1, "lazuli.store.max-groups = 1");
    }

    @Test
    void aFolderWithAProcfileRunsStopsInPeaceAndComesBackFromABackup() throws IOException {
        Path app = folder("My Shop", Map.of("Procfile", "release: echo migrated\nmail_worker: cd . && ./work $(pwd)\n",
                "work", WORK, ".env", "A=1"));
        Files.createSymbolicLink(Files.createDirectory(app.resolve("lib")).resolve("link.jar"), Path.of("../work"));
        Files.setPosixFilePermissions(app.resolve("work"), PosixFilePermissions.fromString("rwx------"));
        Output first = cloud.command("deploy", app + "/.", "--json", "--min-ready=0");
        assertEquals("my-shop", first.json().path("name").asText());
        assertTrue(first.error().contains("Found a Procfile: release (runs before each version), mail-worker (worker role)."));
        assertTrue(first.error().contains("Left out: .env.") && first.error().contains("--env-file"), first.error());
        assertTrue(cloud.command("jobs", "my-shop").text().toLowerCase(Locale.ROOT).contains("succeeded"));
        awaitLog("running as /");
        assertTrue(cloud.command("deploy", app + "/").text().contains("Nothing changes"));

        String backups = root.resolve("backups").toString();
        cloud.command("backup", backups);
        cloud.command("stop", "my-shop");
        awaitLog("finished in peace");
        cloud.command("rm", "my-shop", "--purge");
        cloud.command("restore", backups, "--deployment", "my-shop");
        assertTrue(cloud.command("diff", "my-shop", app.toString()).text().contains("Nothing would change"));
    }

    @Test
    void anAddedJobHasItsRolesProfileSettingsAndVolumeAndOutlastsDeploysAndARestore() throws IOException {
        Path app = folder("tidy", Map.of("Procfile", "release: true\nclock: echo old >data/cart; exec sleep 3600\n",
                ".profile", "PATH=$HOME/tools:$PATH"));
        Path tool = Files.createDirectory(app.resolve("tools")).resolve("clean");
        Files.writeString(tool, "#!/bin/sh\necho \"$WHAT $(cat data/cart) $*\"\n");
        Files.setPosixFilePermissions(tool, PosixFilePermissions.fromString("rwx------"));
        cloud.command("deploy", app.toString(), "--heroku", "--volume", "data", "--count", "clock=1", "--set", "WHAT=one");
        List<String> pids = cloud.command("ps", "tidy", "--json").json().findValuesAsText("pid");

        cloud.command("jobs", "add", "tidy", "nightly", "--schedule", "0 3 29 2 *", "--", "clean", "$(HOME)", "it's é");
        assertEquals("one old $(HOME) it's é more", cloud.command("run", "tidy/nightly", "more").text().strip());
        assertEquals(pids, cloud.command("ps", "tidy", "--json").json().findValuesAsText("pid"));
        assertEquals(1, cloud.command("jobs", "tidy/release", "--json").json().path("runs").size());
        assertTrue(cloud.run("jobs", "rm", "tidy", "release").error().contains("belongs to the package"));

        Files.writeString(app.resolve("new"), "");
        cloud.command("deploy", app.toString(), "--set", "WHAT=two", "--min-ready=0");
        assertTrue(cloud.command("run", "tidy/nightly").text().startsWith("two old"));
        cloud.command("rollback", "tidy", "--min-ready=0");
        assertTrue(cloud.command("run", "tidy/nightly").text().startsWith("one old"));
        Files.writeString(app.resolve("Procfile"), "clock: exec sleep 3600\nnightly: true\n");
        assertRefused("has a role 'nightly' of its own, so the added job 'nightly' could not run", app);

        String backups = root.resolve("backups").toString();
        JsonNode added = cloud.command("jobs", "tidy/nightly", "--json").json().at("/jobs/0/added");
        cloud.command("backup", backups);
        cloud.command("rm", "tidy", "--purge", "--yes");
        cloud.command("restore", backups, "--deployment", "tidy");
        assertEquals(added, cloud.command("jobs", "tidy/nightly", "--json").json().at("/jobs/0/added"));

        cloud.command("jobs", "add", "tidy/slow", "--", "sleep", "3600");
        cloud.command("run", "tidy/slow", "--detach");
        assertEquals(1, cloud.command("jobs", "rm", "tidy", "slow", "--json").json().path("stoppedRuns").size());
        assertTrue(cloud.command("jobs", "logs", "-f", "tidy/slow").error().contains("Stopped"));
        assertTrue(cloud.run("jobs", "rm", "tidy", "slow").error().contains("has no job 'slow'"));
    }

    @Test
    void aFaultIsNamedWithTheUsersFileBeforeAnythingIsDeployed() throws IOException {
        assertRefused("node_modules is missing, with express",
                folder("a", Map.of("Procfile", "web: node a.js", "package.json", "{\"dependencies\": {\"express\": \"5\"}}")),
                "--no-build");
        assertRefused(": service.conf: unknown key 'colour'", folder("b", Map.of("service.conf", "colour = red")));
        Path jar = root.resolve("role.jar");
        Manifest manifest = new Manifest(new ByteArrayInputStream("Manifest-Version: 1.0\nMain-Class: A\n".getBytes(UTF_8)));
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar), manifest)) {
            out.putNextEntry(new ZipEntry("META-INF/services/io.lazuli.role.Role"));
            out.write('A');
        }
        assertRefused("has no META-INF/lazuli/service.conf", jar);
    }

    @Test
    void aMemberOfAProjectDeploysWhatTheNodeHasMadeOfAnArchive() throws Exception {
        cloud.command("project", "create", "blue", "--no-sandbox");
        String token = cloud.command("token", "create", "ci", "--role", "operator", "--project", "blue").text().strip();
        Path site = folder("site", Map.of("index.html", "hello", ".env", "A=1"));
        Path archive = root.resolve("site.tar.gz");
        assertEquals(0, new ProcessBuilder("tar", "-czf", archive.toString(), "-C", root.toString(), "site").start().waitFor());

        JsonNode made = new ObjectMapper().readTree(send(token, "POST", "/packages", HttpRequest.BodyPublishers.ofFile(archive)));
        String digest = FileDigest.of(Packer.pack(site, root).file());
        assertEquals(digest, made.path("digest").asText());
        assertEquals("[\"Found index.html: the web role is a static site.\",\"Left out: .env.\"]", made.path("notes").toString());
        send(token, "PUT", "/deployments/site/version?count=web%3D0&package=" + digest, HttpRequest.BodyPublishers.noBody());
        try (Stream<Path> left = Files.list(cloud.data().resolve("node-1/host/transfers"))) {
            assertEquals(List.of(), left.filter(file -> file.getFileName().toString().startsWith("lazuli-")).toList());
        }
    }

    private Path folder(String name, Map<String, String> files) throws IOException {
        Path folder = Files.createDirectory(root.resolve(name));
        for (Map.Entry<String, String> file : files.entrySet()) {
            Files.writeString(folder.resolve(file.getKey()), file.getValue());
        }
        return folder;
    }

    private static String send(String token, String method, String path, HttpRequest.BodyPublisher body) throws Exception {
        try (HttpClient client = HttpClient.newHttpClient()) {
            URI address = URI.create(cloud.adminEndpoint("node-1") + "/api/v1" + path);
            HttpResponse<String> answer = client.send(HttpRequest.newBuilder(address)
                    .header("Authorization", "Bearer " + token).timeout(Await.PATIENCE).method(method, body).build(),
                    HttpResponse.BodyHandlers.ofString());
            assertEquals(201, answer.statusCode(), answer.body());
            return answer.body();
        }
    }

    /** Reads the file, because 'lazuli logs' shows no instances that have stopped. */
    private static void awaitLog(String line) {
        Path log = cloud.data().resolve("node-1/log/instances/my-shop/mail-worker.0.log");
        Await.until("the log has " + line, () -> {
            try {
                return Files.exists(log) && Files.readString(log).contains(line);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private static void assertRefused(String said, Path source, String... flags) {
        Output output = cloud.run(Stream.concat(Stream.of("deploy", source.toString()), Stream.of(flags)).toArray(String[]::new));
        assertEquals(1, output.status());
        assertTrue(output.error().contains(said), output.error());
    }
}
