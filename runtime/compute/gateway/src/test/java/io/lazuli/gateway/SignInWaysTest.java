package io.lazuli.gateway;

import static io.lazuli.gateway.FakeIdentities.ROLE_SECRET;
import static io.lazuli.gateway.FakeIdentities.user;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.spec.role.SignInRule;
import io.lazuli.spec.web.EntityShortcut;
import io.lazuli.spec.web.WebRoleInfo;
import io.lazuli.support.entity.HttpCommands;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The rule holds on every way to a role, and for as long as a request lasts. */
class SignInWaysTest extends SignInFixture {

    private static final String BY_NAME = "/.lazuli/roles/shop/web/x";

    @OverProtocols
    void byNameOnlyATokenOrTheRoleSecretCounts() throws Exception {
        start(STAFF);
        get(LOOPBACK, BY_NAME).expect(401);
        get(LOOPBACK, "/.lazuli/roles/shop@" + ROLE_SECRET.replace('5', '6') + "/web/x").expect(401);
        get(LOOPBACK, "/.lazuli/roles/shop/web/.auth/login").expect(400);
        String head = "GET " + BY_NAME + " HTTP/1.1\nHost: " + LOOPBACK + "\n";
        client().send(head + PAGE + "\n" + cookie("alice").replace("shop.localhost", LOOPBACK) + "\n\n").expect(401);
        assertNull(identities.begun);
        assertEquals("alice", served(client().send(head + bearer("alice") + "\n\n")).get(NAME));
        served(get(LOOPBACK, "/.lazuli/roles/shop/web/public"));
    }

    @OverProtocols
    void theRoleSecretPassesAndAppearsNowhere() throws Exception {
        start(STAFF);
        for (String mark : List.of("@", "%40")) {
            Wire.Head got = served(get(LOOPBACK, "/.lazuli/roles/shop~3" + mark + ROLE_SECRET + "/web/a@b?c"));
            assertEquals("GET /a@b?c HTTP/1.1", got.line());
            assertEquals("/.lazuli/roles/shop~3/web", got.get("X-Forwarded-Prefix"));
            assertFalse(got.toString().contains(ROLE_SECRET));
            assertEquals("/.lazuli/roles/shop~3/web/a@b", lastLogged().path());
        }
        assertFalse(get(LOOPBACK, "/.lazuli/roles/shop@" + ROLE_SECRET + "/none/").expect(404).contains(ROLE_SECRET));
        guard(SignInRule.OFF);
        served(get(LOOPBACK, "/.lazuli/roles/shop@" + ROLE_SECRET + "/web"));
    }

    @OverProtocols
    void aStagedVersionHasItsRuleUnderBothItsNames() throws Exception {
        start(STAFF);
        WebRoleInfo live = new WebRoleInfo("shop", "web", List.of(), "", false, List.of(0L));
        WebRoleInfo staged = new WebRoleInfo("shop", "web", List.of(), "", true, List.of(1L));
        gateway.update(List.of(live, staged.withSignIn(STAFF)),
                List.of(first.ready(), with(second.ready(Trait.NEXT_VERSION), STAFF)));
        get("staging-shop.localhost", "/").expect(401);
        get(LOOPBACK, "/.lazuli/roles/shop~1/web/").expect(401);
        passes("GET /");
    }

    @OverProtocols
    void theRuleOfAnInstanceHoldsUntilThatHasGone() throws Exception {
        start(STAFF);
        list(first.ready(), with(second.ready(), STAFF));
        answer(401, "GET /");
        list(first.ready());
        passes("GET /");
    }

    @OverProtocols
    void aRepeatedRequestMustPassTheRuleOfItsNextInstance() throws Exception {
        start(SignInRule.OFF);
        Wire stranger = client().request("GET /");
        Wire strangers = first.asked();
        Wire alice = client().request("PUT /", cookie("alice"), "Content-Length: 2").send("hi");
        Wire alices = first.asked();
        list(first.ready(), with(second.ready(), STAFF));

        strangers.reset();
        stranger.expect(401);
        alices.reset();
        Wire instance = second.accept();
        assertEquals("alice", instance.head().get(NAME));
        assertEquals("hi", instance.read(2));
        instance.ok("done");
        assertEquals("done", alice.expect(200));
    }

    @OverProtocols
    void aRuleThatComesWithTheFirstInstanceHoldsForHeldRequests() throws Exception {
        start(SignInRule.OFF);
        List<WebRoleInfo> sleeping = List.of(SHOP.withOnDemand(true));
        gateway.update(sleeping, List.of());
        Wire stranger = client().request("GET /");
        Wire alice = client().request("GET /", cookie("alice"));
        settle();
        gateway.update(sleeping, List.of(with(first.ready(), STAFF)));
        stranger.expect(401);
        assertEquals("alice", served(alice).get(NAME));
    }

