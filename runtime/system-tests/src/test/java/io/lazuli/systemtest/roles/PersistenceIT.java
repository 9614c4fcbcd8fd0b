package io.lazuli.systemtest.roles;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.lazuli.systemtest.support.TestPackage;
import io.lazuli.testing.Await;
import io.lazuli.testing.process.LazuliCloud;
import io.lazuli.testsupport.Area;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Actor roles of both isolations, with and without a Jackson of their own. They choose the ids of the cloud's own actors. */
@Tag(Area.ROLES)
class PersistenceIT {

    private static final TestPackage PACKAGE = TestPackage.of("""
            roles.hosted { kind = actor, class = "%1$s", settings.id = "fabric|controller" }
            roles.trusted { kind = actor, class = "%1$s", settings.id = "deployment|one", isolation = node }
            """.formatted(CountingActor.class.getName()), CountingActor.class);

    private LazuliCloud cloud;
    private int round;

    @Test
    void stateBelongsToItsDeploymentAndOutlivesItOnRequest(@TempDir Path files) throws IOException {
        String plain = PACKAGE.write(files.resolve("plain.jar"));
        String jackson =
                PACKAGE.withLibraries(JsonCreator.class, JsonParser.class, ObjectMapper.class).write(files.resolve("own.jar"));
        Path temporary = Files.createDirectory(files.resolve("temporary"));
        try (LazuliCloud started = LazuliCloud.start(1, "-Djava.io.tmpdir=" + temporary)) {
            cloud = started;
            cloud.keepLogs();
            deploy(plain, "one", 1);
            cloud.kill("node-1");
            assertEquals(List.of(), List.of(temporary.toFile().list()), "what a killed node leaves in the temporary directory");
            cloud.up();
            awaitStarts("one", 2);
            assertTrue(cloud.command("rm", "one", "--keep-state").text().contains("is kept"));
            deploy(plain, "two", 1);
            deploy(jackson, "one", 3);
            assertTrue(cloud.command("rm", "one").text().contains("is deleted"));
            deploy(plain, "one", 1);
            cloud.deleteLogs();
        }
    }

    private void deploy(String jar, String name, int starts) {
        round++;
        cloud.command("deploy", jar, "--name", name, "--set", "hosted.round=" + round, "--set", "trusted.round=" + round);
        awaitStarts(name, starts);
        Supplier<List<String>> errors = () -> cloud.command("ps", name, "--json").json().findValuesAsText("lastError");
        String warning = "warning: " + CountingActor.Started.class.getName() + " changes in a recovery: Started.tags holds";
        Await.until(() -> "both instances warn: " + errors.get(), Await.PATIENCE,
                () -> errors.get().stream().filter(error -> error.startsWith(warning)).count() == 2);
    }

    private void awaitStarts(String name, int starts) {
        for (String role : List.of("hosted", "trusted")) {
            Supplier<String> log = () -> cloud.asked("/deployments/" + name + "/logs?instance=" + role + "/0")
                    .map(answer -> answer.path("text").asText()).orElse("");
            String line = round + ": events " + starts + ", state " + starts;
            Await.until(() -> "'" + line + "' is in " + log.get(), Await.PATIENCE, () -> log.get().contains(line));
        }
    }
}
