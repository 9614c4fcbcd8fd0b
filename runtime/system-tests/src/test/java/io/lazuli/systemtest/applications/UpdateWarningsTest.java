package io.lazuli.systemtest.applications;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.api.fabric.Deployment;
import io.lazuli.api.fabric.DeploymentApi;
import io.lazuli.api.fabric.OfDeployment;
import io.lazuli.systemtest.entities.LedgerRole;
import io.lazuli.systemtest.support.TestPackage;
import io.lazuli.testing.Output;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an update says of the roles that it removes, of stored events, and of settings that have no effect. */
@Tag(Area.COMMANDS)
@Needs(Prerequisite.PYTHON)
class UpdateWarningsTest {

    private static final String WEB = "web: python3 -m http.server --bind $HOST $PORT\n";
    private static final String JOB = "roles.nightly { kind = job, command = [echo, done], schedule = \"0 3 * * *\" }\n";
    private static final String AT_ONCE = "--min-ready=0";
    private static final TestPackage LEDGER = TestPackage.of(
            "roles.ledger { kind = entity, class = \"" + LedgerRole.class.getName() + "\", instances = 0 }", LedgerRole.class);

    private static TestCloud cloud;

    @TempDir
    Path app;

    @BeforeAll
    static void start() {
        cloud = TestCloud.start(1, "lazuli.store.max-groups = 1");
    }

    @AfterAll
    static void stop() {
        cloud.close();
    }

    @Test
    void aServiceConfWithOnlyAJobIsRefusedAndBothRemediesWork() throws IOException {
        Files.writeString(app.resolve("Procfile"), WEB);
        deploy("kept", "--heroku");
        deploy("gone");
        Files.writeString(app.resolve("service.conf"), JOB);

        Output refused = cloud.run("deploy", app.toString(), "--name=kept");
        assertEquals(1, refused.status());
        assertHas("the new service.conf replaces the Procfile", refused.error());
        assertEquals(List.of("web"), roles("kept"));

        assertHas("'lazuli scale gone web=0'", cloud.run("deploy", app.toString(), "--name=gone").error());
        cloud.command("scale", "gone", "web=0");
        assertHas("this update removes the role 'web'\n", deploy("gone").error());
        assertEquals(List.of("nightly"), roles("gone"));

        Files.writeString(app.resolve("service.conf"),
                JOB + refused.error().lines().filter(line -> line.startsWith("  ")).collect(Collectors.joining("\n")));
        assertFalse(deploy("kept").error().contains("removes"));
        assertEquals(List.of("nightly", "web"), roles("kept"));
    }

    @Test
    void theCommandOfARemovedRoleSetsItsValuesAgainThroughAShell() throws IOException, InterruptedException {
        Files.writeString(app.resolve("Procfile"), "idle: sleep 3600\n");
        deploy("shop");
        cloud.command("secret", "set", "db", "--file=" + Files.writeString(app.resolve(".env"), "swordfish"));
        Files.writeString(app.resolve("Procfile"), "idle: sleep 3600\n" + WEB);
        deploy("shop", "--count=web=2", "--memory=web=200M", "--route=shop.example.org", "--route=/api", "--health=/?a=1&b=2",
                "--key=response-headers.X-Note=a; \"b\"", "--set=web.TEXT=it's $HOME `id` \\ ! *\n  two", "--set=web.EMPTY=",
                "--set=web.memory=plenty", "--set=web.scale.max=many", "--secret=web.DB=db");
        List<JsonNode> given = valuesSetByHand("shop");

        Output back = cloud.command("rollback", "shop", "--to=1", "--json", AT_ONCE);
        String warning = back.json().path("warnings").path(0).asText();
        assertHas("lazuli: warning: " + warning, back.error());
        assertHas("this update removes the role 'web'", warning);
        deploy("shop");
        cloud.command(Stream.concat(wordsOf(warning.split("\n", 2)[1]).stream(), Stream.of(AT_ONCE)).toArray(String[]::new));
        assertEquals(given, valuesSetByHand("shop"));

        cloud.command("set", "shop", "web.PASSWORD=hunter2", AT_ONCE);
        Files.writeString(app.resolve("Procfile"), "idle: sleep 3600\n");
        String error = deploy("shop").error();
        assertHas("left out: web.PASSWORD.", error);
        assertHas("\n  lazuli set shop web.instances=2 ", error);
        assertFalse(error.contains("hunter2") || error.contains("swordfish"), error);
    }

    @Test
    void aSwapNamesTheRolesAndFilesThatGo() throws IOException {
        String web = WEB.replace("web: ", "web: echo a > web.db; ");
        Files.writeString(app.resolve("Procfile"), web + "mail: sleep 3600\n");
        deploy("two", "--set=mail.FROM=me");
        Files.writeString(app.resolve("Procfile"), web);
        assertFalse(deploy("two", "--staged", "--fail-on-loss").error().contains("removes"));
        assertHas("web: web.db", cloud.run("swap", "two", "--discard", "--fail-on-loss").error());
        // The web instances of both versions go on.
        assertHas("\n  lazuli set two mail.FROM=me\n", cloud.command("swap", "two", "--fail-on-loss", AT_ONCE).error());
    }

