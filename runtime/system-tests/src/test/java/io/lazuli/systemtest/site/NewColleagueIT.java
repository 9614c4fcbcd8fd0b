package io.lazuli.systemtest.site;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static io.lazuli.systemtest.site.OfficeTests.button;
import static io.lazuli.systemtest.site.OfficeTests.link;
import static io.lazuli.systemtest.site.OfficeTests.look;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.FilePayload;
import com.microsoft.playwright.options.SelectOption;
import io.lazuli.systemtest.support.Chromium;
import io.lazuli.systemtest.support.VirtualAuthenticator;
import io.lazuli.testing.Await;
import io.lazuli.testing.Cloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.LongForm;
import io.lazuli.testsupport.MailServer;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An office takes in Carol. The deploy is its only command, and all else happens in browsers. */
@Tag(Area.ACCOUNTS)
@Needs({Prerequisite.BUBBLEWRAP, Prerequisite.CHROMIUM, Prerequisite.POSTGRESQL, Prerequisite.LANDLOCK, Prerequisite.LIBREOFFICE})
class NewColleagueIT {

    private static final String CAROL = "carol@example.org";
    private static final String NEW_PASSWORD = "seven lanterns in the fog";

    @AutoClose
    private final Chromium chromium = Chromium.launch();
    @AutoClose
    private MailServer mailServer;
    @AutoClose
    private Cloud cloud;
    private Office office;
    private Page adas;
    private Page carols;
    private String site;

    /** What a device is given. */
    private record Drive(String address, String user, String password) {

