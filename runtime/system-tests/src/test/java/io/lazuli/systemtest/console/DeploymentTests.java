package io.lazuli.systemtest.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.FilePayload;
import io.lazuli.testing.Await;
import io.lazuli.testsupport.TestSeed;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The views of deployments. The one deployment runs shell commands, which start at once. */
abstract class DeploymentTests extends ConsoleTests {

    private static final String NAME = "greeter";
    private static final String ODD = "<b>a+b</b> & #?% שלום 🎉";
    private static final String GREET = "sh, -c, \"echo says $GREETING; echo and waits; exec sleep 3600\"";
    private static final String SERVICE = """
            roles.voice { kind = worker, command = [%s], settings.GREETING = Hello }
            roles.report { kind = job, command = [sh, -c, "echo report of $1; [ $1 = ever ] && exec sleep 3600; exit 3", sh] }
            """;

    @Test
    void aDeploymentIsRunFromItsFileToItsRemoval() throws IOException {
        deployAndReadTheLog();
        runAndStopAJob();
        scaleAndChangeASettingWithAPause();
        seeTheDiffOfABadUpdateAndItsFailure();
        seeTheFailureInTheOverviewUntilAKeyIsSet();
        setPauseAndResumeARule();
        remove();
    }

    private void deployAndReadTheLog() throws IOException {
        choose("Greeter-1.0.zip", zip(GREET));
        assertThat(dialog().getByLabel("Name")).hasValue(NAME);
        dialogButton("Deploy").click();
        assertThat(row("voice/0")).containsText("Ready");
        assertThat(page.getByLabel("Ready instances of role voice.")).isVisible();
        assertThat(page.getByLabel("CPU of role voice, in cores.")).isVisible();
        link("Logs of voice/0").click();
        assertThat(log()).containsText("says Hello");
        page.getByLabel("Filter lines").fill("WAITS");
        assertThat(log().getByText("says Hello")).isHidden();
        assertThat(log().getByText("and waits")).isVisible();
    }

    private void runAndStopAJob() {
        link("Jobs").click();
        button("Run report").click();
        dialog().getByLabel("Arguments").fill("May");
        dialogButton("Run").click();
        assertThat(log()).containsText("report of May");
        assertThat(page.getByText("with exit code 3")).isVisible();
        button("Run again").click();
        dialog().getByLabel("Arguments").fill("ever");
        dialogButton("Run").click();
        assertThat(log()).containsText("report of ever");
        button("Stop report/2").click();
        dialogButton("Stop run").click();
        assertThat(page.locator(".facts")).containsText("Stopped");
    }

    @Test
    void aJobIsAddedRunAndRemoved(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("Procfile"), "clock: exec sleep 3600\n");
        Map<String, String> token = Map.of("LAZULI_ADMIN_TOKEN", TOKEN);
        cloud.command(token, "deploy", folder.toString(), "--name", "tidy", "--set", "WHAT=carts", "--min-ready=0");
        open("/deployments/tidy");
        link("Jobs").click();
        button("Add job").click();
        dialog().getByLabel("Name").fill("nightly");
        dialog().getByLabel("Command").fill("echo $WHAT");
        dialog().getByLabel("Schedule").fill("0 25 * * *");
        dialogButton("Add").click();
        assertThat(dialog().getByRole(AriaRole.ALERT)).containsText("No shell reads the command");
        dialog().getByLabel("Command").fill("sh -c 'echo \"$0 $WHAT\"' \"" + ODD + "\"");
        dialogButton("Add").click();
        assertThat(dialog().getByRole(AriaRole.ALERT)).containsText("as its hour");
        dialog().getByLabel("Schedule").fill("0 3 29 2 *");
        dialog().getByText("More options").click();
        dialog().getByLabel("Timeout").fill("2");
        dialogButton("Add").click();
        assertThat(row("0 3 29 2 *")).containsText("sh -c 'echo \"$0 $WHAT\"' '" + ODD + "'");
        assertEquals(120_000, api("GET", "/deployments/tidy/jobs", null).at("/jobs/0/timeoutMillis").asInt());

