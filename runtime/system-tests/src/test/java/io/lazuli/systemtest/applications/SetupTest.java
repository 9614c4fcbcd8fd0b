package io.lazuli.systemtest.applications;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.testing.Await;
import io.lazuli.testing.Output;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** What {@code deploy} does for a package with a setup.conf. The class gives the command line samples of its own. */
@Isolated
@Tag(Area.ROLES)
class SetupTest {

    private static final String HOME_PROPERTY = "lazuli.home";
    private static final String SAMPLE = "desk";
    private static final String ROLES = """
            before-update = [migrate]
            roles.work { kind = worker, command = [sleep, "3600"], instances = 0 }
            roles.migrate { kind = job, command = [sh, -c, "exit $STATUS"], retries = 0, settings.STATUS = 0 }
            """;

    @AutoClose
    private static TestCloud cloud;
    @TempDir
    private static Path home;
    private static String formerHome;
    private static String stranger;

    @BeforeAll
    static void start() throws IOException {
        cloud = TestCloud.start(1, "lazuli.store.max-groups = 1");
        cloud.command("project", "create", "team", "--no-sandbox");
        write(Files.createDirectory(home.resolve("samples")).resolve(SAMPLE + ".jar"), ROLES);
        stranger = write(home.resolve("stranger.jar"),
                "roles.work { kind = worker, command = [sleep, \"3600\"], instances = 0 }");
        formerHome = System.setProperty(HOME_PROPERTY, home.toString());
    }