        HttpResponse<byte[]> read(String file) {
            try (HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
                String basic = Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8));
                return http.sendAsync(HttpRequest.newBuilder(URI.create(address + file)).header("Authorization", "Basic " + basic)
                        .build(), HttpResponse.BodyHandlers.ofByteArray()).join();
            }
        }
    }

    @Test
    void aColleagueIsInvitedConnectsADriveApprovesAContractAndResetsHerPassword(@TempDir Path certificates) throws IOException {
        mailServer = new MailServer();
        cloud = Office.startCloud(LongForm.choose(1, 3), certificates);
        String printed = cloud.command("deploy", "team-site", "--project", "office", "--create-databases", "--owner", "ada",
                "--set=web.JAVA_OPTS=-XX:TieredStopAtLevel=1").text().strip();
        office = new Office(cloud, chromium, "team-site", "office");
        office.accept(printed.substring(printed.lastIndexOf("http")));
        byte[] contract = PreviewTests.contract("500");

        theCloudsOwnerUsesTheConsole();
        adaInvitesCarol();
        carolJoinsWithAPasskey();
        adaAsksForApproval(contract);
        Drive drive = carolConnects("Carol’s Laptop");
        assertArrayEquals(contract, drive.read("Contract.docx").body());
        carolRevokes(carolConnects("Phone"));
        carolPreviewsAndApproves();
        carolResetsHerPassword();
        aGuestWhoOwnsTheSiteSeesNoDirectoryAndInvitesNobody();

        Await.until("the reset has ended the drive", () -> drive.read("Contract.docx").statusCode() == 401);
        assertEquals(List.of(), office.ada().faults());
    }

    private void theCloudsOwnerUsesTheConsole() {
        try (Page console = office.newBrowser().newPage()) {
            console.navigate(cloud.adminEndpoint("node-1") + "/#/identities/policy");
            press(console, "Change the policy");
            Stream.of("Passkeys", "Recovery codes", "Invitations into projects").forEach(one -> console.getByLabel(one).check());
            look(console, "policy-dialog");
            confirmDialog(console);
            assertThat(console.locator("main .badge")).hasText(new String[] {"On", "On", "Off", "On"});
            look(console, "policy");

            press(console, "Mail");
            press(console, "Set a mail server");
            console.fill("[name=host]", "127.0.0.1");
            console.selectOption("[name=security]", "none");
            console.fill("[name=port]", Integer.toString(mailServer.port()));
            console.fill("[name=from]", "office@example.org");
            console.check("[name=selfReset]");
            confirmDialog(console);

            press(console, "Users");
            press(console, "ada");
            press(console, "Grant a role");
            console.selectOption("[name=role]", "owner");
            console.selectOption("[name=scope]", "project/office");
            console.click("dialog [type=submit]");
            assertThat(console.locator("body")).containsText("user/ada is now owner");
        }
    }

    private void adaInvitesCarol() {
        adas = office.ada().open("/");
        fillInvitation("dora@example.org");
        press(adas, "Send invitation");
        press(adas, "Go back");
        mailServer.awaitMailTo("dora@example.org");
        shows(adas, "Your sites");
        press(adas, "New site");
        adas.keyboard().type("Legal\n");
        assertThat(adas.locator("h1")).containsText("Legal");
        site = adas.url();
        press(adas, "Members");
        fillInvitation("carl@example.org");
        press(adas, "Cancel");
        fillInvitation(CAROL);
        adas.goBack();
        adas.reload();
        assertThat(adas.locator("#invitations")).hasCount(0);
        fillInvitation("erik@example.org");
        press(adas, "Send invitation");
        shows(adas, "Invitation sent");
        adas.navigate(site + "/members");
        fillInvitation(CAROL);
        press(adas, "Send invitation");
        shows(adas, "Invitation sent");
        press(adas, "Go back");
        assertThat(adas.locator("#invitations b")).hasText(new String[] {CAROL, "erik@example.org"});
        shows(adas, "Members");
    }

    private void fillInvitation(String address) {
        press(adas, "Invite somebody");
        adas.getByLabel("Mail address").fill(address);
        adas.getByLabel("Full name").fill("Carol Öhler & Co");
        look(adas, "invite-dialog");
        press(adas, "Continue");
        shows(adas, "Invite somebody");
    }

    private void carolJoinsWithAPasskey() {
        carols = office.newBrowser().newPage();
        VirtualAuthenticator.addTo(carols);
        carols.navigate(MailServer.linkIn(mailServer.awaitMailTo(CAROL)));
        shows(carols, "You are invited");
        choosePassword(Office.PASSWORD, "Create account");
        press(carols, "Add a passkey");
        press(carols, "I have saved them");
        shows(carols, "Join Legal");
        press(carols, "Join");
        carols.waitForURL(site);
        adas.reload();
        assertThat(adas.locator("#members")).containsText("Carol Öhler & Co");
        assertThat(adas.locator("#library-rights")).containsText("Members have the same rights");
    }

    private void adaAsksForApproval(byte[] contract) {
        adas.navigate(site + "/rules/new?list=0");
        adas.fill("[name=name]", "Contracts");
        press(adas, "Ask for approval");
        adas.selectOption("[name=who]", new SelectOption().setLabel("Carol Öhler & Co (" + CAROL + ")"));
        press(adas, "Save the rule");
        assertThat(adas.locator("main")).containsText("Enabled");
        adas.navigate(site + "/documents");
        adas.setInputFiles("#files", new FilePayload("Contract.docx", "application/octet-stream", contract));
        assertThat(link(adas, "Contract.docx")).isVisible();
        shows(adas, "Documents");
    }

    private Drive carolConnects(String device) {
        carols.navigate(site + "/documents");
        try (Page page = carols.context().waitForPage(() -> press(carols, "Connect a computer"))) {
            shows(page, "Connect a computer");
            assertFalse(page.url().contains("team-site"), page.url());
            page.fill("#name", device);
            press(page, "Make a password");
            assertThat(page.locator("details[open] summary")).hasText("Linux");
            look(page, "device-password");
            return new Drive(page.textContent("#address"), page.textContent("#user"), page.textContent("#password"));
        }
    }

    private void carolRevokes(Drive phone) {
        assertEquals(200, phone.read("Contract.docx").statusCode());
        carols.navigate(office.url() + "/.auth/account");
        shows(carols, "You are signed in");
        press(carols, "Connect a computer");
        press(carols, "Revoke phone");
        assertThat(carols.locator(".line b")).hasText(new String[] {"carols-laptop"});
        Await.until("the phone is out", () -> phone.read("Contract.docx").statusCode() == 401);
    }

    private void carolPreviewsAndApproves() {
        carols.navigate(office.url() + "/");
        carols.locator("#waiting").getByText("Contract.docx").click();
        PreviewTests.awaitPreview(carols);
        shows(carols, "Contract.docx");
        press(carols, "Approve");
        assertThat(carols.locator("#approvals .tag")).hasText("Approved");
    }

    private void carolResetsHerPassword() {
        carols.context().clearCookies();
        carols.navigate(site);
        shows(carols, "Sign in");
        press(carols, "Forgot your password?");
        carols.fill("#who", "Carol@Example.org");
        press(carols, "Send link");
        carols.navigate(MailServer.linkIn(mailServer.awaitMailTo(CAROL)));
        press(carols, "Use your passkey");
        choosePassword(NEW_PASSWORD, "Set password");
        assertThat(carols.locator("#again")).hasCount(0);

        carols.context().clearCookies();
        carols.navigate(site);
        carols.fill("#username", CAROL);
        carols.fill("#password", NEW_PASSWORD);
        press(carols, "Sign in");
        press(carols, "Use your passkey");
        assertThat(carols.locator("h1")).containsText("Legal");
    }

    private void aGuestWhoOwnsTheSiteSeesNoDirectoryAndInvitesNobody() {
        String path = URI.create(site).getPath();
        office.ada().submit(path + "/members", "right", "OWN",
                "who", office.ada().get(path + "/directory?q=carol").all("(Guest: [^\"]*)").getFirst());
        Visitor carol = new Visitor(office.url(), CAROL, carols.context());

        assertEquals("[]", carol.read(path + "/directory"));
        assertEquals(403, carol.post(path + "/members", "who", "group/team-site-owners", "right", "READ").status());
        carols.navigate(office.url() + carol.submit(path + "/invitations", "mail", "dan@example.org", "right", "READ"));
        assertThat(carols.locator(".problem")).containsText("owner");
        look(carols, "invitation-refused");
    }

    private void choosePassword(String password, String button) {
        carols.fill("#password", password);
        carols.fill("#again", password);
        press(carols, button);
    }

    private static void confirmDialog(Page console) {
        console.click("dialog [type=submit]");
        assertThat(console.locator("dialog[open]")).hasCount(0);
    }

    /** Waits for the page that has this button or link, and for its scripts. */
    private static void press(Page page, String label) {
        Locator control = button(page, label).or(link(page, label)).first();
        control.waitFor();
        page.waitForLoadState();
        control.click();
    }

    private static void shows(Page page, String heading) {
        assertThat(page.locator("h1")).hasText(heading);
        look(page, heading.toLowerCase(Locale.ROOT).replace(' ', '-'));
    }
}
