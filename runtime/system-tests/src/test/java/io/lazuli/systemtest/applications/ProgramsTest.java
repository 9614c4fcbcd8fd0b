package io.lazuli.systemtest.applications;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.testing.Output;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** What a deploy says of programs before they start, and what they find in a sandbox. */
@Tag(Area.COMMANDS)
class ProgramsTest {

    @AutoClose
    private static TestCloud cloud;

    @TempDir
    Path folder;

    @BeforeAll
    static void start() {
        cloud = TestCloud.start(1, "lazuli.store.max-groups = 1");
    }

    @Test
    void aMissingInterpreterIsNamedBeforeAnythingIsReplaced() throws IOException {
        Files.writeString(folder.resolve("Procfile"), "work: no-such-ruby app.rb\n");
        refused("role 'work' needs the program 'no-such-ruby', which is missing on every compute node (node-1)",
                "deploy", folder.toString(), "--name", "mail");
        Files.writeString(folder.resolve("Procfile"), "work: sleep 600\n");
        cloud.command("deploy", folder.toString(), "--name", "mail");
        refused("needs the program 'sleep'", "set", "mail", "work.PATH=/no/programs");
        script("migrate", "#!/usr/bin/env no-such-python\n");
        Files.writeString(folder.resolve("Procfile"), "work: sleep 600\nrelease: ./migrate\n");
        refused("role 'release' needs the program 'no-such-python'", "deploy", folder.toString(), "--name", "mail");
        assertEquals(1, cloud.command("history", "mail", "--json").text().split("\"packageDigest\"", -1).length - 1);
    }

    @Test
    void deployAndSetSayWhichOptionsOfJavaDoNotApply() throws IOException {
        Files.writeString(folder.resolve("service.conf"),
                "roles.show { kind = job, command = [java, \"-XshowSettings\", -version] }");
        String said = cloud.command("deploy", folder.toString(), "--name", "opts", "--set", "show.JAVA_OPTS=-Dx='1 2'",
                "--set", "show.JAVA_TOOL_OPTIONS=-Xmx900m").error();
        assertTrue(said.contains("-Xmx900m in JAVA_TOOL_OPTIONS of role 'show' does not apply"), said);
        assertFalse(said.contains("JAVA_OPTS"), said);
        String shown = cloud.command("run", "opts/show").text();
        assertTrue(shown.contains("x = 1 2"), shown);
        said = cloud.command("set", "opts", "show.CATALINA_OPTS=-Dy=1", "--no-wait").error();
        assertTrue(said.contains("CATALINA_OPTS of role 'show' does not apply"), said);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    @Needs(Prerequisite.BUBBLEWRAP)
    void aSandboxGetsAnOverlayButNoProgramThatItDoesNotShow(@TempDir Path outside) throws IOException {
        cloud.command("project", "create", "boxed");
        Path hidden = Files.copy(script("look", "#!/bin/sh\necho $(stat -fc %T .) $(cat 1); echo changed > 1\n"),
                outside.resolve("look"));
        Files.writeString(folder.resolve("Procfile"), "work: " + hidden + "\n");
        refused("which is missing in the sandbox", "deploy", folder.toString(), "--name", "large", "--project", "boxed");

        for (int file = 0; file < 1_000; file++) {
            Files.createFile(folder.resolve(Integer.toString(file)));
        }
        Files.writeString(folder.resolve("1"), "packed");
        Files.writeString(folder.resolve("service.conf"), "roles.look { kind = job, command = [\"./look\"] }");
        cloud.command("deploy", folder.toString(), "--name", "large", "--project", "boxed");
        for (int run = 0; run < 2; run++) {
            String shown = cloud.command("run", "large/look").text();
            assertTrue(shown.contains("overlayfs packed"), shown);
        }
    }

    private Path script(String name, String text) throws IOException {
        return Files.setPosixFilePermissions(
                Files.writeString(folder.resolve(name), text), PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private static void refused(String wanted, String... command) {
        Output output = cloud.run(command);
        assertTrue(output.status() != 0 && output.error().contains(wanted), output.toString());
    }
}
