package io.lazuli.host.packages;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.spec.conf.InvalidPackageException;
import io.lazuli.spec.conf.PackageDescription;
import io.lazuli.spec.conf.PackageManifest;
import io.lazuli.spec.conf.ProgramCommand;
import io.lazuli.spec.conf.ServiceConf;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleManifest;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.Route;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WebAndProgramPackageTest {

    @TempDir
    Path directory;

    @Test
    void anExecutableJarIsOneWebRoleAlsoBehindALaunchScript() throws Exception {
        Path jar = Files.writeString(directory.resolve("boot.jar"), "#!/bin/sh\nexec java -jar \"$0\"\n");
        Files.write(jar, executable().entry("BOOT-INF/lib/a.jar", executable().bytes()).bytes(), StandardOpenOption.APPEND);
        RoleOptions options = new RoleOptions(List.of("java", "-jar", "$(LAZULI_PACKAGE)"), "", 0, 0, List.of(), true);
        assertEquals(
                List.of(new RoleManifest(
                        "web", RoleKind.WEB, "", 1, Isolation.PROCESS, 512, 30_000, Map.of(), Set.of(), options)),
                RolePackage.read(jar).roles());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "BOOT-INF/classes/"})
    void aRoleWithoutClassAndCommandRunsTheJarItself(String folder) throws Exception {
        byte[] conf = "roles.mail { kind = worker, memory = 1 GiB }".getBytes(UTF_8);
        RoleManifest role = read(executable().entry(folder + ServiceConf.PATH, conf)).role("mail").orElseThrow();
        assertEquals(ProgramCommand.OWN_JAR, role.options().command());
        assertEquals(1_024, role.memoryMib());
    }

    @Test
    void everyKeyOfAWebProgramIsReadAlsoAsWindowsSavesIt() throws Exception {
        String conf = "\uFEFFroles.web {\r\n kind = web, command = [python3, app.py, 1.50, \"\"]\r\n health = /grüße\r\n"
                + " start-timeout = 2m, routes = [Shop.example.com, /api, /api/]\r\n}";
        for (byte[] saved : List.of(conf.getBytes(UTF_8), conf.getBytes(UTF_16LE))) {
            assertEquals(
                    new RoleOptions(List.of("python3", "app.py", "1.50", ""), "/gr%C3%BC%C3%9Fe", 120_000, 0,
                            List.of(new Route("shop.example.com", "/"), new Route("", "/api")), true),
                    read(new RoleJarBuilder().entry(ServiceConf.PATH, saved)).roles().getFirst().options());
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "kind = actor, class = B | false", "kind = web, class = B | true", "kind = worker, command = [b] | true",
        "kind = worker, class = B, heartbeat = 5s | true", "kind = actor, class = B, start-timeout = 5s | true"})
    void allRolesHaveTheirOwnHeapIfOneNeedsOptions(String keys, boolean ownHeap) throws Exception {
        PackageManifest manifest = new PackageDescription(
                "roles { a { kind = worker }, b { " + keys + " } }", Optional.of("A"), false).manifest();
        for (RoleManifest role : manifest.roles()) {
            assertEquals(ownHeap, role.options().ownHeap());
            assertEquals(ownHeap, !role.options().equals(RoleOptions.NONE));
        }
    }

    @Test
    void aHandlerIsAWebRoleButOnlyAWebRoleHasAHeartbeat() throws Exception {
        String body = " { public void handle(com.sun.net.httpserver.HttpExchange e) {} }";
        RoleJarBuilder jar = new RoleJarBuilder()
                .source("Plain", "public class Plain implements com.sun.net.httpserver.HttpHandler" + body)
                .source("Full", "public class Full implements io.lazuli.role.WebRole" + body)
                .conf("roles { a { kind = web, class = Plain }, b { kind = web, class = Full, heartbeat = 5s } }");
        assertEquals(5_000, read(jar).roles().getLast().options().heartbeatTimeoutMillis());
        assertRefused("implement WebRole", jar.conf("roles.a { kind = web, class = Plain, heartbeat = 5s }"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            instances = 1                                  | needs a 'class' or a 'command'
            class = java.lang.String                       | does not implement com.sun.net.httpserver.HttpHandler
            class = A, isolation = process                 | 'process' is for a 'command'
            command = [a], class = A                       | either a 'class' or a 'command'
            command = [a], kind = actor                    | an actor needs a 'class'
            command = [a], isolation = node                | a process of its own
            command = [a], heartbeat = 5s                  | a program cannot give one
            command = [a], kind = worker, health = /up     | health: is only for kind = web
            command = [a], kind = worker, routes = [/a]    | routes: is only for kind = web
            command = [a], health = up                     | a path such as /health
            command = [a], health = "/a\\r\\nb"            | a path such as /health
            command = [a], routes = ["a\\nb"]              | is no route
            command = [a], start-timeout = 30              | 1000..3600000 ms, not 30
            command = [a], settings { PORT = 80 }          | 'PORT' of role 'web' has a name that the cloud reserves
            command = [a], required-settings = [LAZULI_X]  | reserves
            command = []                                   | must begin with a program
            command = "python3 app.py"                     | must be a list of strings
            command = ["python3 app.py"]                   | each argument as a string of its own
            command = ["A=1", a]                           | variables belong in 'settings'
            command = [bin/missing]                        | no file of the package
            command = [./windows.sh]                       | Windows line ends
            command = [sh, windows.sh]                     | Windows line ends
            command = [marked.sh]                          | byte order mark
            command = [sh, wide.sh]                        | which is in UTF-16BE
            command = [java, "-jar", "$(LAZULI_PACKAGE)"]  | names no Main-Class
            """)
    void whatCannotRunIsRefusedWithOneClearLine(String keys, String said) {
        assertRefused(said, new RoleJarBuilder().conf("roles.web { kind = web, " + keys + " }")
                .entry("wide.sh", "echo\n".getBytes(StandardCharsets.UTF_16))
                .entry("windows.sh", "#!/bin/sh\r\n".getBytes(UTF_8)).entry("marked.sh", "\uFEFF#!/bin/sh\n".getBytes(UTF_8)));
    }

    @ParameterizedTest
    @CsvSource({
        "a/A.class, deploy an executable jar", "service.conf, from the archive's top",
        "hello/META-INF/lazuli/service.conf, it has 'hello/META-INF", "META-INF/MANIFEST.MF, does not contain its Main-Class"})
    void anArchiveThatIsNoPackageIsToldWhatToDo(String entry, String said) {
        assertRefused(said, new RoleJarBuilder().entry(entry, "Main-Class: a.Main\n".getBytes(UTF_8)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ignored/", "", "WEB-INF/classes/"})
    void aWebRoleOfAWarThatNamesNoCodeRunsThatWar(String folder) throws Exception {
        RoleManifest role = read(new RoleJarBuilder().entry("WEB-INF/web.xml", "<web-app/>".getBytes(UTF_8))
                .entry(folder + ServiceConf.PATH, "roles.web { kind = web, instances = 2 }".getBytes(UTF_8))).roles().getFirst();
        assertEquals(".", role.options().web().war());
        assertEquals(folder.equals("ignored/") ? 1 : 2, role.instances());
    }

    @Test
    void anExecutableJarRunsItselfWhateverElseItHas() throws Exception {
        RoleJarBuilder jar = executable();
        List.of("WEB-INF/classes/" + ServiceConf.PATH, "service.conf", "Procfile", "package.json", "index.html")
                .forEach(name -> jar.entry(name, "{".getBytes(UTF_8)));
        assertEquals(read(executable()), read(jar));
    }

    @Test
    void aZipThatOnlyClaimsToBeAPackedFolderIsRefused() throws Exception {
        Path file = directory.resolve("claimed.zip");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
            zip.setComment("lazuli-folder-1");
            zip.putNextEntry(new ZipEntry("./index.html"));
        }
        assertTrue(assertThrows(InvalidPackageException.class, () -> RolePackage.read(file))
                .getMessage().contains("has been changed"));
    }

    @Test
    void deployingRefusesSettingsThatDoNotFitIntoAnEnvironment() throws Exception {
        PackageManifest manifest = read(executable());
        Map<String, String> large = IntStream.range(0, 9).boxed().collect(Collectors.toMap(i -> "A" + i, i -> "ü".repeat(8_000)));
        for (Map<String, String> settings : List.of(Map.of("SERVER_PORT", "80"), Map.of("A", "\0"), large)) {
            assertThrows(InvalidPackageException.class, () -> manifest.deployedWith(Map.of(), Map.of("web", settings)));
        }
    }

    private static RoleJarBuilder executable() {
        return new RoleJarBuilder().entry("a/Main.class", new byte[1])
                .entry("META-INF/MANIFEST.MF", "Manifest-Version: 1.0\r\nMain-Class: a.Ma\r\n in\r\n\r\n".getBytes(UTF_8));
    }

    private PackageManifest read(RoleJarBuilder jar) throws IOException, InvalidPackageException {
        return RolePackage.read(jar.write(Files.createTempFile(directory, "role", ".jar")));
    }

    private void assertRefused(String said, RoleJarBuilder jar) {
        String message = assertThrows(InvalidPackageException.class, () -> read(jar)).getMessage();
        assertTrue(message.contains(said) && message.lines().count() == 1, message);
    }
}