        button("Run nightly").click();
        dialogButton("Run").click();
        assertThat(log()).containsText(ODD + " carts");
        link("All runs").click();
        button("Remove nightly").click();
        dialogButton("Remove job").click();
        assertThat(page.getByText("No jobs")).isVisible();
        cloud.command(token, "rm", "tidy", "--purge");
    }

    private void scaleAndChangeASettingWithAPause() {
        link("Instances").click();
        button("Scale voice").click();
        dialog().getByLabel("Instances").fill("2");
        dialogButton("Scale").click();
        assertThat(row("voice/1")).containsText("Ready");
        link("Settings").click();
        button("Change voice.settings.GREETING").click();
        dialog().getByLabel("Value").fill(ODD);
        dialog().getByText("Pace of the update").click();
        dialog().getByLabel("Pause").selectOption("1");
        dialog().getByLabel("must stay ready").fill("0");
        dialogButton("Apply").click();
        assertThat(page.getByText("The update to version 2 is paused")).isVisible();
        link("Logs").click();
        assertThat(log().getByText("says " + ODD)).hasCount(1);
        button("Resume").click();
        assertThat(log().getByText("says " + ODD)).hasCount(2);
        assertThat(page.locator(".page-header")).containsText("Version 2");
        assertThat(button("Undo update")).isHidden();
    }

    private void seeTheDiffOfABadUpdateAndItsFailure() throws IOException {
        choose("greeter.zip", zip("false"));
        dialogButton("Deploy").click();
        assertThat(row("voice.command")).containsText("false");
        assertThat(dialog()).containsText("Set by hand, and kept: voice.instances, voice.settings.GREETING");
        assertEquals(2, api("GET", "/deployments/" + NAME + "/history", null).path("versions").size());
        dialog().getByText("Pace of the update").click();
        dialog().getByLabel("may take to become ready").fill("1");
        dialogButton("Update").click();
        assertThat(page.getByText("Version 3 has failed, and version 2 runs")).isVisible();
        link("History").click();
        assertThat(row("Version 2")).containsText("Live");
        assertThat(button("Roll back to version 1")).isVisible();
    }

    private void seeTheFailureInTheOverviewUntilAKeyIsSet() {
        open("/");
        assertThat(page.locator(".health")).containsText("The update to version 3 of " + NAME + " has failed");
        open("/deployments/" + NAME + "?tab=settings");
        assertThat(page.locator(".page-header")).containsText("Needs attention");
        button("Set a key").click();
        dialog().getByLabel("Role").selectOption("report");
        dialog().getByLabel("Key").selectOption("retries");
        dialog().getByLabel("Value").fill("2");
        dialogButton("Apply").click();
        assertThat(row("report.retries")).containsText("2");
        assertThat(page.locator(".page-header")).containsText("Running");
    }

    /** The queue is empty, so the rule takes the role to zero. */
    private void setPauseAndResumeARule() {
        api("PUT", "/queues/greetings", null);
        link("Instances").click();
        button("Set a rule for voice").click();
        dialog().getByLabel("Fewest instances").fill("0");
        dialog().getByText("Queue, timetable and shrinking").click();
        dialog().getByLabel("Queue").fill("greetings");
        dialog().getByLabel("Shrink after").fill("<b>soon</b>");
        dialogButton("Apply").click();
        assertThat(dialog().getByRole(AriaRole.ALERT)).containsText("<b>soon</b>");
        dialog().getByLabel("Shrink after").fill("1s");
        dialogButton("Apply").click();
        assertThat(row("100 messages of greetings")).containsText("Following");
        assertThat(row("2 → 0")).containsText("0 messages in the queue greetings");
        assertThat(row("Asleep")).containsText("voice");
        assertThat(page.locator(".page-header")).containsText("Idle");

        button("Scale voice").click();
        assertThat(dialog()).containsText("pauses the scale rule");
        dialog().getByLabel("Instances").fill("1");
        dialogButton("Scale").click();
        assertThat(row("100 messages of greetings")).containsText("Paused");
        button("Resume the rule of voice").click();
        assertThat(row("1 → 0")).isVisible();
        link("All events").click();
        assertThat(row("greeter/voice shrank from 2 to 0")).containsText("0 messages in the queue greetings");
        page.goBack();
    }

    private void remove() {
        button("Remove").click();
        assertThat(dialog()).containsText("Queues, tables and blobs are kept");
        dialog().getByLabel("to confirm").fill("another");
        dialogButton("Remove").click();
        assertThat(dialog().getByRole(AriaRole.ALERT)).containsText("does not match");
        dialog().getByLabel("to confirm").fill(NAME);
        dialogButton("Remove").click();
        assertThat(heading()).hasText("Deployments");
        assertEquals(List.of(), api("GET", "/deployments", null).findValuesAsText("name").stream().filter(NAME::equals).toList());
    }

    @Test
    void dialogsNameTheFilesAndRolesThatGo(@TempDir Path folder) throws IOException {
        Map<String, String> token = Map.of("LAZULI_ADMIN_TOKEN", TOKEN);
        Path procfile = Files.writeString(folder.resolve("Procfile"), "idle: sleep 3600\n");
        cloud.command(token, "deploy", folder.toString(), "--name=notes", "--min-ready=0");
        Files.writeString(procfile, "idle: sleep 3600\npages: echo a > notes.db; echo written; exec sleep 3600\n");
        cloud.command(token, "deploy", folder.toString(), "--name=notes", "--min-ready=0", "--set=pages.TITLE=my notes");
        Await.until("it has written", () -> cloud.command(token, "logs", "notes/pages/0").text().contains("written"));
        open("/deployments/notes");
        for (String action : List.of("Restart notes", "Restart pages/0", "Stop")) {
            button(action).click();
            assertThat(dialog()).containsText("pages: notes.db");
            dialogButton("Cancel").click();
        }
        button("Scale pages").click();
        dialog().getByLabel("Instances").fill("0");
        assertThat(dialog()).containsText("pages: notes.db");
        dialogButton("Cancel").click();
        link("History").click();
        button("Roll back to version 1").click();
        assertThat(dialog()).containsText("pages: notes.db");
        dialogButton("Roll back").click();
        assertThat(page.locator("dialog pre")).hasText("lazuli set notes 'pages.TITLE=my notes'");
        cloud.command(token, "rm", "notes");
    }

    @Test
    void aFailedUpdateSaysWhetherItsSettingsStay(@TempDir Path folder) throws IOException {
        Map<String, String> token = Map.of("LAZULI_ADMIN_TOKEN", TOKEN);
        Files.writeString(folder.resolve("Procfile"), "release: test -n \"$FIRST\"\n"
                + "worker: test -n \"$SECOND\" && test -z \"$BREAK\" && exec sleep 3600\n");
        cloud.run(token, "deploy", folder.toString(), "--name=mailer");
        open("/deployments/mailer");
        assertThat(page.getByText("Version 1 has failed, and nothing runs")).isVisible();
        assertThat(page.getByText("No version has come up yet, so its settings stay.")).isVisible();

        cloud.run(token, "set", "mailer", "FIRST=1", "--health-timeout=1");
        assertThat(page.getByText("Version 2 has failed, and is kept")).isVisible();

        cloud.command(token, "set", "mailer", "SECOND=2", "--min-ready=0");
        cloud.run(token, "set", "mailer", "BREAK=1", "--health-timeout=1");
        assertThat(page.getByText("The changes of these settings are taken back: BREAK.")).isVisible();
        cloud.command(token, "rm", "mailer");
    }

    @Test
    void aFileThatIsNoPackageIsRefusedWithTheReason() {
        choose("notes.jar", "no zip".getBytes(UTF_8));
        assertThat(dialog().getByRole(AriaRole.ALERT)).containsText("The package was not stored");
        assertThat(dialog().getByRole(AriaRole.ALERT)).containsText("jar");
    }

    @Test
    void theRolesOfAChosenFolderAreFoundAndItsEnvFileStaysOut(@TempDir Path directory) throws IOException {
        Path folder = Files.createDirectory(directory.resolve("Shop-2"));
        Files.writeString(folder.resolve("Procfile"), "web: ./run");
        Files.writeString(folder.resolve(".env"), "A=1");
        open("/deployments");
        page.waitForFileChooser(() -> button("Choose a folder").click()).setFiles(folder);
        assertThat(dialog()).containsText("Found a Procfile: web (web role)");
        assertThat(dialog()).containsText("Left out: .git and .env files");
        assertThat(dialog().getByLabel("Name")).hasValue("shop-2");
    }

    @Test
    void theDigestOfAFileIsItsSha256() throws NoSuchAlgorithmException {
        long seed = TestSeed.get();
        Random random = new Random(seed);
        open("/deployments");
        for (int length : List.of(0, 55, 56, 63, 64, random.nextInt(1_000), (2 << 20) + random.nextInt(1_000))) {
            byte[] bytes = new byte[length];
            random.nextBytes(bytes);
            Object digest = page.evaluate("""
                    async text => (await import('/console/views/deployments/digest.js'))
                        .sha256(new Blob([Uint8Array.from(atob(text), character => character.charCodeAt(0))]))
                    """, Base64.getEncoder().encodeToString(bytes));
            assertEquals(HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes)), digest, "-Dseed=" + seed);
        }
    }

    @Test
    void aLogKeepsOnlyItsNewestLines() {
        open("/deployments");
        Object kept = page.evaluate("""
                async () => {
                  const pane = (await import('/console/views/deployments/log-pane.js')).logPane({ label: 'Log' });
                  const { parseRecords } = await import('/console/views/deployments/log-feed.js');
                  for (const first of [0, 1500]) {
                    pane.add(parseRecords(Array.from({ length: 1500 }, (_, i) => first + i).join('\\n')));
                  }
                  const lines = [...pane.querySelectorAll('.log-line')];
                  return `${lines.length}: ${lines[0].textContent} to ${lines.at(-1).textContent}`;
                }
                """);
        assertEquals("2000: 1000 to 2999", kept);
    }

    private void choose(String fileName, byte[] bytes) {
        open("/deployments");
        assertThat(heading()).hasText("Deployments");
        page.locator("input[type=file][accept]").setInputFiles(new FilePayload(fileName, "application/zip", bytes));
    }

    private Locator log() {
        return page.getByRole(AriaRole.LOG);
    }

    private static byte[] zip(String command) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            zip.putNextEntry(new ZipEntry("META-INF/lazuli/service.conf"));
            zip.write(SERVICE.formatted(command).getBytes(UTF_8));
        }
        return bytes.toByteArray();
    }
}
