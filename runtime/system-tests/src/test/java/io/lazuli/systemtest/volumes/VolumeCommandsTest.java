package io.lazuli.systemtest.volumes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.testing.Await;
import io.lazuli.testing.Output;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** {@code lazuli volume} on one node. The program adds a line to a file at each start. */
@Tag(Area.SNAPSHOTS)
@EnabledOnOs(OS.LINUX)
class VolumeCommandsTest {

    @AutoClose
    private static TestCloud cloud;

    @TempDir
    Path folder;

    @BeforeAll
    static void start() {
        cloud = TestCloud.start(1, "lazuli.store.max-groups = 1");
    }

    @Test
    void aVolumeIsRestoredWhileItRunsAndFilledWhileItIsStopped() throws IOException {
        deploy("wiki", 1);
        String first = awaitStarts(1);
        cloud.command("restart", "wiki/work/0");
        awaitStarts(2);
        cloud.command("restart", "wiki/work/0");
        awaitStarts(3);
        String before = volume("restore", "wiki/data", "--snapshot", first, "--json").json().get("snapshotBefore").asText();
        assertEquals(3, volume("get", "wiki", "starts", "--snapshot", before, "--to", "-").text().lines().count());
        awaitStarts(2);

        String file = Files.writeString(folder.resolve("page"), "text").toString();
        assertRefused("lazuli stop wiki", "put", "wiki", file);
        assertRefused("lazuli stop wiki", "delete", "wiki", "--yes");
        assertRefused("lazuli node drain node-1", "failover", "wiki", "--yes");
        cloud.command("stop", "wiki");
        volume("put", "wiki", file);
        cloud.command("start", "wiki");
        awaitStarts(3);
        assertEquals("text", volume("get", "wiki", "page", "--to", "-").text());

        cloud.command("rm", "wiki");
        Await.until("it has an expiry", () -> volume("show", "wiki").text().contains("removed, kept until"));
        volume("delete", "wiki", "--yes");
        assertRefused("there is no volume", "show", "wiki");
    }

    @Test
    void filesComeBackAsTheyWerePutIntoANewVolume() throws IOException {
        deploy("files", 0);
        Path source = Files.createDirectories(folder.resolve("source/sub")).getParent();
        Path large = Files.writeString(source.resolve("sub/large"), "0123456789".repeat(300_000));
        Files.setPosixFilePermissions(large, PosixFilePermissions.fromString("rwx------"));
        Files.createSymbolicLink(source.resolve("50%\u001b[2J"), Path.of("sub/large"));
        String umlauts = "%C3%A4".repeat(60);
        Files.createFile(Path.of(URI.create(source.toUri() + umlauts)));
        Files.setAttribute(large, "user:id", new byte[] {7});
        assertTrue(volume("put", "files", source.toString()).error().contains("extended attributes are left out"));
        Output listed = volume("get", "files/work/0/data");
        assertTrue(listed.text().contains("50%25%1B[2J -> sub/large") && listed.error().contains(" old"), listed.toString());

        Path copy = folder.resolve("copy");
        assertFalse(volume("get", "files", "--to", copy.toString()).error().contains("left out"));
        assertEquals(-1, Files.mismatch(large, copy.resolve("50%\u001b[2J")));
        assertEquals(Files.getPosixFilePermissions(large), Files.getPosixFilePermissions(copy.resolve("sub/large")));
        assertTrue(Files.exists(Path.of(URI.create(copy.toUri() + umlauts))));
        assertRefused("--force", "get", "files", "sub/large", "--to", copy.resolve("sub").toString());
        assertRefused("has no 'none'", "get", "files", "none", "--to", "-");
        assertRefused("paths begin inside data/, so try 'sub/large'", "get", "files", "data/sub/large", "--to", "-");
        Await.until("reads are audited", () -> cloud.command("audit", "--json").text().contains("/sub/large"));

        assertRefused("size", "put", "files", large.toString(), "second");
        assertRefused("tar", "put", "files", large.toString(), "--tar");
        volume("put", "files", large.toString(), "second", "--replace");
        assertEquals(List.of("second"), volume("get", "files", "--json").json().findValuesAsText("name"));

        Files.setAttribute(Files.createFile(folder.resolve("marked")), "user:id", new byte[] {7});
        Process tar = new ProcessBuilder("tar", "--xattrs", "-cf", "marked.tar", "marked").directory(folder.toFile()).start();
        assertEquals(0, tar.onExit().join().exitValue());
        assertFalse(volume("put", "files", folder.resolve("marked.tar").toString(), "--tar").error().contains("left out"));
        assertTrue(volume("get", "files", "--to", copy.toString()).error().contains("attributes and ACLs are left out"));
        volume("delete", "files", "--snapshot", "1", "--yes");
        assertRefused("has no snapshot 1", "restore", "files", "--snapshot", "1");
    }

    @Test
    void aVolumeWhoseDirectoryIsLostGoesOnOnlyByAFailover() throws IOException {
        deploy("lost", 1);
        cloud.command("stop", "lost");
        volume("snapshot", "lost");
        String id = volume("show", "lost", "--json").json().at("/volume/id").asText();
        cloud.stop("node-1");
        try (Stream<Path> all = Files.walk(cloud.data())) {
            Files.move(all.filter(path -> path.endsWith("volumes/" + id)).findAny().orElseThrow(), folder.resolve("gone"));
        }
        cloud.up();
        cloud.admin().post("/deployments/lost/start", Map.of());
        Await.until("it is lost", () -> volume("show", "lost", "--json").json().at("/volume/state").asText().equals("lost"));
        assertRefused("lazuli volume failover", "snapshot", "lost");
        assertTrue(volume("failover", "lost", "--yes").text().contains("goes on from snapshot"));
        Await.until("it runs", () -> cloud.command("ps", "lost").text().contains("Ready"));
    }

    private void deploy(String name, int instances) throws IOException {
        Path app = Files.createDirectory(folder.resolve("app"));
        Files.writeString(app.resolve("Procfile"), "work: sh -c 'echo start >> data/starts; exec sleep 600'\n");
        cloud.command("deploy", app.toString(), "--name", name, "--volume", "data,size=5MiB", "--count", "work=" + instances);
    }

    /** Returns the number of a snapshot that has them. */
    private static String awaitStarts(int count) {
        Await.until("it runs", () -> cloud.command("ps", "wiki").text().contains("Ready"));
        Await.until(count + " starts", () -> {
            volume("snapshot", "wiki");
            return cloud.run("volume", "get", "wiki", "starts", "--to", "-").text().lines().count() == count;
        });
        return volume("show", "wiki", "--json").json().at("/volume/newest/number").asText();
    }

    private static Output volume(String... arguments) {
        return cloud.command(withCommand(arguments));
    }

    private static void assertRefused(String reason, String... arguments) {
        Output output = cloud.run(withCommand(arguments));
        assertTrue(output.status() != 0 && output.error().contains(reason), output.toString());
    }

    private static String[] withCommand(String... arguments) {
        return Stream.concat(Stream.of("volume"), Stream.of(arguments)).toArray(String[]::new);
    }
}
