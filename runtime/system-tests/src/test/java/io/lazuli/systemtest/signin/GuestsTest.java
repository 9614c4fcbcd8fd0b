package io.lazuli.systemtest.signin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.api.identity.InvitationApi;
import io.lazuli.api.identity.MailApi;
import io.lazuli.api.identity.UserApi;
import io.lazuli.api.project.ProjectApi;
import io.lazuli.security.identity.Audiences;
import io.lazuli.testing.Await;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.MailServer;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Invitations into the project {@code office}, which Olga owns. It has the application {@code wiki}, but not {@code shop}. */
@Tag(Area.ACCOUNTS)
class GuestsTest extends IssuerTests {

    private static final String ENDED = "was used or withdrawn";

    @TempDir
    private static Path files;
    @AutoClose
    private MailServer mails;
    private FormBrowser olga;

    @BeforeAll
    void start() throws IOException {
        mails = new MailServer();
        cloud.command("project", "create", "office", "--no-sandbox", "--no-network");
        Files.writeString(files.resolve("index.html"), "hello");
        deploy("wiki", "office");
        deploy("shop", "default");
        olga = owner("olga");
    }

    @BeforeEach
    void allowInvitationsByMail() {
        cloud.command("issuer", "policy", "--project-invitations");
        admin.call(MailApi.SET_MAIL_SERVER, new MailApi.SetMailServer(new MailApi.MailChange(
                "127.0.0.1", mails.port(), "none", null, null, "cloud@example.org", null, true)));
    }

    @Test
    void aColleagueWhoIsInvitedFromAnApplicationEndsThereAndPassesNoOtherProject() {
        GatewaySite wiki = site("wiki");
        String sent = propose(olga, "wiki", "ada%2Bx@example.org&name=Ada+%C3%84%3Cb%3E&landing=/join%3Fk%3Dproof7&back=/m%23top")
                .shows("Ada Ä&lt;b&gt;").submit().shows(wiki.origin() + "/m?invited=yes#top").text();
        assertFalse(sent.contains("token="), sent);
        String link = linkTo("ada+x@example.org");
        FormBrowser ada = new FormBrowser().open(link).shows("olga has invited you to " + wiki.origin().replace("http://", ""));
        FormBrowser secondTab = ada.copy();
        join(ada.submit("password", "short", "again", "short").shows("10 to 256"));
        assertEquals(wiki.origin() + "/join?k=proof7", wiki.signIn(ada, ada.location()));
        assertEquals(200, wiki.status("/"));
        String me = wiki.get("/.auth/me");
        assertTrue(me.contains("\"guest\"") && me.contains("\"email\"") && !me.contains("email_verified"), me);
        assertEquals(403, site("shop").as(ada).status("/"));

        assertTrue(join(secondTab).shows("accepted already").signIn("Ada+x@example.org", PASSWORD).location().contains("proof7"));
        olga.open(link).shows("accepted already");
        ada.open("/account").shows("Open wiki.localhost");
        Await.until("it is audited", () -> output("audit", "--project", "office", "--json").contains("invitation of ada+x"));
        assertFalse((output("audit", "--json") + output("project", "people", "office", "--json")).contains("proof7"));

        cloud.command("grant", "user/ada+x@example.org", "blob-data-reader", "--scope", "account/office");
        cloud.command("project", "uninvite", "office", "ada+x@example.org");
        assertEquals(403, wiki.status("/"));
        assertFalse(output("grant", "list").contains("ada+x"));
        cloud.command("user", "promote", "ada+x@example.org");
        assertEquals(200, site("shop").as(ada).status("/"));
    }

    @Test
    void aMailNamesTheSiteOnlyIfTheProjectServesItAndNeverItsHost() {
        String wiki = site("wiki").origin();
        cloud.command("project", "invite", "office", "hal@example.org", "--landing", wiki + "/start");
        String named = mails.awaitMailTo("hal@example.org");
        assertTrue(named.contains("invited to wiki, a site of the project") && !named.contains("wiki.localhost"), named);

        cloud.command("project", "invite", "office", "ivy@example.org", "--landing", site("shop").origin() + "/");
        String unnamed = mails.awaitMailTo("ivy@example.org");
        assertTrue(unnamed.contains("invited to the project") && !unnamed.contains("shop.localhost"), unnamed);
    }