    @OverProtocols
    void aStrangerNeitherWakesARoleAtZeroNorTakesItsRoom() throws Exception {
        start(STAFF);
        List<WebRoleInfo> sleeping = List.of(SHOP.withOnDemand(true).withSignIn(STAFF));
        gateway.update(sleeping, List.of());
        answer(401, "GET /");
        answer(302, "GET /", PAGE);
        answer(403, "GET /", cookie("bob"));
        identities.store = new CompletableFuture<>();
        Wire alice = client().request("GET /", cookie("alice"));
        settle();
        gateway.update(sleeping, List.of());
        settle();
        assertEquals(0, gateway.loads().getFirst().requests().arrivedTotal());

        identities.store.complete(null);
        settle();
        assertEquals(1, gateway.loads().getFirst().requests().held());
        gateway.update(sleeping, List.of(with(first.ready(), STAFF)));
        assertEquals("alice", served(alice).get(NAME));
    }

    @OverProtocols
    void theShortcutToEntitiesIsBehindTheRule() throws Exception {
        start(STAFF);
        WebRoleInfo entities = new WebRoleInfo("shop", "web", List.of(), "", false, List.of(), true, List.of("Add"));
        gateway.shortcut((role, target, command) -> Optional.of(CompletableFuture.completedFuture(
                new EntityShortcut.Answer(new HttpCommands.Response(200, command), "web/0"))));
        gateway.update(List.of(entities), List.of(first.ready()));
        Wire beforeTheRule = client().request("POST /web/k", "Content-Length: 4").send("go");
        settle();
        gateway.update(List.of(entities.withSignIn(STAFF)), List.of(first.ready()));
        beforeTheRule.send("od").expect(401);
        client().request("POST /web/k", "Content-Length: 4").send("good").expect(401);

        identities.store = new CompletableFuture<>();
        Wire whole = client().request("POST /web/k", bearer("alice"), "Content-Length: 4").send("good");
        Wire inPieces = client().request("POST /web/k", bearer("alice"), "Content-Length: 4").send("fi");
        settle();
        identities.store.complete(null);
        assertEquals("good", whole.expect(200));
        assertEquals("fine", inPieces.send("ne").expect(200));
    }

    @OverProtocols
    void aStrangerIsNotAskedForTheBody() throws Exception {
        start(STAFF);
        answer(401, "PUT /", "Content-Length: 2", "Expect: 100-continue");
        Wire client = client().request("PUT /", bearer("alice"), "Content-Length: 2", "Expect: 100-continue");
        Wire instance = first.asked().send("HTTP/1.1 100 Continue\n\n");
        client.expect(100);
        client.send("hi");
        assertEquals("hi", instance.read(2));
    }

    @OverProtocols
    void eachRequestOfAConnectionIsCheckedByItselfAlsoIfTheCheckTakesTime() throws Exception {
        start(STAFF);
        identities.store = new CompletableFuture<>();
        Wire client = client().request("POST /", cookie("alice"), "Content-Length: 4").send("hi");
        settle();
        client.send("ho").request("GET /").request("GET /public");
        settle();
        // A stream does not wait for those before it, so the third has its own connection to the instance.
        Optional<Wire> overtaking = protocols.http1Client() ? Optional.empty() : Optional.of(first.accept());
        identities.store.complete(null);
        Wire instance = first.asked();
        assertEquals("hiho", instance.read(4));
        instance.ok("");
        client.expect(200);
        client.expect(401);
        Wire.Head third = overtaking.orElse(instance).head();
        assertEquals("GET /public HTTP/1.1", third.line());
        assertNull(third.get(NAME));
    }

    @OverProtocols
    void whatLastsEndsWhenItsPersonIsOut() throws Exception {
        start(STAFF);
        identities.directory.put("bob", user("bob", "staff"));
        Wire socket = http1Client().request("GET /", cookie("alice"), "Connection: Upgrade", "Upgrade: websocket");
        Wire tunnel = first.asked().send("HTTP/1.1 101 Switching\nConnection: Upgrade\nUpgrade: websocket\n\n");
        socket.expect(101);
        Wire events = opened("Content-Type: text/event-stream\nTransfer-Encoding: chunked", bearer("bob"));
        Wire download = opened("Content-Length: 9", bearer("bob"));
        Wire poll = client().request("GET /", bearer("bob"));
        first.asked();

        identities.directory.put("bob", user("bob"));
        clock.advanceMillis(2_000);
        assertEquals("", events.chunk());
        assertThrows(IOException.class, () -> download.read(9));
        poll.expect(403);
        socket.send("on");
        assertEquals("on", tunnel.read(2));

        identities.directory.remove("alice");
        passMillis(2_000);
        assertEquals("", socket.rest());
        assertEquals("", tunnel.rest());
    }

    @OverProtocols
    void aStreamEndsWhenItsRoleGetsARule() throws Exception {
        start(SignInRule.OFF);
        Wire events = opened("Content-Type: text/event-stream\nTransfer-Encoding: chunked", PAGE);
        guard(STAFF);
        assertTrue(events.chunk().isEmpty());
    }

    private Wire opened(String answerHeaders, String header) throws IOException {
        Wire client = client().request("GET /", header);
        first.asked().send("HTTP/1.1 200 OK\n" + answerHeaders + "\n\n");
        assertEquals(200, client.head().status());
        return client;
    }
}
