package io.lazuli.host.program;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.host.RoleEnvironment;
import io.lazuli.host.WorkDirectories;
import io.lazuli.host.code.CodeEvent;
import io.lazuli.host.code.CodePlace;
import io.lazuli.host.code.CodeSpec;
import io.lazuli.host.code.Grant;
import io.lazuli.host.link.LinkAddress;
import io.lazuli.host.log.InstanceLogs;
import io.lazuli.host.packages.PackageTrees;
import io.lazuli.host.packages.RoleJarBuilder;
import io.lazuli.host.packages.RoleJars;
import io.lazuli.host.session.SessionMode;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.packing.Packer;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What single runs find in their directories and on their command lines. */
class ProgramFilesTest {

    private static final InstanceKey KEY = InstanceKey.parse("d/r/0");
    private static final String CHANGE_FILES =
            "tool; cat data/1; echo changed > data/1; cat data/1; rm -r data; mkdir data; ls data";

    private static Path folder;

    @TempDir
    Path directory;
    private final Map<String, String> settings = new HashMap<>();
    private int runs;

    @BeforeAll
    static void pack(@TempDir Path shared) throws Exception {
        Path app = shared.resolve("app");
        Path data = Files.createDirectories(app.resolve("data"));
        for (int file = 0; file < ProgramFiles.LARGE_ENTRIES; file++) {
            Files.createFile(data.resolve(Integer.toString(file)));
        }
        Files.writeString(data.resolve("1"), "packed\n");
        Files.writeString(app.resolve("Procfile"), "work: tool\n");
        assertTrue(Files.writeString(app.resolve("tool.sh"), "#!/bin/sh\necho tool; exit 7\n").toFile().setExecutable(true));
        Path tools = Files.createDirectories(app.resolve("node_modules/.bin"));
        Files.createSymbolicLink(tools.resolve("tool"), Path.of("../../tool.sh"));
        Files.createSymbolicLink(tools.resolve("uname"), Path.of("../../tool.sh"));
        folder = Packer.pack(app, shared).file();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void eachRunOfALargeFolderChangesFilesOfItsOwn(boolean mayOverlay) throws Exception {
        ProgramFiles files = new ProgramFiles(new PackageTrees(), mayOverlay);
        assertEquals(List.of("tool", "packed", "changed"), run(files, folder, Grant.NONE, "sh", "-c", CHANGE_FILES));
        assertEquals(List.of("packed"), run(files, folder, Grant.NONE, "cat", "data/1"));
        assertEquals(List.of("tool"), run(files, folder, Grant.NONE, "uname"));
        boolean copied = Files.exists(directory.resolve("runs, of:all/" + runs + "/Procfile"));
        assertEquals(!mayOverlay || !Machine.THIS.hasProc(), copied, "tests on Linux need user namespaces");
        new WorkDirectories(directory.resolve("runs, of:all")).sweep();
        assertEquals(List.of(), DurableFiles.list(directory.resolve("runs, of:all")));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    @Needs(Prerequisite.USER_NAMESPACES)
    void inAnOverlayAUserKeepsItsIdAndPidAndGainsNoCapability() throws Exception {
        Overlay overlay = new Overlay(directory.resolve("tree"), directory.resolve("run"), directory.resolve("work"));
        int own = (Integer) Files.getAttribute(directory, "unix:uid");
        int user = own == 0 ? 54_321 : own;
        Files.setAttribute(directory, "unix:uid", user);
        List<String> command = new ArrayList<>(
                own == 0 ? List.of("setpriv", "--reuid=" + user, "--regid=" + user, "--clear-groups") : List.of());
        command.addAll(List.of("sh", "-c", "mkdir -p tree/data run work; echo packed > tree/data/1; exec \"$@\"", "sh"));
        command.addAll(overlay.prefix());
        command.addAll(List.of("sh", "-c", "echo $$ $(id -u) $(grep CapEff /proc/self/status); rm -r data; exit 7"));
        Process process = new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true).start();
        assertEquals(process.pid() + " " + user + " CapEff: 0000000000000000\n",
                new String(process.getInputStream().readAllBytes(), UTF_8));
        assertEquals(7, process.waitFor());
        assertEquals("packed\n", Files.readString(overlay.tree().resolve("data/1")));
        WorkDirectories.remove(overlay.scratch());
    }

    @Test
    void aPathThatOnlyBeginsInThePackageIsNoFileOfIt() throws Exception {
        RunFiles files = RunFiles.none(Files.createDirectory(directory.resolve("run")));
        Files.createFile(directory.resolve("run/own"));
        Files.createFile(directory.resolve("other"));
        assertTrue(files.has(files.find("./own")));
        assertFalse(files.has(files.find("./../other")));
    }

    @Test
    void theToolsOfAZipDoNotHideThoseOfTheMachine() throws Exception {
        byte[] tool = "#!/bin/sh\necho tool\n".getBytes(UTF_8);
        Path zip = new RoleJarBuilder().entry("node_modules/.bin/tool", tool).entry("node_modules/.bin/basename", tool)
                .write(directory.resolve("tools.zip"));
        assertEquals(List.of("tool", "machine"),
                run(new ProgramFiles(new PackageTrees(), true), zip, Grant.NONE, "sh", "-c", "tool; basename machine"));
    }

    @Test
    void secretOptionsReachJavaButNotItsCommandLine() throws Exception {
        Path jar = new RoleJarBuilder().source("Show", """
                public class Show {
                    public static void main(String[] arguments) {
                        System.out.println(System.getProperty("x").equals("a \\"b\\"\\nEND\\n#\\\\") + " "
                                + ProcessHandle.current().info().commandLine().orElseThrow().contains("-Dx"));
                    }
                }""").write(directory.resolve("show.jar"));
        Grant secret = new Grant(Optional.empty(), Map.of("JAVA_OPTS", "-Xmx1g -Dx='a \"b\"\nEND\n#\\'"), Optional.empty(),
                List.of());
        assertEquals(List.of("true false"), run(new ProgramFiles(new PackageTrees(), true), jar, secret, "java", "Show"));
        assertTrue(log().contains("-Xmx1g in JAVA_OPTS of role 'r' does not apply"), log());

        settings.put("JAVA_OPTS", "-Dpassword=sesame " + secret.secrets().get("JAVA_OPTS"));
        assertEquals(List.of("true false"), run(new ProgramFiles(new PackageTrees(), true), jar, Grant.NONE, "java", "Show"));

        Path file = Files.writeString(directory.resolve("options"), "-Dx=\"a \\\"b\\\"\\nEND\\n#\\\\\"");
        settings.put("JAVA_OPTS", "-Dpassword=sesame -Dx=replaced @" + file);
        assertEquals(List.of("true false"), run(new ProgramFiles(new PackageTrees(), true), jar, Grant.NONE, "java", "Show"));
    }

    /** @return the lines of its output */
    private List<String> run(ProgramFiles files, Path jar, Grant grant, String... command) throws Exception {
        Path work = directory.resolve("runs, of:all/" + ++runs);
        CodeSpec code = new CodeSpec(KEY, 1, runs, RoleKind.JOB, "", settings, 0, 0, new RoleJars(jar, List.of()),
                new RoleOptions(List.of(command), "", 0, 0, List.of(), true), 32,
                new CodePlace(Programs.HOST, 0, work, URI.create("/roles/"), LinkAddress.NONE), List.of(), grant);
        CompletableFuture<String> end = new CompletableFuture<>();
        ProgramRun.start(code, logs(), Programs.STORAGE, new RoleEnvironment(List.of(), List.of()), files,
                Programs.room(directory), Programs.noVolumes(code, directory), new SessionMode.None(), event -> {
            if (event instanceof CodeEvent.Ended ended) {
                end.complete(ended.error());
            }
        });
        String reason = end.get(Programs.PATIENCE.toSeconds(), TimeUnit.SECONDS);
        assertTrue(reason.contains("exited with code"), reason);
        return log().lines().filter(line -> line.contains("OUT ")).map(line -> line.split("OUT ", 2)[1]).toList();
    }

    private String log() {
        return logs().read(KEY, 0, InstanceLogs.MAX_PAGE_BYTES).text();
    }

    private InstanceLogs logs() {
        return new InstanceLogs(directory.resolve("logs-" + runs), InstanceLogs.MAX_PAGE_BYTES);
    }
}
