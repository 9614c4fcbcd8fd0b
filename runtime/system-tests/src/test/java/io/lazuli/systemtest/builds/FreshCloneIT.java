package io.lazuli.systemtest.builds;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.systemtest.support.SealedMachine;
import io.lazuli.testing.Await;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Applications go from a clone to their first answer with one command. The node is not root, the project has a sandbox and its
 * own network, and all libraries come from mirrors with a password. Each test prints its times.
 */
@Tag(Area.RECIPES)
@Needs({Prerequisite.NAMESPACES, Prerequisite.ROUTER, Prerequisite.BUBBLEWRAP, Prerequisite.CURL, Prerequisite.GIT,
        Prerequisite.NODE_JS, Prerequisite.PYTHON_LIBRARIES})
@Timeout(value = 20, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class FreshCloneIT {

    private static final String MIRROR_PASSWORD = "mirror-password";

    @AutoClose
    private static SealedMachine machine;
    private static Process mirror;
    private static String searchPath;

    @RegisterExtension
    final AfterEachCallback keepLogs = test -> test.getExecutionException().ifPresent(failure -> machine.noteFailure());

    @BeforeAll
    static void start() throws Exception {
        Optional<Path> program = Stream.of(System.getenv("PATH").split(":")).map(folder -> Path.of(folder, "dotnet"))
                .filter(Files::isRegularFile).findFirst();
        Path dotnet = program.isPresent() ? program.get().toRealPath().getParent() : Path.of("/usr/bin");
        machine = new SealedMachine("lazuli-clones", "-Dlazuli.host.sandbox.read-only.0=" + dotnet);
        searchPath = "PATH=" + machine.run("printenv", "PATH") + ":" + dotnet;
        String home = machine.home().toString();
        assertEquals(0, new ProcessBuilder("cp", "-r", "src/test/resources/builds", "src/test/resources/images", home)
                .start().waitFor());
        mirror = new ProcessBuilder("/usr/bin/python3", home + "/builds/mirror.py", "sh", home + "/enter", "0")
                .redirectError(machine.home().resolve("mirror.log").toFile()).start();
        assertEquals("ready", mirror.inputReader().readLine());
        machine.runAsRoot("sh", "-c",
                "echo 65534:200000:65536 > ids && mount --bind ids /etc/subuid && mount --bind ids /etc/subgid");
        machine.run("env", searchPath, "lazuli", "up", "--nodes", "1", "--timeout", "300");
        machine.lazuli("project set default --sandbox --network");
        for (String kind : List.of("npm", "pypi", "maven")) {
            machine.lazuli("mirror set " + kind + " http://ci:" + MIRROR_PASSWORD + "@127.0.0.1:4873/" + kind + "/");
        }
    }

    @AfterAll
    static void stopMirror() {
        Optional.ofNullable(mirror).ifPresent(Process::destroy);
    }

    @ParameterizedTest
    @ValueSource(strings = {"npm", "pnpm", "yarn", "berry"})
    void eachPackageManagerInstallsBuildsAndStarts(String name) {
        cloneAndDeploy(name, "", "production 1m 1.2.3");
    }

    @Test
    @Tag("long")
    void bunInstallsItsLockFileAndRunsALoneScript() {
        cloneAndDeploy("bun", "", "object 1m 1.2.3");
    }

    @Test
    void aLoneScriptOfPythonAnswersAfterItsHook() {
        cloneAndDeploy("lone", "", "made by a hook");
    }

    @Test
    void flaskNeedsNoProcfileAndRunsWithItsOwnLibraries() {
        cloneAndDeploy("flask", "", "/.lazuli-tools/python/");
    }

    @Test
    @Tag("long")
    void ofAViteSiteOnlyTheOutputIsPublished() {
        cloneAndDeploy("vite", "", "/assets/index-");

        for (String source : List.of("package.json", "src/main.js", "service.conf")) {
            assertTrue(get("vite", source).endsWith("404"), source);
        }
    }

    @Test
    @Tag("long")
    void theStarterOfNextAnswers() throws IOException {
        cloneAndDeploy("next", "", "Create Next App");
        changeAndDeploy("next", "app/layout.tsx", "Create Next App");
    }

    @Test
    @Tag("long")
    void springBootAnswers() throws IOException {
        cloneAndDeploy("spring", "", "Spring Boot");
        changeAndDeploy("spring", "src/main/java/shop/Shop.java", "Spring Boot");
    }

    @Test
    @Tag("long")
    @Needs(Prerequisite.DOTNET)
    void aspNetCoreListensWhereItIsTold() throws IOException {
        cloneAndDeploy("aspnet", "", "Welcome");
        changeAndDeploy("aspnet", "Pages/Index.cshtml", "Welcome");

        assertTrue(get("aspnet", "css/site.css").endsWith("200"));
    }

    @Test
    @Tag("long")
    @Needs({Prerequisite.DJANGO, Prerequisite.POSTGRESQL})
    void djangoMigratesItsDatabaseAndSeedsOnlyWhenAsked() throws IOException {
        cloneAndDeploy("django", " --build --key databases=django --create-databases", "0 users in postgresql");
        machine.lazuli("run django/seed");
        changeAndDeploy("django", "shop/urls.py", "users in");

        assertEquals("1 changed postgresql 200", get("django", ""));
        assertTrue(get("django", "static/admin/css/base.css").endsWith("200"));
        for (String command : List.of("run -i django/web", "exec django/web/0")) {
            assertEquals("seeded", machine.run("sh", "-c", "echo 'select username from auth_user' | lazuli " + command
                    + " -- ./manage.py dbshell -- -At"));
        }
    }

    @Test
    @Tag("long")
    @Needs({Prerequisite.UIDMAP, Prerequisite.IMAGE_TOOLS, Prerequisite.BUSYBOX, Prerequisite.NGINX, Prerequisite.REDIS,
            Prerequisite.RUNC})
    void aDockerfileWithStagesAnswersAtItsExposedPort() throws IOException {
        machine.run("sh", "-c", "docker-registry serve images/registry.yml > registry.log 2>&1 &");
        Await.until("the registry listens", () -> !machine.run("ss", "-Hltn", "sport = 5000").isEmpty());
        machine.runAsRoot("bash", "images/build");
        machine.lazuli("registry add 127.0.0.1:5000 --http --mirror-of docker.io");

        cloneAndDeploy("dockerfile", "", "made-in-a-stage");
        changeAndDeploy("dockerfile", "page", "made");

        Files.writeString(machine.home().resolve("dockerfile/Procfile"), """
                web: echo $DYNO > /www/index.html; httpd -f -p $HOST:$PORT -h /www
                release: echo migrated by $DYNO
                seed: echo seeded by $DYNO
                """);
        deploy("dockerfile", "", "web.1", "third");
        assertTrue(machine.lazuli("jobs logs dockerfile/release").contains("migrated by release.1"));
        assertTrue(machine.lazuli("run dockerfile/seed").startsWith("seeded by run."));
        assertTrue(machine.lazuli("exec dockerfile/web/0 -- env").contains("DYNO=web.1"));
    }

    private static void cloneAndDeploy(String name, String flags, String answer) {
        machine.run("env", searchPath, "bash", "builds/clone", name);

        deploy(name, flags, answer, "first");

        String history = machine.lazuli("history " + name + " --json");
        assertTrue(history.contains('"' + machine.run("git", "-C", name, "rev-parse", "HEAD") + '"'), history);
    }

    private static void changeAndDeploy(String name, String path, String text) throws IOException {
        Path file = machine.home().resolve(name).resolve(path);
        Files.writeString(file, Files.readString(file).replace(text, "changed"));
        deploy(name, "", "changed", "second");
    }

    private static void deploy(String name, String flags, String answer, String which) {
        long startNanos = System.nanoTime();
        String log = machine.run("sh", "-c", "cd " + name + " && lazuli deploy ." + flags + " 2>&1");
        String page = get(name, "");
        System.out.printf("%s: %s deploy answers after %d s%n", name, which,
                TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos));
        System.out.println(log);
        assertTrue(page.contains(answer) && page.endsWith("200"), page);
        assertFalse(log.contains(MIRROR_PASSWORD), log);
    }

    /** The status follows the body. */
    private static String get(String deployment, String path) {
        return machine.run("curl", "-sS", "-w", " %{http_code}", "-H", "Host: " + deployment + ".localhost",
                SealedMachine.GATEWAY + path);
    }
}
