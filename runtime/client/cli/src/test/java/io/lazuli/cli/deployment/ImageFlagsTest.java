package io.lazuli.cli.deployment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import io.lazuli.cli.StubAdmin;
import io.lazuli.cli.Terminal;
import io.lazuli.testsupport.TestTar;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImageFlagsTest {

    @TempDir
    Path folder;

    private Terminal.Output deploy(String line) {
        return new Terminal(Map.of("LAZULI_DATA", folder.toString(), "HOME", folder.toString(), "WORD", "hunter2"))
                .run("deploy " + line);
    }

    private void assertRefused(String line, String cause) {
        Terminal.Output output = deploy(line);
        assertTrue(output.status() != 0 && output.err().contains(cause), output::toString);
    }

    @Test
    void aDryRunNeedsNoCloudAndShowsNoPassword() throws IOException {
        Path file = Files.writeString(folder.resolve("compose.yml"), "services: {db: {image: redis, environment: [A=$WORD]}}");
        Terminal.Output output = deploy(file + " --dry-run --web db:80");
        assertEquals(80, ConfigFactory.parseString(output.out()).getInt("roles.db.port"));
        assertFalse(output.toString().contains("hunter2"));
        assertRefused(file + " --web app:80", "SERVICE is one of db");
        assertRefused(file + " --web db:80 --web none", "cannot stand beside");
        assertRefused(file + " --web db:80/api --web db:81/api", "would both take /api");
        assertRefused(file + " --port 80", "--web SERVICE:PORT");
        assertRefused(folder.toString(), "compose.yml, deploy that file");
    }

    @Test
    void theWordsAfterTwoDashesAreTheCommand() {
        assertTrue(deploy("--dry-run --image x --kind job -- echo --name $(date)").out()
                .contains("job.command=[\"echo\", \"--name\", \"$$(date)\"]"));
        assertRefused("--image x echo", "[-- COMMAND]");
        assertRefused("--image x --port 8080:80", "listens inside");
        assertRefused("one two", "unknown command or argument 'two'");
        assertRefused("--name x", "Missing required parameter");
    }

    @Test
    void anIgnoredServiceConfIsNotRead() throws IOException {
        Files.writeString(folder.resolve("service.conf"), "[image] of another tool");
        Files.writeString(folder.resolve(".lazuliignore"), "service.conf");
        Files.writeString(folder.resolve("Procfile"), "web: ./serve");
        Terminal.Output output = deploy(folder + " --dry-run");
        assertTrue(output.out().contains("./serve"), output::toString);
    }

    @Test
    void eachImageOfAnArchiveCanBeChosenByItsName() throws IOException {
        String line = Files.write(folder.resolve("all.tar"), new TestTar().file("manifest.json", """
                [{"Config":"a","Layers":[],"RepoTags":["old:1","shop:1"]},
                 {"Config":"b","Layers":[],"RepoTags":["team/shop:1","team/wiki:latest"]}]""").bytes()) + " --dry-run --port 80";
        assertRefused(line, "has 2 images");
        assertRefused(line + " --image none", "one of old:1, shop:1, team/shop:1");
        Map.of("shop:1", "shop:1", "wiki", "team/wiki:latest").forEach((given, meant) -> assertEquals(meant,
                ConfigFactory.parseString(deploy(line + " --image " + given).out()).getString("roles.web.image")));
    }

    @Test
    void aLoginIsNotSentAsTheNameOfASecret() {
        assertRefused("--image x --port 80 --dry-run --registry-secret me:hunter2", "takes a name");
    }

    @Test
    void aCloudWithoutImagesIsToBeUpgraded() {
        try (StubAdmin admin = new StubAdmin()) {
            assertRefused("--image x --port 80 --endpoint " + admin.url(), "upgrade it first");
        }
    }
}
