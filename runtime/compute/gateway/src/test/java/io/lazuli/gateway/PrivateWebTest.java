package io.lazuli.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.net.listen.SandboxClients;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.NetworkOptions;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.SecretRef;
import io.lazuli.spec.web.EntityShortcut;
import io.lazuli.spec.web.Exposure;
import io.lazuli.spec.web.SitePassword;
import io.lazuli.spec.web.WebRoleInfo;
import io.lazuli.support.entity.HttpCommands;
import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
class PrivateWebTest extends NetworkFixture {

    private static final String BY_NAME = "GET /.lazuli/roles/shop/web/ HTTP/1.1\nHost: 127.0.0.1\n";

    @OverProtocols
    void anInstanceWithItsOwnNetworkIsNeverSoughtAtAPortOfTheMachine() throws Exception {
        start("instance-wait = 0", PUBLIC_WEB);
        Wire client = client().request("GET /");
        first.asked().ok("inside");
        assertEquals("inside", client.expect(200));

        list(PUBLIC_WEB, at(second.ready().port(), second.ready(), PUBLIC_WEB));
        client.request("GET /").expect(503);
    }

    @OverProtocols
    void onlyTheOwnProjectNeedsNoPassword() throws Exception {
        start("", PUBLIC_WEB);
        gateway.update(List.of(SHOP.withExposure(PUBLIC_WEB)
                .withPassword(Optional.of(new SitePassword(TEAM, new SecretRef("door", 1), 0)))),
                List.of(ready(first, PUBLIC_WEB)));
        fromSandbox(channel -> gateway.privatePorts().accept(channel, caller("other"))).send(BY_NAME + "\n").expect(401);
        Wire own = fromSandbox(channel -> gateway.privatePorts().accept(channel, caller(TEAM))).send(BY_NAME + "\n");
        first.asked().ok("inside");
        assertEquals("inside", own.expect(200));
    }

    @OverProtocols
    void strangersNeitherReachNorSeeAPrivateRoleOrOneWithoutHttp() throws Exception {
        start("", PRIVATE_WEB);
        for (Exposure hidden : List.of(PRIVATE_WEB, TCP)) {
            WebRoleInfo staged = new WebRoleInfo("shop", "web", List.of(), "", true, List.of(0L), false, List.of());
            gateway.update(List.of(SHOP.withExposure(hidden), staged.withExposure(hidden)), List.of(ready(first, hidden)));
            assertTrue(client().request("GET /").expect(404).contains("No web role is deployed"));
            client().send(BY_NAME + "\n").expect(404);
            get(LOOPBACK, "/.lazuli/roles/shop~0/web/").expect(404);
            byUrl("other").expect(404);
            // The reset comes before any byte, so it could also meet the preface of HTTP/2.
            if (protocols.http1Client()) {
                assertReset(call("other", OptionalInt.empty(), 80));
            }
        }
        byUrl(TEAM).expect(404);
    }

    @OverProtocols
    void itsProjectReachesAPrivateRoleAndIsNoTrustedProxy() throws Exception {
        start("trusted-proxies = [\"0.0.0.0/0\"]", PRIVATE_WEB);
        Wire byUrl = byUrl(TEAM);
        first.asked().ok("by url");
        assertEquals("by url", byUrl.expect(200));

        list(PRIVATE_WEB, ready(first, PRIVATE_WEB), ready(second, PRIVATE_WEB));
        call(TEAM, OptionalInt.of(1), 80).send("GET /ready HTTP/1.1\nHost: any\nX-Forwarded-For: 10.0.0.1\n\n");
        assertEquals("240.176.64.7", second.accept().head().get("X-Forwarded-For"));
    }

    @OverProtocols
    void aMarkedConnectionAtTheOrdinaryPortIsNoTrustedProxy() throws Exception {
        start("trusted-proxies = [\"0.0.0.0/0\"]", PUBLIC_WEB);
        clientOn(new Socket(LOOPBACK, port, SandboxClients.sourceOf(3), 0))
                .request("GET /", "X-Forwarded-For: 10.0.0.1");
        assertEquals("240.176.64.3", first.accept().head().get("X-Forwarded-For"));
    }

    @OverProtocols
    void anInstanceGetsNoRequestThatItsOwnVersionForbids() throws Exception {
        start("instance-wait = 0", PUBLIC_WEB);
        list(PUBLIC_WEB, ready(first, PRIVATE_WEB), ready(second, TCP));
        client().request("GET /").expect(503);
    }