    @Test
    void aFolderThatTheCloudBuildsIsToldOfSettingsWithoutEffectAndKeepsItsSite() throws IOException, InterruptedException {
        Files.writeString(app.resolve("package.json"),
                "{\"name\": \"built\", \"scripts\": {\"start\": \"cat made; python3 -m http.server --bind $HOST $PORT\"}}");
        String first = deploy("built", "--build-command=echo made $API > made", "--set=API=one", "--build-set=API",
                "--set=PORT=80").error();
        assertHas("the setting PORT has no effect on the web role 'web'", first);

        String set = cloud.command("set", "built", "API=two", "HOST=example.org", "web.log.level=debug", AT_ONCE).error();
        assertHas("the setting HOST has no effect", set);
        assertHas("builds get API too", set);
        assertFalse((first + set).contains("declare"), first + set);
        String command = set.lines().filter(line -> line.startsWith("  lazuli ")).findFirst().orElseThrow();
        cloud.command(Stream.concat(wordsOf(command).stream().map(word -> word.equals(".") ? app.toString() : word),
                Stream.of(AT_ONCE)).toArray(String[]::new));
        assertHas("made two", cloud.command("logs", "built/web/0").text());

        Files.writeString(app.resolve("service.conf"), JOB);
        Output refused = cloud.run("deploy", app.toString(), "--name=built");
        assertEquals(1, refused.status());
        assertHas("the new service.conf replaces the package.json", refused.error());
    }

    @Test
    void aNewValueOfASecretThatBuildsGetAsksForABuild(@TempDir Path values) throws IOException {
        Files.writeString(app.resolve("Procfile"), "idle: sleep 3600\n");
        String file = "--file=" + Files.writeString(values.resolve("value"), "one");
        List<String> secrets = List.of("of-both", "of-builds", "of-roles");
        secrets.forEach(name -> cloud.command("secret", "set", name, file));
        deploy("baked", "--build-command=true", "--secret=A=of-both", "--build-set=A", "--build-secret=B=of-builds",
                "--secret=C=of-roles");

        Files.writeString(values.resolve("value"), "two");
        assertEquals(List.of("of-both", "of-builds"), secrets.stream().filter(name -> cloud
                .command("secret", "set", name, file, "--no-wait").error().contains("\n  lazuli deploy . --name baked\n"))
                .toList());
    }

    @Test
    void diffDeployAndRollbackNameAnEventThatTheirPackageLacks() throws IOException {
        String with = LEDGER.write(app.resolve("with.jar"));
        String without = LEDGER.without(LedgerRole.Novelty.class).write(app.resolve("without.jar"));
        String warning = "role 'ledger': stored events or states may be of the class " + LedgerRole.Novelty.class.getName();
        cloud.command("deploy", with, "--name=books", AT_ONCE);

        assertHas("lazuli: warning: " + warning, cloud.command("diff", "books", without).error());
        assertHas(warning, cloud.command("diff", "books", without, "--json").json().at("/warnings/0").asText());
        assertHas(warning,
                cloud.command("deploy", without, "--name=books", AT_ONCE, "--json").json().at("/warnings/0").asText());
        assertFalse(cloud.command("diff", "books", with, "--json").json().has("warnings"));
        assertFalse(cloud.command("deploy", with, "--name=books", AT_ONCE).error().contains("stored events"));
        assertHas(warning, cloud.command("rollback", "books", AT_ONCE).error());
    }

    @Test
    void aDeployNamesTheSettingsThatNoActorSystemGetsUntilTheRoleHasItsOwn() throws IOException {
        String jar = LEDGER.write(app.resolve("tuned.jar"));
        try (FileSystem zip = FileSystems.newFileSystem(Path.of(jar))) {
            Files.writeString(zip.getPath("application.conf"), "pekko.actor.default-dispatcher.throughput = 77");
        }
        assertHas("settings in application.conf", cloud.command("deploy", jar, "--name=tuned", AT_ONCE).error());
        assertHas("settings in application.conf", cloud.command("deploy", jar, "--name=tuned", AT_ONCE).error());
        assertFalse(cloud.command("deploy", jar, "--name=tuned", AT_ONCE, "--key=ledger.actor-system=own").error()
                .contains("application.conf"));
    }

    private Output deploy(String name, String... options) {
        return cloud.command(Stream.concat(Stream.of("deploy", app.toString(), "--name=" + name, AT_ONCE), Stream.of(options))
                .toArray(String[]::new));
    }

    private static List<String> roles(String name) {
        return cloud.admin().call(DeploymentApi.SHOW, new OfDeployment(name)).roles().stream()
                .map(Deployment.Role::name).toList();
    }

    /** The folder is the one that runs, so nothing else differs. */
    private List<JsonNode> valuesSetByHand(String name) {
        return List.of(cloud.command("diff", name, app.toString(), "--reveal", "--json").json(),
                cloud.command("config", name, "--json").json().path("keys"));
    }

    /** The arguments that a shell gives to {@code lazuli}. */
    private static List<String> wordsOf(String command) throws IOException, InterruptedException {
        Process shell = new ProcessBuilder("sh", "-c", "lazuli() { printf '%s\\0' \"$@\"; }\n" + command).start();
        String words = new String(shell.getInputStream().readAllBytes(), UTF_8);
        assertEquals(0, shell.waitFor(), command);
        return Pattern.compile("\0").splitAsStream(words).toList();
    }

    private static void assertHas(String part, String text) {
        assertTrue(text.contains(part), text);
    }
}
