package io.lazuli.systemtest.builds;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.systemtest.support.SealedMachine;
import io.lazuli.testing.Await;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The recipes for Node.js, Python, Maven and .NET, and Dockerfiles, build real applications in a {@link CloneCloud}. */
@Tag(Area.RECIPES)
@Needs({Prerequisite.NAMESPACES, Prerequisite.ROUTER, Prerequisite.BUBBLEWRAP, Prerequisite.CURL, Prerequisite.GIT,
        Prerequisite.NODE_JS, Prerequisite.PYTHON_LIBRARIES})
@Timeout(value = 20, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class FreshCloneIT {

    @AutoClose
    private static CloneCloud cloud;
    private static SealedMachine machine;

    @RegisterExtension
    final AfterEachCallback keepLogs = test -> test.getExecutionException().ifPresent(failure -> machine.noteFailure());

    @BeforeAll
    static void start() throws Exception {
        cloud = new CloneCloud("lazuli-clones", "dotnet", List.of("npm", "pypi", "maven"));
        machine = cloud.machine();
    }

    @ParameterizedTest
    @ValueSource(strings = {"npm", "pnpm", "yarn", "berry"})
    void eachPackageManagerInstallsBuildsAndStarts(String name) {
        cloud.cloneAndDeploy(name, "", "production 1m 1.2.3");
    }

    @Test
    @Tag("long")
    void bunInstallsItsLockFileAndRunsALoneScript() {
        cloud.cloneAndDeploy("bun", "", "object 1m 1.2.3");
    }

    @Test
    void aLoneScriptOfPythonAnswersAfterItsHook() {
        cloud.cloneAndDeploy("lone", "", "made by a hook");
    }

    @Test
    void flaskNeedsNoProcfileAndRunsWithItsOwnLibraries() {
        cloud.cloneAndDeploy("flask", "", "/.lazuli-tools/python/");
    }

    @Test
    @Tag("long")
    void ofAViteSiteOnlyTheOutputIsPublished() {
        cloud.cloneAndDeploy("vite", "", "/assets/index-");

        for (String source : List.of("package.json", "src/main.js", "service.conf")) {
            assertTrue(cloud.get("vite", source).endsWith("404"), source);
        }
    }

    @Test
    @Tag("long")
    void theStarterOfNextAnswers() throws IOException {
        cloud.cloneAndDeploy("next", "", "Create Next App");
        cloud.changeAndDeploy("next", "app/layout.tsx", "Create Next App");
    }

    @Test
    @Tag("long")
    void springBootAnswers() throws IOException {
        cloud.cloneAndDeploy("spring", "", "Spring Boot");
        cloud.changeAndDeploy("spring", "src/main/java/shop/Shop.java", "Spring Boot");
    }

    @Test
    @Tag("long")
    @Needs(Prerequisite.DOTNET)
    void aspNetCoreListensWhereItIsTold() throws IOException {
        cloud.cloneAndDeploy("aspnet", "", "Welcome");
        cloud.changeAndDeploy("aspnet", "Pages/Index.cshtml", "Welcome");

        assertTrue(cloud.get("aspnet", "css/site.css").endsWith("200"));
    }

    @Test
    @Tag("long")
    @Needs({Prerequisite.DJANGO, Prerequisite.POSTGRESQL})
    void djangoMigratesItsDatabaseAndSeedsOnlyWhenAsked() throws IOException {
        cloud.cloneAndDeploy("django", " --build --key databases=django --create-databases", "0 users in postgresql");
        machine.lazuli("run django/seed");
        cloud.changeAndDeploy("django", "shop/urls.py", "users in");

        assertEquals("1 changed postgresql 200", cloud.get("django", ""));
        assertTrue(cloud.get("django", "static/admin/css/base.css").endsWith("200"));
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

        cloud.cloneAndDeploy("dockerfile", "", "made-in-a-stage");
        cloud.changeAndDeploy("dockerfile", "page", "made");

        Files.writeString(machine.home().resolve("dockerfile/Procfile"), """
                web: echo $DYNO > /www/index.html; httpd -f -p $HOST:$PORT -h /www
                release: echo migrated by $DYNO
                seed: echo seeded by $DYNO
                """);
        cloud.deploy("dockerfile", "", "web.1", "third");
        assertTrue(machine.lazuli("jobs logs dockerfile/release").contains("migrated by release.1"));
        assertTrue(machine.lazuli("run dockerfile/seed").startsWith("seeded by run."));
        assertTrue(machine.lazuli("exec dockerfile/web/0 -- env").contains("DYNO=web.1"));
    }
}
