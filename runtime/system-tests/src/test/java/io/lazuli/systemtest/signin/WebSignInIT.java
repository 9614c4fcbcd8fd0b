package io.lazuli.systemtest.signin;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.WaitUntilState;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.ImmutableJWKSet;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.proc.DefaultJWTProcessor;
import io.lazuli.api.identity.IssuerApi;
import io.lazuli.api.identity.UserApi;
import io.lazuli.systemtest.support.Chromium;
import io.lazuli.systemtest.support.TestPackage;
import io.lazuli.testing.Await;
import io.lazuli.testing.Cloud;
import io.lazuli.testing.process.Clouds;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import no.nav.security.mock.oauth2.MockOAuth2Server;
import no.nav.security.mock.oauth2.OAuth2Config;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Sign-in before web roles in a real browser. The application {@code wiki} admits the staff, and {@code board} the bosses. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Needs(Prerequisite.CHROMIUM)
@Tag(Area.PROMISES)
class WebSignInIT {

    private static final String PASSWORD = "a long walk by the sea";
    private static final String SUBMIT = "button[type=submit]";
    /** The provider's own page would load a font from the internet. */
    private static final String PROVIDERS_PAGE = """
            <form method="post"><input name="username" id="subject"><input name="claims">
            <button type="submit">Go</button></form>""";
    private static final int PHONE_WIDTH = 390;
    private static final int PHONE_HEIGHT = 760;

    @TempDir
    private static Path files;
    @AutoClose
    private static Chromium chromium;
    @AutoClose("shutdown")
    private static MockOAuth2Server provider;
    @AutoClose
    private static Cloud cloud;
    @AutoClose
    private static HttpClient http;
    private static int port;
    private static String wiki;
    private static String board;

    @AutoClose
    private final Page page = chromium.newPage();

    @BeforeAll
    static void deploy() throws IOException {
        chromium = Chromium.launch();
        http = HttpClient.newHttpClient();
        provider = new MockOAuth2Server(OAuth2Config.Companion.fromJson("{\"interactiveLogin\": true, \"loginPagePath\": \""
                + Files.writeString(files.resolve("login.html"), PROVIDERS_PAGE) + "\"}"));
        provider.start(InetAddress.getByName("127.0.0.1"), 0);
        cloud = Clouds.start(3);
        port = URI.create(cloud.gatewayEndpoint(Clouds.OLDEST)).getPort();
        cloud.command("group", "create", "staff");
        cloud.command("group", "create", "bosses");
        cloud.admin().call(IssuerApi.SET_PROVIDER, new IssuerApi.SetProvider("corp", new IssuerApi.ProviderSettings(
                provider.issuerUrl("corp").toString(), "Corp", "lazuli", "secret", null, null, null)));
        wiki = deploy("wiki", "[staff, \"corp:writers\"]");
        board = deploy("board", "[bosses, \"corp:bosses\"]");
    }

    private static String deploy(String name, String groups) throws IOException {
        String conf = """
                roles.web { kind = web, class = %s, isolation = node, instances = 2, sign-in = required, sign-in-groups = %s }
                """.formatted(WhoIsThere.class.getName(), groups);
        cloud.command("deploy", TestPackage.of(conf, WhoIsThere.class).write(files.resolve(name + ".jar")), "--name", name);
        return "http://" + name + ".localhost:" + port;
    }

    @BeforeEach
    void useAPhone() {
        page.setViewportSize(PHONE_WIDTH, PHONE_HEIGHT);
    }

    @Test
    void anInvitedPersonSignsInOnceForTwoApplicationsAndOutOfBoth() {
        page.navigate(cloud.command("user", "create", "ada", "--group", "staff", "--group", "bosses", "--json").json()
                .path("link").asText());
        shows("invitation");
        page.fill("[name=password]", PASSWORD);
        page.fill("[name=again]", PASSWORD);
        page.click(SUBMIT);
        assertThat(page.locator("[name=again]")).hasCount(0);
        shows("invited");

        page.context().clearCookies();
        page.navigate(wiki + "/notes?day=3");
        shows("sign-in");
        signIn("ada");
        isIn("ada");
        assertThat(page).hasURL(wiki + "/notes?day=3");
        assertThat(page.locator("#cookie")).hasText("none");
        assertEquals("", page.evaluate("document.cookie"));
        assertEquals("ada", page.evaluate("fetch('/.auth/me').then(answer => answer.json()).then(all => all[0].user_id)"));
        page.navigate(board);
        isIn("ada");

        signOut();
        isOutOf(wiki);
        isOutOf(board);
    }

    @Test
    void aPersonWithoutTheGroupIsRefusedAndCanSignInAsSomebodyElse() {
        create("bob", "staff");
        create("bea", "bosses");
        page.navigate(board + "/plans");
        signIn("bob");
        isRefused();
        shows("refused");
        assertEquals(403, page.reload().status());
        page.getByText("Sign in as somebody else").click();
        signIn("bea");
        isIn("bea");
        assertThat(page).hasURL(board + "/plans");
    }

