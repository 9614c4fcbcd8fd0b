package io.lazuli.gateway;

import static io.lazuli.gateway.FakeIdentities.user;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.spec.role.SignInRule;
import io.lazuli.spec.web.WebInstance;
import java.io.IOException;
import java.util.List;

/** Alice is in the group {@code staff}, and Bob is in none. */
abstract class SignInFixture extends GatewayFixture {

    static final String NAME = "X-MS-CLIENT-PRINCIPAL-NAME";
    static final String PAGE = "Accept: text/html";
    static final String ORIGIN = "http://shop.localhost";
    static final SignInRule STAFF = new SignInRule(SignInRule.Mode.REQUIRED, List.of("staff"), List.of("/public"), 1_000);
    static final SignInRule OPTIONAL = new SignInRule(SignInRule.Mode.OPTIONAL, List.of("staff"), List.of(), 1_000);

    final FakeIdentities identities = new FakeIdentities();

    void start(SignInRule rule) throws Exception {
        start("");
        guard(rule);
    }

    void guard(SignInRule rule) {
        identities.directory.put("alice", user("alice", "staff"));
        identities.directory.put("bob", user("bob"));
        gateway.signIn(identities.all());
        gateway.update(List.of(SHOP.withSignIn(rule)), List.of(with(first.ready(), rule)));
    }

    static WebInstance with(WebInstance plain, SignInRule rule) {
        return new WebInstance(plain.key(), plain.host(), plain.port(), plain.state(), "", plain.roleGeneration(),
                plain.cookieAffinity(), plain.rawTarget(), plain.handler(), plain.site(), rule)
                .withProtocol(plain.protocol(), plain.stopTimeoutMillis());
    }

    static String cookie(String name) {
        return "Cookie: lazuli-auth-site.shop.=" + name + "@api://shop@" + ORIGIN;
    }

    static String bearer(String name) {
        return "Authorization: Bearer " + name + "@api://shop";
    }

    /** Has the first instance answer, and returns what it got. */
    Wire.Head served(Wire client) throws IOException {
        Wire instance = first.accept();
        Wire.Head got = instance.head();
        instance.send("HTTP/1.1 200 OK\nConnection: close\nContent-Length: 2\n\nok");
        assertEquals("ok", client.expect(200));
        return got;
    }

    Wire.Head passes(String methodAndPath, String... headers) throws IOException {
        return served(client().request(methodAndPath, headers));
    }

    Wire.Head answer(int status, String methodAndPath, String... headers) throws IOException {
        Wire client = List.of(headers).contains("Upgrade: websocket") ? http1Client() : client();
        Wire.Head head = client.request(methodAndPath, headers).head();
        assertEquals(status, head.status(), methodAndPath);
        return head;
    }
}
