package io.lazuli.systemtest.signin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.api.ApiJson;
import io.lazuli.api.identity.IssuerApi;
import io.lazuli.api.identity.UserApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.identity.directory.Randoms;
import io.lazuli.identity.directory.Urls;
import io.lazuli.kernel.Blocking;
import io.lazuli.security.identity.Audiences;
import io.lazuli.security.identity.Authenticator;
import io.lazuli.security.identity.IdentityException;
import io.lazuli.security.identity.Login;
import io.lazuli.security.identity.Principal;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Fixtures;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/** The base of the tests of an issuer, with the requests of its browsers and clients. Each top-level class has its own node. */
@ExtendWith(Fixtures.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class IssuerTests {

    static final String PASSWORD = "grüne Äpfel & 100% Birnen";
    static final String REDIRECT = "http://127.0.0.1:1/callback";
    static final String VERIFIER = "v".repeat(43);

    final IssuerNode node = Fixtures.get(IssuerNode.class);
    final TestCloud cloud = node.cloud;
    final AdminClient admin = cloud.admin();
    final IssuerApi.Issuer issuer = admin.call(IssuerApi.ISSUER);
    final JsonNode discovery = get(issuer.issuer() + "/.well-known/openid-configuration");

    void deploySite(Path folder, String name, String group) throws IOException {
        Files.writeString(folder.resolve("index.html"), name);
        cloud.command("deploy", folder.toString(), "--name", name, "--sign-in", "required", "--key", "sign-in-groups=" + group);
    }

    JsonNode userInfo(JsonNode tokens) {
        return json(HttpRequest.newBuilder(endpoint("userinfo"))
                .header("Authorization", "Bearer " + tokens.path("access_token").asText()));
    }

    void user(String name) {
        admin.call(UserApi.CREATE_USER, new UserApi.CreateUser(name, new UserApi.NewUser("", "", List.of(), false, PASSWORD)));
    }

    void setDisabled(String name, boolean disabled) {
        admin.call(UserApi.CHANGE_USER, new UserApi.ChangeUser(name, new UserApi.UserChange(null, null, disabled, null)));
    }

    FormBrowser signedIn(String name) {
        user(name);
        return new FormBrowser().open(issuer.url()).signIn(name, PASSWORD).shows("You are signed in");
    }

    IssuerApi.ClientSecret client(String name, String type, String... resources) {
        return admin.call(IssuerApi.CREATE_CLIENT,
                new IssuerApi.CreateClient(name, new IssuerApi.NewClient(type, List.of(REDIRECT), List.of(resources))));
    }

    String authorize(String client, String... others) {
        Map<String, String> query = FormBrowser.pairs("client_id", client, "redirect_uri", REDIRECT, "response_type", "code",
                "scope", "openid offline_access " + Audiences.STORAGE + "/.default", "code_challenge", Randoms.digest(VERIFIER),
                "code_challenge_method", "S256");
        query.putAll(FormBrowser.pairs(others));
        return Urls.with(endpoint("authorization").toString(), query);
    }

    JsonNode redeem(FormBrowser browser, String... others) {
        return post("token",
                Stream.concat(Stream.of("grant_type", "authorization_code", "client_id", "app", "redirect_uri", REDIRECT,
                "code", browser.sentBack("code"), "code_verifier", VERIFIER), Stream.of(others)).toArray(String[]::new));
    }

    JsonNode refresh(JsonNode tokens) {
        return post("token", "grant_type", "refresh_token", "client_id", "app", "refresh_token",
                tokens.path("refresh_token").asText());
    }

    JsonNode asClient(String name, String secret) {
        return post("token", "grant_type", "client_credentials", "client_id", name, "client_secret", secret,
                "scope", Audiences.STORAGE + "/.default");
    }

    static String error(JsonNode answer) {
        return answer.path("error").asText();
    }

    Principal holder(JsonNode tokens) {
        assertTrue(tokens.has("access_token"), tokens::toString);
        return holder(tokens.path("access_token").asText(), Audiences.STORAGE);
    }

    Principal holder(String token, String audience) {
        return Blocking.await(node.context().require(Authenticator.class).verify(token, Set.of(audience))
                .thenCompose(Login::current));
    }

    void assertRefused(String why, String token, String audience) {
        IdentityException refusal = assertThrows(IdentityException.class, () -> holder(token, audience));
        assertEquals(IdentityException.Reason.REFUSED, refusal.reason());
        assertTrue(refusal.getMessage().contains(why), refusal.getMessage());
    }

    long nowMillis() {
        return node.context().clock().epochMillis();
    }

    URI endpoint(String name) {
        return URI.create(discovery.path(name + "_endpoint").asText());
    }

    JsonNode post(String endpoint, String... fields) {
        return json(FormBrowser.post(endpoint(endpoint), FormBrowser.pairs(fields)));
    }

    static JsonNode get(String url) {
        return json(HttpRequest.newBuilder(URI.create(url)));
    }

    static JsonNode json(HttpRequest.Builder request) {
        return ApiJson.tree(FormBrowser.send(request).body());
    }
}