    @Test
    void aPageOfAnotherApplicationCanNeitherActForAPersonNorSignThemOut() {
        create("cy", "staff", "bosses");
        page.navigate(wiki);
        signIn("cy");
        page.getByText("Order").click();
        assertThat(page.locator("#method")).hasText("POST");

        page.navigate(board);
        page.evaluate("address => document.forms[0].action = address", wiki);
        page.getByText("Order").click();
        // Whether the cookie comes along depends on what the browser takes for one site.
        assertThat(page.locator("main small")).hasText("wiki");
        page.navigate(board);
        page.evaluate("address => document.links[0].href = address", wiki + "/.auth/logout");
        page.getByText("Leave").click();
        assertThat(page.locator("h1")).hasText("Sign out?");
        shows("confirm");
        page.navigate(wiki);
        isIn("cy");
    }

    @Test
    void theFragmentOutlastsThePasswordFormAndTheCookiesAloneSignNobodyIn() {
        create("jo", "staff", "bosses");
        page.navigate(wiki + "/notes#monday");
        signIn("jo");
        isIn("jo");
        assertThat(page).hasURL(wiki + "/notes#monday");
        page.navigate(board + "/plans#may");
        isIn("jo");
        assertThat(page).hasURL(board + "/plans#may");

        try (Page thief = chromium.newPage()) {
            thief.context().addCookies(page.context().cookies(cloud.admin().call(IssuerApi.ISSUER).url()));
            thief.navigate(wiki);
            assertThat(thief.locator("[name=password]")).isVisible();
        }
    }

    @Test
    void theAssertionVerifiesWithThePublishedKeysAndIsNoBearerToken() throws Exception {
        String id = create("dan", "staff");
        page.navigate(wiki);
        signIn("dan");
        isIn("dan");
        String assertion = page.textContent("#assertion");
        String issuer = cloud.admin().call(IssuerApi.ISSUER).issuer();
        JsonNode discovery = new ObjectMapper().readTree(get(issuer + "/.well-known/openid-configuration").body());
        DefaultJWTProcessor<SecurityContext> verifier = new DefaultJWTProcessor<>();
        verifier.setJWSKeySelector(new JWSVerificationKeySelector<>(JWSAlgorithm.RS256,
                new ImmutableJWKSet<>(JWKSet.parse(get(discovery.path("jwks_uri").asText()).body()))));
        JWTClaimsSet claims = verifier.process(assertion, null);
        assertEquals(List.of(issuer, List.of("urn:lazuli:assertion:wiki"), "assertion", id, List.of("staff")),
                List.of(claims.getIssuer(), claims.getAudience(), claims.getClaim("token_use"), claims.getSubject(),
                        claims.getClaim("groups")));
        assertEquals(401, get(byName("wiki"), "Authorization", "Bearer " + assertion).statusCode());
    }

    @Test
    void aClientPassesWithATokenForOneDeployment() throws Exception {
        IssuerApi.ClientSecret client = cloud.admin().call(
                IssuerApi.CREATE_CLIENT, new IssuerApi.CreateClient("ci", new IssuerApi.NewClient("", List.of(), List.of())));
        cloud.command("group", "add", "staff", "client/ci");
        cloud.command("group", "add", "bosses", "client/ci");
        HttpRequest request = HttpRequest.newBuilder(URI.create(client.issuer().url() + "/adfs/oauth2/token"))
                .header("Content-Type", "application/x-www-form-urlencoded").POST(HttpRequest.BodyPublishers.ofString(
                        "grant_type=client_credentials&scope=api://wiki/.default&client_id=ci&client_secret=" + client.secret()))
                .build();
        String bearer = "Bearer " + new ObjectMapper().readTree(http.send(request, HttpResponse.BodyHandlers.ofString()).body())
                .path("access_token").asText();
        assertTrue(get(byName("wiki"), "Authorization", bearer).body().contains(">client/ci<"));
        assertEquals(401, get(byName("board"), "Authorization", bearer).statusCode());
        assertEquals(401, get(byName("wiki"), "X-MS-CLIENT-PRINCIPAL-NAME", "ada").statusCode());
    }

    @Test
    void anOpenStreamEndsWhenItsPersonIsDisabled() {
        create("eve", "staff");
        page.navigate(wiki);
        signIn("eve");
        isIn("eve");
        page.evaluate("""
                () => { const events = new EventSource('/events'), shown = document.getElementById('method');
                  events.onmessage = () => shown.textContent = 'open';
                  events.onerror = () => { events.close(); shown.textContent = 'ended'; }; }""");
        assertThat(page.locator("#method")).hasText("open");
        cloud.command("user", "disable", "eve");
        assertThat(page.locator("#method")).hasText("ended");
        isOutOf(wiki);
    }