    @OverProtocols
    void clientNetworksJudgeTheAddressThatTrustedProxiesHaveSeen() throws Exception {
        start("trusted-proxies = [\"127.0.0.1\"]",
                new Exposure(TEAM, true, new NetworkOptions(Map.of(), List.of(), false, List.of("10.0.0.0/8"))));
        for (String header : List.of("A: b", "X-Forwarded-For: 10.0.0.1, 192.0.2.1", "X-Forwarded-For: 10.0.0.1, unknown")) {
            client().request("GET /", header).expect(403);
        }
        for (String header : List.of("X-Forwarded-For: 192.0.2.1, 10.0.0.1:5, 127.0.0.1", "Forwarded: by=a;for=\"10.0.0.1\"")) {
            client().request("GET /", header);
            first.asked();
        }
        byUrl(TEAM);
        first.asked();

        client().request("GET /", "X-Forwarded-For: 10.0.0.1", "Forwarded: for=192.0.2.1").expect(403);
        client().request("GET /", "X-Forwarded-For: 192.0.2.1", "Forwarded: for=10.0.0.1").expect(403);
        for (String header : List.of("Forwarded: for=10.0.0.1", "Forwarded: proto=https")) {
            client().request("GET /", "X-Forwarded-For: 10.0.0.1", header);
            first.asked();
        }
    }

    @OverProtocols
    void underTheSharedPathARoleGetsOnlyItsOwnCookies() throws Exception {
        start("", PUBLIC_WEB);
        Wire browser = client().send(BY_NAME + "Cookie: id=foreign; id~shop=own; id~my-shop=other\n\n");
        Wire instance = first.accept();
        assertEquals("id=own", instance.head().get("Cookie"));
        instance.send("HTTP/1.1 204 No Content\nSet-Cookie: id=new; Path=/\nSet-Cookie: =id=foreign\n\n");
        assertEquals("id~shop=new; Path=/", browser.head().get("Set-Cookie"));
    }

    @OverProtocols
    void aPrivateNameTakesTokensButNoBrowsers() throws Exception {
        start("", PRIVATE_WEB);
        FakeIdentities identities = new FakeIdentities();
        identities.directory.put("alice", FakeIdentities.user("alice", "staff"));
        gateway.signIn(identities.all());
        gateway.update(
                List.of(SHOP.withExposure(PRIVATE_WEB).withSignIn(SignInFixture.STAFF)), List.of(ready(first, PRIVATE_WEB)));
        call(80).request("GET /").expect(401);
        call(80).request("GET /", SignInFixture.PAGE, SignInFixture.cookie("alice")).expect(401);
        call(80).request("GET /", SignInFixture.bearer("alice"));
        assertEquals("alice", first.accept().head().get(SignInFixture.NAME));
    }

    @OverProtocols
    void theShortcutTakesCommandsForPrivateEntitiesOnlyFromTheirProject() throws Exception {
        start("", PRIVATE_WEB);
        WebRoleInfo entities = new WebRoleInfo("shop", "web", List.of(), "", false, List.of(), true, List.of("Add"));
        gateway.shortcut((role, target, command) -> Optional.of(
                CompletableFuture.completedFuture(new EntityShortcut.Answer(new HttpCommands.Response(202, command), "web/0"))));
        gateway.update(List.of(entities.withExposure(PRIVATE_WEB)), List.of(ready(first, PRIVATE_WEB)));
        String post = "POST /.lazuli/roles/shop/web/web/k HTTP/1.1\nHost: 127.0.0.1\nContent-Length: 2\n\n{}";
        fromSandbox(channel -> gateway.privatePorts().accept(channel, caller(TEAM))).send(post).expect(202);
        client().send(post).expect(404);

        gateway.update(List.of(entities.withExposure(PUBLIC_WEB)), List.of(ready(first, PRIVATE_WEB), ready(second, PUBLIC_WEB)));
        Wire stranger = client().send(post);
        second.asked().ok("by an instance");
        assertEquals("by an instance", stranger.expect(200));
    }

    @Test
    void onlyStagedWebRolesOfItsDeploymentReachAStagedRoleByItsPrivateName() throws Exception {
        start("", PUBLIC_WEB);
        WebRoleInfo staged = new WebRoleInfo("shop", "web", List.of(), "", true, List.of(0L));
        gateway.update(List.of(SHOP.withExposure(PUBLIC_WEB), staged.withExposure(PRIVATE_WEB)), List.of());
        assertEquals(PRIVATE_WEB, foundBy("shop/front/0", RoleKind.WEB, 0));
        assertEquals(PUBLIC_WEB, foundBy("shop/front/0", RoleKind.WEB, 1));
        assertEquals(PUBLIC_WEB, foundBy("shop/mailer/0", RoleKind.WORKER, 0));
        assertEquals(PUBLIC_WEB, foundBy("blog/front/0", RoleKind.WEB, 0));
    }

    private Exposure foundBy(String key, RoleKind kind, long roleGeneration) {
        InstanceSpec spec = new InstanceSpec(
                InstanceKey.parse(key), 1, "", kind, "", Isolation.PROCESS, Map.of(), 1, 1, RoleOptions.NONE, roleGeneration);
        PrivateGateway.Caller caller = PrivateGateway.Caller.of(spec, SandboxClients.shownOf(7));
        return gateway.privatePorts().find(caller, "shop", "web").orElseThrow();
    }

    private Wire byUrl(String project) throws IOException {
        return fromSandbox(channel -> gateway.privatePorts().accept(channel, caller(project))).send(BY_NAME + "\n");
    }
}
