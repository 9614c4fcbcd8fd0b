package io.lazuli.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.spec.role.Route;
import io.lazuli.spec.web.WebRoleInfo;
import java.io.IOException;
import java.util.List;

class WildcardSignInTest extends SignInFixture {

    @OverProtocols
    void eachHostOfAWildcardHasItsOwnSessions() throws Exception {
        start(STAFF);
        gateway.update(List.of(new WebRoleInfo("shop", "web", List.of(Route.parse("*.example.org")), "").withSignIn(STAFF)),
                List.of(with(first.ready(), STAFF)));
        String session = cookie("alice").replace("shop.localhost", "a.example.org");

        assertEquals(302, ask("a.example.org", PAGE).head().status());
        assertEquals("http://a.example.org", identities.begun.site().origin());
        assertEquals("alice", served(ask("a.example.org", session)).get(NAME));
        ask("b.example.org", session).expect(401);
        ask("*.example.org", PAGE).expect(400);
    }

    private Wire ask(String host, String header) throws IOException {
        return client().send("GET / HTTP/1.1\nHost: " + host + "\n" + header + "\n\n");
    }
}
