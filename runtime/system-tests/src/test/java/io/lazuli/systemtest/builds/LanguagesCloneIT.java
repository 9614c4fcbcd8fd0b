package io.lazuli.systemtest.builds;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The recipes for Ruby, Go, Rust and Gradle build real applications in a {@link CloneCloud}. */
@Tag(Area.RECIPES)
@Needs({Prerequisite.NAMESPACES, Prerequisite.ROUTER, Prerequisite.BUBBLEWRAP, Prerequisite.CURL, Prerequisite.GIT,
        Prerequisite.NODE_JS, Prerequisite.PYTHON})
@Timeout(value = 20, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LanguagesCloneIT {

    @AutoClose
    private static CloneCloud cloud;

    @RegisterExtension
    final AfterEachCallback keepLogs = test -> test.getExecutionException().ifPresent(failure -> cloud.machine().noteFailure());

    @BeforeAll
    static void start() throws Exception {
        cloud = new CloneCloud("lazuli-languages", "gradle", List.of("npm", "maven", "gems", "cargo"));
        cloud.machine().lazuli("mirror set go http://127.0.0.1:4873/open/");
    }

    @Test
    @Needs({Prerequisite.RAILS, Prerequisite.POSTGRESQL})
    void railsGetsItsAssetsItsMigrationAndAKeyThatStays() throws IOException {
        cloud.cloneAndDeploy("rails", " --key databases=rails --create-databases", "visit 1 in PostgreSQL");
        String[] first = cloud.get("rails", "").split(" ", -1);

        assertTrue(first[4].matches("/assets/application-[0-9a-f]+\\.css"), first[4]);
        assertTrue(cloud.get("rails", first[4].substring(1)).endsWith("200"));
        assertEquals("1.2.3\n 200", cloud.get("rails", "built.txt"));
        assertTrue(cloud.machine().lazuli("secret show rails.recipe.SECRET_KEY_BASE").matches("[0-9a-f]{128}"));

        String log = cloud.changeAndDeploy("rails", "app/controllers/visits_controller.rb", "visit ");
        assertFalse(log.contains("Installing railties"), log);
        assertTrue(cloud.get("rails", "").contains(first[5]));

        cloud.machine().lazuli("rm rails --yes");
        cloud.deploy("rails", " --key databases=rails", first[5], "third");
        assertEquals("[5, 5]", cloud.machine().lazuli("run rails/web -- rails runner p([Visit.count,Entry.count])"));
    }

    @Test
    @Needs(Prerequisite.RAILS)
    void sinatraWithTheLockFileOfAMacGetsAServer() {
        String log = cloud.cloneAndDeploy("sinatra", "", "Sinatra in production");

        assertTrue(log.contains("Gemfile.lock was made for another platform"), log);
    }

    @Test
    @Needs(Prerequisite.GO)
    void ofTwoProgramsInGoTheServerStartsAndTheOtherCanBeRun() throws IOException {
        assertTrue(cloud.cloneAndDeploy("go", "", "Gorilla").contains("downloading"));
        String log = cloud.changeAndDeploy("go", "cmd/server/main.go", "Gorilla");

        assertFalse(log.contains("downloading"), log);
        assertTrue(cloud.machine().run("sh", "-c", "lazuli run go/web -- report 2>&1").contains("reported"));
    }

    @Test
    @Needs(Prerequisite.RUST)
    void rustCompilesOnlyWhatHasChanged() throws IOException {
        assertTrue(cloud.cloneAndDeploy("rust", "", "Ferris").contains("Compiling tiny_http"));

        assertFalse(cloud.changeAndDeploy("rust", "src/main.rs", "Ferris").contains("Compiling tiny_http"));
    }

    @Test
    @Tag("long")
    @Needs(Prerequisite.GRADLE)
    void springBootIsBuiltByGradlesWrapperWithALaterJdk() throws IOException {
        assertTrue(cloud.cloneAndDeploy("boot", "", "Spring Boot").contains("$ ./gradlew"));

        cloud.changeAndDeploy("boot", "src/main/java/shop/Shop.java", "Spring Boot");
    }

    @Test
    @Tag("long")
    @Needs(Prerequisite.GRADLE)
    void aWrapperWithoutItsDownloadWarnsAndAnApplicationStartsByItsScript() {
        String log = cloud.cloneAndDeploy("gradle", "", "Duke");

        assertTrue(log.contains("so the toolchain's Gradle builds"), log);
    }
}