    @Test
    void anOwnerIsLedToTheSiteThatTheGroupWasMadeFor() {
        for (String deployment : List.of("wiki", "shop")) {
            cloud.command("group", "create", deployment + "-owners", "--description",
                    "The owners of deployment/" + deployment + " in project/office");
        }
        String link = output("user", "create", "odil", "--mail", "odil@example.org", "--group", "wiki-owners", "--group",
                "shop-owners").strip();
        String wiki = site("wiki").origin();
        String owner = "You are an owner of " + wiki.replace("http://", "") + ".";
        assertTrue(mails.awaitMailTo("odil@example.org").contains(owner));

        String page = new FormBrowser().open(link).shows(owner).submit("password", PASSWORD, "again", PASSWORD)
                .shows("Your new password is set.").shows("href=\"" + wiki + "/\">Open wiki.localhost").text();

        assertFalse(page.contains("shop.localhost") || page.contains("You can close this page"), page);
    }

    @Test
    void aGuestWhoWasInvitedByMailResetsThePasswordByMail() {
        guest("gina@example.org");
        FormBrowser gina = new FormBrowser().open(issuer.url());
        gina.open(gina.find(Pattern.compile("href=\"([^\"]+)\">Forgot your password"))).submit("who", "gina@example.org");
        gina.open(linkTo("gina@example.org")).submit("password", "quite another one", "again", "quite another one");
        new FormBrowser().open(issuer.url()).signIn("gina@example.org", "quite another one").shows("You are signed in");
        assertTrue(userNamed("gina@example.org").guest());
    }

    @Test
    void anInviterWhoSeesTheLinkGetsNeitherTheUserNorTheAddress() {
        FormBrowser boss = signedIn("boss@example.org");
        UserApi.User before = userNamed("boss@example.org");
        String mailed = invite("boss@example.org");
        assertFalse(new FormBrowser().open(mailed).shows("Sign in").text().contains("New password"));
        boss.open(mailed).submit().shows("Invitation accepted");

        admin.call(MailApi.REMOVE_MAIL_SERVER);
        FormBrowser inviter = new FormBrowser().open(output("project", "invite", "office", "boss@example.org").strip());
        String name = inviter.find(Pattern.compile(">(guest-boss-\\w+)<"));
        join(inviter).shows("Invitation accepted");
        assertEquals("", userNamed(name).mail());
        assertEquals(before, userNamed("boss@example.org"));
        boss.open("/account").shows("You are signed in");
    }

    @Test
    void onlyAnOwnerInvitesAndEachRefusalLeadsBack() {
        propose(signedIn("clerk"), "wiki", "x@example.org").shows("Only an owner").shows("invited=no");
        propose(olga, "shop", "x@example.org").shows("Only an owner");
        String ofShop = site("shop").redirectOf("/.auth/invite?mail=x@example.org").split("proposal=")[1];
        propose(olga, "wiki", "x@example.org").submit("proposal", ofShop).shows("Only an owner");
        propose(olga, "wiki", "x@example.org,y@example.org").shows("one mail address").shows("invited=no");
        assertEquals("no", propose(olga, "wiki", "x@example.org").submit("cancel", "yes").sentBack("invited"));
        assertEquals(400, site("wiki").status("/.auth/invite?mail=x@example.org&landing=//shop.localhost/"));
        mails.replyOnce("RCPT", "550 no such user");
        propose(olga, "wiki", "x@example.org").submit().shows("could not be sent").shows("invited=no");
        cloud.command("issuer", "policy", "--no-project-invitations");
        propose(olga, "wiki", "x@example.org").shows("turned off");
        assertEquals(List.of(), mails.mailsTo("x@example.org"));
        assertFalse(output("project", "people", "office").contains("\nx@example.org"));
    }

    @Test
    void aLinkEndsWithThePolicyItsInvitersRoleAndItsProject() {
        FormBrowser form = propose(owner("otto"), "wiki", "late@example.org");
        form.copy().submit();
        form.submit();
        String link = linkTo("late@example.org");
        assertEquals(link, linkTo("late@example.org"), "a form that is sent twice makes one invitation");
        new FormBrowser().open(link + "x").shows(ENDED);
        FormBrowser late = new FormBrowser().open(link).shows("Create account");
        cloud.command("grant", "user/otto", "reader", "--scope", "project/office");
        join(late).shows(ENDED);

        cloud.command("project", "create", "brief", "--no-sandbox", "--no-network");
        cloud.command("project", "invite", "brief", "late@example.org");
        cloud.command("project", "rm", "brief");
        late.open(linkTo("late@example.org")).shows(ENDED);

        late.open(invite("late@example.org"));
        cloud.command("issuer", "policy", "--no-project-invitations");
        join(late).shows(ENDED);
    }

