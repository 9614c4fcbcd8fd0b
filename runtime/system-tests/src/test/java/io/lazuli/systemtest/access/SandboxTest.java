package io.lazuli.systemtest.access;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.systemtest.tls.SecureCloud;
import io.lazuli.testing.Await;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** What the code of a project reaches in a cloud with a token and TLS between its nodes. */
@EnabledOnOs(OS.LINUX)
@Needs(Prerequisite.BUBBLEWRAP)
@Tag(Area.PROMISES)
class SandboxTest {

    private static final String CONF = """
            roles.hosted { kind = job, class = "%s" }
            roles.program { kind = job, command = [java, "-XX:TieredStopAtLevel=1", -cp, ".", "%s"] }
            roles.idle { kind = worker, command = [sh, -c, "echo $AZURE_STORAGE_CONNECTION_STRING; exec sleep 600"] }
            """.formatted(Prober.AsRole.class.getName(), Prober.class.getName());
    /** The shell sets them, or a sandbox gets them on purpose. */
    private static final Pattern USUAL_VARIABLE = Pattern.compile("HOME|USER|LOGNAME|TZ|TMPDIR|PATH|LANG|.*PWD|SHLVL|_|JAVA_.*");

    @TempDir
    static Path files;

    @AutoClose
    private static TestCloud cloud;

    @BeforeAll
    static void start() throws IOException {
        cloud = TestCloud.start(2, SecureCloud.in(files.resolve("ca"), 2).settings(),
                "lazuli.tls { nodes = required, clients = required }", "lazuli.admin.token = \"" + UUID.randomUUID() + "\"",
                "lazuli.store.max-groups = 1");
        // So the code runs on the node whose files it tries.
        cloud.command("node", "drain", "node-2");
        Files.writeString(Files.createDirectories(cloud.data().resolve("node-1/host/work/neighbour")).resolve("data"), "x");
        Files.writeString(Files.createDirectories(cloud.data().resolve("node-1/databases/copy")).resolve("password"), "x");
        cloud.command("project", "create", "red", "--account", "reddata", "--no-network");
        cloud.command("project", "create", "blue", "--account", "bluedata", "--no-sandbox");
        String jar = probe().toString();
        cloud.command("deploy", jar, "--name", "inside", "--project", "red");
        cloud.command("deploy", jar, "--name", "outside", "--project", "blue");
    }

    @Test
    void aRoleInASandboxGetsNothingOfTheCloudNorOfAnotherProject() {
        for (String role : List.of("hosted", "program")) {
            String output = run("inside/" + role, "bluedata");

            assertTrue(output.contains("reddata got [no-capabilities, own-account, own-files, read-only-system]"), output);
            assertTrue(output.contains("/keys answers 401") && output.contains("/bluedata/Tables answers 403"), output);
        }
    }

    @Test
    void theSameRoleGetsThemWithoutASandbox() {
        String output = run("outside/hosted", "reddata");

        assertTrue(output.replaceAll("no-capabilities, |read-only-system, ", "").contains("bluedata got [configuration, "
                + "databases, environment, logs, master-key, node-key, other-files, other-keys, own-account, own-files, "
                + "process, tmp]"), output);
    }

    @Test
    void instancesAreRestartedWithTheNewKeyWhenKeyOneIsRolled() {
        cloud.command("account", "roll-key", "reddata", "1");
        String key = cloud.admin().get("/accounts/reddata/keys").findValue("key1").asText();

        Await.until("the new key", () -> cloud.run("logs", "inside/idle/0").text().contains("AccountKey=" + key));
    }

    private static String run(String job, String otherAccount) {
        String variable = System.getenv().keySet().stream().filter(USUAL_VARIABLE.asMatchPredicate().negate()).sorted()
                .findFirst().orElse("NONE");
        return cloud.command("run", job, cloud.data().toAbsolutePath().resolve("node-1").toString(),
                files.resolve("ca/nodes/node-1/node.pem").toString(), Long.toString(ProcessHandle.current().pid()), variable,
                cloud.adminEndpoint("node-1") + "/api/v1", otherAccount, files.resolve("probe.jar").toString()).text();
    }

    private static Path probe() throws IOException {
        Path jar = files.resolve("probe.jar");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
            zip.putNextEntry(new ZipEntry("META-INF/lazuli/service.conf"));
            zip.write(CONF.getBytes(StandardCharsets.UTF_8));
            for (Class<?> type : Prober.class.getNestMembers()) {
                String name = type.getName().replace('.', '/') + ".class";
                zip.putNextEntry(new ZipEntry(name));
                try (InputStream bytes = type.getResourceAsStream("/" + name)) {
                    bytes.transferTo(zip);
                }
            }
        }
        return jar;
    }
}