    @Test
    void aUserOfAnOutsideProviderSignsInOnceForTwoApplicationsAndOutOfBoth() {
        page.navigate(wiki);
        page.getByText("Sign in with Corp").click();
        signInAtProvider("fay", "[\"writers\", \"bosses\"]");
        isIn("corp:fay");
        page.navigate(board);
        isIn("corp:fay");
        signOut();
        isOutOf(wiki);
    }

    @Test
    void aGroupOfAnOutsideProviderIsNotTheLocalGroupOfItsName() {
        page.navigate(wiki + "/.auth/login/corp");
        signInAtProvider("gus", "[\"staff\", \"bosses\"]");
        isRefused();
        page.navigate(board);
        isIn("corp:gus");
    }

    /** The node dies between the sign-in page and its answer. It has led the cluster, and its ports are the shared ones. */
    @Test
    @Order(Integer.MAX_VALUE)
    void peopleSignInStayInAndSignOutWhileANodeIsKilled() {
        create("hal", "staff");
        create("ida", "staff", "bosses");
        try (Page before = chromium.newPage()) {
            before.navigate(wiki);
            signIn(before, "hal");
            assertThat(before.locator("#name")).hasText("hal");
            page.navigate(wiki);
            assertThat(page.locator("[name=username]")).isVisible();
            cloud.kill(Clouds.OLDEST);

            Await.until("the session outlives the node", () -> answerToVisit(before, wiki) == 200);
            assertThat(before.locator("#name")).hasText("hal");
            cloud.awaitStatus("the store has its leaders", status -> status.path("groups").valueStream().allMatch(
                    group -> !group.path("leader").isNull() && !group.path("leader").asText().equals(Clouds.OLDEST)));
            signIn("ida");
            isIn("ida");
            Await.until("the second application answers", () -> answerToVisit(page, board) == 200);
            isIn("ida");
            before.navigate(board);
            assertThat(before.locator("h1")).hasText("You have no access");
            signOut();
            isOutOf(wiki);
        }
    }

    /** A visitor is told to try again while the cloud heals, and is never asked for the password. */
    private static int answerToVisit(Page visitor, String address) {
        int status = visit(visitor, address);
        assertTrue(status == 503 || (status == 200 && visitor.url().startsWith(address)), status + " at " + visitor.url());
        return status;
    }

    /** Returns the status of the page at which the browser stays. On its way one page of the issuer sends itself. */
    private static int visit(Page visitor, String address) {
        visitor.navigate(address, new Page.NavigateOptions().setWaitUntil(WaitUntilState.COMMIT));
        return ((Number) visitor.waitForFunction("() => document.readyState === 'complete' && !document.title.startsWith('One')"
                + " && performance.getEntriesByType('navigation')[0].responseStatus").jsonValue()).intValue();
    }

    private static String create(String name, String... groups) {
        return cloud.admin().call(UserApi.CREATE_USER,
                new UserApi.CreateUser(name, new UserApi.NewUser("", "", List.of(groups), false, PASSWORD))).user().id();
    }

    private void signIn(String name) {
        signIn(page, name);
    }

    private static void signIn(Page visitor, String name) {
        visitor.fill("[name=username]", name);
        visitor.fill("[name=password]", PASSWORD);
        visitor.click(SUBMIT);
    }

    private void signInAtProvider(String subject, String groups) {
        page.fill("#subject", subject);
        page.fill("[name=claims]", "{\"groups\": " + groups + "}");
        page.click(SUBMIT);
    }

    private void signOut() {
        page.getByText("Leave").click();
        assertThat(page.locator("h1")).hasText("You are signed out");
        shows("signed-out");
    }

    private void isIn(String name) {
        assertThat(page.locator("#name")).hasText(name);
    }

    private void isRefused() {
        assertThat(page.locator("h1")).hasText("You have no access");
    }

    /** Other nodes learn of it within seconds. */
    private void isOutOf(String application) {
        Await.until("the sign-in page is shown", () -> {
            visit(page, application);
            return !page.url().startsWith(application) && page.locator("[name=password]").count() == 1;
        });
    }

    /** Leaves a picture in {@code target}. */
    private void shows(String name) {
        page.screenshot(new Page.ScreenshotOptions().setPath(Path.of("target", "sign-in", name + ".png")));
        assertEquals(PHONE_WIDTH, page.evaluate("document.documentElement.scrollWidth"), "the page fits a phone");
    }

    private static String byName(String deployment) {
        return "http://127.0.0.1:" + port + "/.lazuli/roles/" + deployment + "/web/";
    }

    private static HttpResponse<String> get(String url, String... header) throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url));
        return http.send((header.length == 0 ? request : request.headers(header)).build(), HttpResponse.BodyHandlers.ofString());
    }
}