    @AfterAll
    static void restoreHome() {
        System.getProperties().compute(HOME_PROPERTY, (key, value) -> formerHome);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    @Needs(Prerequisite.BUBBLEWRAP)
    void oneCommandGivesASampleItsProjectItsRightsAndAnInvitedOwner() {
        Output first = cloud.command("deploy", SAMPLE, "--project", "office");

        assertTrue(first.error().contains("Created the project office, with the account office and a sandbox."), first.error());
        assertEquals(!first.error().contains("shares the network"), first.error().contains("lazuli network open office"));
        assertTrue(first.text().matches("(?s).*password of office-owner.*\nhttps?://\\S+\n"), first.text());
        assertEquals(List.of("data-granter project/office", "directory-reader cloud"), grants("desk"));
        assertEquals(List.of("user/office-owner"), owners("desk"));
        assertFalse(groups().contains("desk.setup"));

        refused("belongs to project 'office'", "deploy", SAMPLE, "--project", "elsewhere");
        refused("there is a user office-owner already", "deploy", SAMPLE, "--name", "second", "--project", "office");
        assertFalse(cloud.command("project", "list").text().contains("elsewhere"));
        assertFalse(groups().contains("second"));
    }

    @Test
    void anUpdateInvitesNobodyAndGivesNothingBackUnlessItIsToldTo() {
        String[] deploy = {"deploy", SAMPLE, "--name", "kept", "--project", "team", "--owner", "Kim", "--json"};
        Output first = cloud.command(deploy);
        JsonNode setup = first.json().path("setup");
        assertEquals("kim", setup.path("owner").asText());
        assertTrue(setup.path("invitation").asText().startsWith("http"), setup.toString());
        assertFalse(first.error().contains(setup.path("invitation").asText()));

        Output again = cloud.command(deploy);
        assertFalse(again.json().path("setup").has("invitation"));
        assertTrue(again.error().contains("'lazuli user reset kim' prints a new link"), again.error());

        cloud.command("grant", "rm", "deployment/kept", "directory-reader");
        cloud.command("group", "remove", "kept-owners", "kim");
        Output update = cloud.command(deploy);
        assertTrue(update.error().matches("(?s).*does not get it now.*directory-reader.*namely kim.*--setup.*"), update.error());
        assertEquals(List.of("data-granter project/team"), grants("kept"));
        assertEquals(List.of(), owners("kept"));

        Output told = cloud.command("deploy", SAMPLE, "--name", "kept", "--owner", "kim", "--setup", "--json");
        assertFalse(told.json().path("setup").has("invitation"));
        assertEquals(List.of("data-granter project/team", "directory-reader cloud"), grants("kept"));
        assertEquals(List.of("user/kim"), owners("kept"));
    }

    @Test
    void aSetupThatAFailedStartHasInterruptedIsFinishedByTheNextDeploy() {
        refused("is not finished", "deploy", SAMPLE, "--name", "late", "--project", "team", "--owner", "lee", "--set",
                "STATUS=1");
        assertEquals(List.of(), owners("late"));
        // So it would be if the command had been killed before its grants.
        cloud.command("grant", "rm", "deployment/late", "directory-reader");

        Output second = cloud.command("deploy", SAMPLE, "--name", "late", "--owner", "lee", "--set", "STATUS=0", "--json");

        assertTrue(second.json().path("setup").has("invitation"), second.text());
        assertEquals(List.of("data-granter project/team", "directory-reader cloud"), grants("late"));
        assertFalse(groups().contains("late.setup"));
    }

    @Test
    void rightsWaitUntilThePackageRunsThatHasAskedForThem() {
        cloud.command("deploy", stranger, "--name", "turn", "--project", "team");

        refused("has failed", "deploy", SAMPLE, "--name", "turn", "--setup", "--owner", "tom", "--set", "STATUS=1");
        assertEquals(List.of(), grants("turn"));

        cloud.command("deploy", SAMPLE, "--name", "turn", "--setup", "--owner", "tom", "--set", "STATUS=0");
        assertEquals(List.of("data-granter project/team", "directory-reader cloud"), grants("turn"));
    }

    @Test
    void anUnfinishedSetupThatIsDeclinedStaysUndone() {
        refused("is not finished", "deploy", SAMPLE, "--name", "off", "--project", "team", "--owner", "oz", "--set", "STATUS=1");

        cloud.command("deploy", SAMPLE, "--name", "off", "--no-setup", "--set", "STATUS=0");
        cloud.command("deploy", SAMPLE, "--name", "off", "--owner", "oz");

        assertEquals(List.of(), owners("off"));
    }

    @Test
    void theOwnersOfARemovedProjectDoNotOwnWhatTakesItsName() {
        cloud.command("project", "create", "again", "--no-sandbox");
        cloud.command("deploy", stranger, "--name", "heir", "--project", "again", "--setup");
        cloud.command("rm", "heir", "--purge");
        cloud.command("project", "rm", "again");
        Await.until("the name is free", () -> cloud.run("project", "create", "again", "--no-sandbox").status() == 0);

        refused("was not made for this deployment", "deploy", stranger, "--name", "heir", "--project", "again", "--setup");
    }

    @Test
    void aFolderIsNotMistakenForASampleThatGetsRights() throws IOException {
        write(home.resolve("samples/src.jar"), ROLES);

        refused("both a folder and a sample", "deploy", "src");
    }

    @Test
    void aRefusedDeployLeavesNoGroups() {
        refused("nobody", "deploy", SAMPLE, "--name", "odd", "--project", "team", "--owner", "odd", "--count", "nobody=1");

        assertFalse(groups().contains("odd"));
    }

    @Test
    void anotherPackageGetsNothingWithoutConsent() {
        refused("no project named 'unasked'", "deploy", stranger, "--project", "unasked");
        Output first = cloud.command("deploy", stranger, "--project", "team");
        assertTrue(first.error().matches("(?s).*data-granter.*directory-reader.*stranger-owners.*--setup.*"), first.error());
        assertEquals(List.of(), grants("stranger"));
        assertFalse(groups().contains("stranger"));

        Output second = cloud.command("deploy", stranger, "--setup", "--owner", "sam");

        assertTrue(second.text().contains("password of sam"), second.text());
        assertEquals(List.of("data-granter project/team", "directory-reader cloud"), grants("stranger"));
    }

    @Test
    void aGroupOfSomebodyElseIsUsedOnlyIfOneOfItsMembersIsNamed() {
        cloud.command("group", "create", "boat-owners");
        cloud.command("user", "create", "skipper", "--group", "boat-owners");

        refused("was not made for this deployment", "deploy", SAMPLE, "--name", "boat", "--project", "harbour");
        refused("was not made for this deployment", "deploy", SAMPLE, "--name", "boat", "--project", "team", "--owner", "mate");
        assertFalse(cloud.command("project", "list").text().contains("harbour"));

        cloud.command("deploy", SAMPLE, "--name", "boat", "--project", "team", "--owner", "skipper");
        assertEquals(List.of("user/skipper"), owners("boat"));
    }

    @Test
    void whoLacksTheRightsGetsCommandsThatDoTheSame() {
        String token = cloud.command("token", "create", "ci", "--role", "operator", "--project", "team").text().strip();

        String refusal = refused("Nothing was changed", "deploy", SAMPLE, "--name", "asked", "--token", token);
        refused("no deployment", "history", "asked");
        cloud.command("deploy", SAMPLE, "--name", "asked", "--token", token, "--no-setup");
        refusal.lines().filter(line -> line.startsWith("  lazuli ")).forEach(line -> cloud.command(words(line)));

        assertEquals(List.of("data-granter project/team", "directory-reader cloud"), grants("asked"));
        assertEquals(List.of("user/team-owner"), owners("asked"));
        assertFalse(cloud.command("deploy", SAMPLE, "--name", "asked", "--token", token).error().contains("asks for"));
        assertTrue(cloud.command("deploy", SAMPLE, "--name", "asked", "--setup").text().contains("own it: user/team-owner."));
    }

    /** As a shell splits a line, without the program's name. */
    private static String[] words(String line) {
        return Stream.of(line.strip().split(" (?=[^']*('[^']*')?$)")).skip(1).map(word -> word.replace("'", ""))
                .toArray(String[]::new);
    }

    private static List<String> grants(String deployment) {
        return cloud.command("grant", "list", "deployment/" + deployment, "--json").json().path("grants").valueStream()
                .map(grant -> grant.path("role").asText() + " " + grant.path("scope").asText()).sorted().toList();
    }

    private static List<String> owners(String deployment) {
        return cloud.command("group", "show", deployment + "-owners", "--json").json().findValuesAsText("principal");
    }

    private static String groups() {
        return cloud.command("group", "list", "--json").json().findValuesAsText("name").toString();
    }

    private static String refused(String reason, String... command) {
        Output output = cloud.run(command);
        assertNotEquals(0, output.status(), output.text());
        assertTrue(output.error().contains(reason), output.error());
        return output.error();
    }

    private static String write(Path jar, String roles) throws IOException {
        String setup = "grants = [data-granter, directory-reader], owners-group = on";
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
            for (Map.Entry<String, String> file : Map.of("service.conf", roles, "setup.conf", setup).entrySet()) {
                out.putNextEntry(new ZipEntry("META-INF/lazuli/" + file.getKey()));
                out.write(file.getValue().getBytes(UTF_8));
            }
        }
        return jar.toString();
    }
}