    @Test
    void anAdmissionPassesGroupsOnlyWhereItIsNamedAndDoesNotFollowADeployment() {
        FormBrowser guest = guest("dora@example.org");
        deploy("board", "office", "--key", "sign-in-groups=bosses");
        GatewaySite board = site("board").as(guest);
        assertEquals(403, board.status("/"));
        propose(olga, "board", "y@example.org").shows("local:invited");
        cloud.command("set", "board", "--key", "sign-in-groups=bosses,local:invited");
        Await.until("the guest passes", () -> board.status("/") == 200);
        cloud.command("scale", "board", "web=0");
        cloud.command("project", "move", "deployment/board", "default");
        Await.until("the guest is refused", () -> board.status("/.auth/me") == 403);
        cloud.command("project", "move", "deployment/board", "office");
        Await.until("the guest passes, though no instance has started", () -> board.status("/.auth/me") == 200);
    }

    @Test
    void aGuestGetsTokensOnlyWhereAllowedAndCannotSearchTheDirectory() {
        FormBrowser guest = guest("eve@example.org");
        client("app", "public", Audiences.STORAGE, Audiences.MANAGEMENT, "api://wiki", "api://shop", "api://elsewhere");
        assertEquals("access_denied", guest.open(authorize("app")).sentBack("error"));
        cloud.command("group", "create", "partners");
        admin.call(UserApi.ADD_MEMBER, new UserApi.OfMember("partners", "user/eve@example.org"));
        cloud.command("client", "set", "app", "--allow-group", "partners");
        Function<String, JsonNode> tokens = audience -> redeem(guest.open(authorize("app", "scope", audience + "/.default")));
        assertTrue(userInfo(tokens.apply("api://wiki")).path("guest").asBoolean());
        assertEquals("invalid_grant", error(tokens.apply("api://shop")));
        assertEquals("invalid_grant", error(tokens.apply("api://elsewhere")));

        cloud.command("grant", "user/eve@example.org", "owner", "--scope", "deployment/wiki");
        HttpRequest.Builder search = HttpRequest.newBuilder(
                        URI.create(cloud.adminEndpoint("node-1") + "/api/v1/principals?search=eve@"))
                .header("Authorization", "Bearer " + tokens.apply(Audiences.MANAGEMENT).path("access_token").asText());
        assertEquals(403, FormBrowser.send(search).statusCode());
        cloud.command("grant", "user/eve@example.org", "directory-reader");
        assertTrue(json(search).at("/principals/0/guest").asBoolean());
    }

    @Test
    void aGuestComesBackFromABackupAsAGuest(@TempDir Path backup) {
        guest("fay@example.org");
        cloud.command("backup", backup.toString());
        try (TestCloud fresh = TestCloud.start(1, "lazuli.store.max-groups = 1")) {
            fresh.command("restore", backup.toString(), "--except", "deployment:wiki,deployment:shop");
            assertTrue(fresh.admin().call(InvitationApi.PEOPLE, new ProjectApi.OfProject("office")).admissions().stream()
                    .anyMatch(admission -> admission.user().equals("fay@example.org") && admission.guest()));
        }
    }

    private void deploy(String name, String project, String... more) {
        cloud.command(Stream.concat(Stream.of("deploy", files.toString(), "--name", name, "--project", project,
                "--sign-in", "required"), Stream.of(more)).toArray(String[]::new));
    }

    private FormBrowser owner(String name) {
        FormBrowser browser = signedIn(name);
        cloud.command("grant", "user/" + name, "owner", "--scope", "project/office");
        return browser;
    }

    private FormBrowser propose(FormBrowser inviter, String deployment, String mailAndMore) {
        return inviter.open(site(deployment).redirectOf("/.auth/invite?mail=" + mailAndMore));
    }

    private String invite(String address) {
        assertFalse(output("project", "invite", "office", address, "--json").contains("token="));
        return linkTo(address);
    }

    private FormBrowser guest(String address) {
        return join(new FormBrowser().open(invite(address))).shows("Invitation accepted");
    }

    private FormBrowser join(FormBrowser browser) {
        return browser.submit("name", "A Guest", "password", PASSWORD, "again", PASSWORD);
    }

    private String linkTo(String address) {
        return MailServer.linkIn(mails.awaitMailTo(address));
    }

    private UserApi.User userNamed(String name) {
        return admin.call(UserApi.USER, new UserApi.OfName(name));
    }

    private GatewaySite site(String deployment) {
        return new GatewaySite(cloud, deployment);
    }

    private String output(String... arguments) {
        return cloud.command(arguments).text();
    }
}
