package io.lazuli.systemtest.webdav;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.testing.Await;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Fixtures;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Real programs against the server. */
@ExtendWith(Fixtures.class)
@ResourceLock(DriveCloud.LOCK)
@Tag(Area.PROMISES)
class WebDavToolsTest {

    @TempDir
    private Path files;

    @Test
    @Needs(Prerequisite.LITMUS)
    void litmusPassesItsSuitesWithoutAWarning(DriveCloud shared) throws IOException, InterruptedException {
        Dav dav = shared.ann.inNew("litmus");
        String report = run(Map.of("TESTS", "basic copymove props locks http"), "litmus", "-k", dav.base(), dav.user(),
                dav.password());
        assertEquals(5, Pattern.compile("passed, 0 failed\\. 100\\.0%").matcher(report).results().count(), report);
        assertFalse(report.contains("WARNING") || report.contains("SKIPPED"), report);
    }

    @Test
    @Needs(Prerequisite.RCLONE)
    void rcloneMirrorsATreeWithItsTimesMovesItAndRemovesIt(DriveCloud shared) throws IOException, InterruptedException {
        Dav dav = shared.ann.inNew("rclone");
        Map<String, String> remote = Map.of("RCLONE_CONFIG_DAV_TYPE", "webdav", "RCLONE_CONFIG_DAV_URL", dav.base(),
                "RCLONE_CONFIG_DAV_VENDOR", "owncloud", "RCLONE_CONFIG_DAV_USER", dav.user(), "RCLONE_RETRIES", "1",
                "RCLONE_CONFIG_DAV_PASS", run(Map.of(), "rclone", "-q", "obscure", "--", dav.password()).strip());
        Path tree = Files.createDirectories(files.resolve("tree/my dir/empty")).getParent();
        byte[] large = new byte[5 << 20];
        new Random(1).nextBytes(large);
        Files.write(tree.resolve("large.bin"), large);
        FileTime time = FileTime.from(Instant.parse("2020-02-03T04:05:06Z"));
        Files.setLastModifiedTime(Files.writeString(tree.resolve("100% a+b #1 & c.txt"), "odd"), time);

        run(remote, "rclone", "sync", "--create-empty-src-dirs", "tree", "dav:first");
        run(remote, "rclone", "moveto", "dav:first", "dav:second");
        run(remote, "rclone", "copyto", "dav:second/my dir/large.bin", "dav:second/copy.bin");
        run(remote, "rclone", "sync", "--create-empty-src-dirs", "dav:second", "back");

        assertEquals(List.of("second/"), dav.list(""));
        assertArrayEquals(large, Files.readAllBytes(files.resolve("back/copy.bin")));
        assertEquals(time, Files.getLastModifiedTime(files.resolve("back/my dir/100% a+b #1 & c.txt")));
        assertTrue(Files.isDirectory(files.resolve("back/my dir/empty")));
        run(remote, "rclone", "purge", "dav:second");
        assertEquals(List.of(), dav.list(""));
    }

    /** A device password looks like one that rclone has obscured, so the line must say that it is not. */
    @Test
    @Needs(Prerequisite.RCLONE)
    void theManualsLineConnectsRclone(DriveCloud shared) throws IOException, InterruptedException {
        Dav dav = shared.ann.inNew("manual");
        dav.create("hello.txt", "hello");
        String line = Pattern.compile("`(rclone config create [^`]*)`")
                .matcher(Files.readString(Path.of("../docs/storage/webdav.md")))
                .results().findFirst().orElseThrow().group(1);

        run(Map.of(), line.replace("ADDRESS", dav.base()).replace("USER", dav.user()).replace("PASSWORD", dav.password())
                .split(" "));

        assertEquals("hello", run(Map.of(), "rclone", "-q", "cat", "cloud:hello.txt"));
    }

    /** The program gets none of the user's settings or proxies. */
    private String run(Map<String, String> variables, String... line) throws IOException, InterruptedException {
        Path out = files.resolve("out");
        ProcessBuilder builder =
                new ProcessBuilder(line).directory(files.toFile()).redirectErrorStream(true).redirectOutput(out.toFile());
        builder.environment().keySet().retainAll(Set.of("PATH"));
        builder.environment().put("HOME", files.toString());
        builder.environment().putAll(variables);
        Process process = builder.start();
        boolean ended = process.waitFor(Await.PATIENCE.toSeconds(), TimeUnit.SECONDS);
        process.destroyForcibly();
        String output = new String(Files.readAllBytes(out), UTF_8);
        assertTrue(ended && process.exitValue() == 0, output);
        return output;
    }
}
