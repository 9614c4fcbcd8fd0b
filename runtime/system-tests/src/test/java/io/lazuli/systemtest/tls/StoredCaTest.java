package io.lazuli.systemtest.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.api.certs.CertificateApi;
import io.lazuli.api.fleet.AuthorityApi;
import io.lazuli.api.fleet.AuthorityApi.Rotate;
import io.lazuli.api.fleet.AuthorityApi.RotationOrder;
import io.lazuli.api.fleet.JoinApi.Admission;
import io.lazuli.api.fleet.JoinApi.Applicant;
import io.lazuli.api.fleet.JoinApi.JoinFacts;
import io.lazuli.api.identity.IssuerApi;
import io.lazuli.api.keys.MasterKeyApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.invite.JoinClient;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.kernel.NodeId;
import io.lazuli.net.certificate.CaDirectory;
import io.lazuli.net.certificate.Identity;
import io.lazuli.net.certificate.JoinToken;
import io.lazuli.net.certificate.Pem;
import io.lazuli.net.certificate.PrivateKeys;
import io.lazuli.net.tls.CloudTls;
import io.lazuli.net.tls.NodeTls;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.testing.Await;
import io.lazuli.testing.Output;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cloud whose certificates were made by hand gets its CA, admits machines, and locks a stolen node out. */
@Tag(Area.MACHINES)
class StoredCaTest {

    private static final String TOKEN = "the-token-of-the-first-day";

    @TempDir
    Path directory;

    private final Map<String, NodeTls> tlsByNode = new ConcurrentHashMap<>();
    private final Set<Identity> disconnected = ConcurrentHashMap.newKeySet();

    private final class TlsSpy implements Service {

        @Override
        public Descriptor describe() {
            return Descriptor.named("tls-spy");
        }

        @Override
        public void start(ServiceContext node) {
            tlsByNode.put(node.place().id().value(), node.require(CloudTls.class).nodes().orElseThrow());
        }
    }

    private TestCloud handedOver(SecureCloud secure, int nodes, String more) {
        TestCloud cloud = TestCloud.startWith(() -> List.of(new TlsSpy()), nodes, secure.settings(),
                "lazuli.tls { nodes = required, clients = required }", "lazuli.admin.token = " + TOKEN, more);
        try {
            assertFails(cloud.run("node", "invite"), "certs hand-over");
            cloud.command("certs", "hand-over", "--dir", secure.ca().root().toString());
            Await.until("all nodes are enrolled", () -> cloud.admin().call(AuthorityApi.STATE).nodes().size() == nodes);
            return cloud;
        } catch (RuntimeException | AssertionError e) {
            cloud.close();
            throw e;
        }
    }

    private static void assertFails(Output output, String reason) {
        assertTrue(output.status() != 0 && output.error().contains(reason), output.toString());
    }

    private static JoinToken invite(TestCloud cloud) {
        return JoinToken.parse(cloud.command("node", "invite", "--duties", "Edge, storage", "--fault-domain", "rack 2").text());
    }

    private static Admission admit(JoinToken token, KeyPair keys) throws IOException {
        JoinClient client = new JoinClient(token, keys);
        return client.admit(token.endpoints().getFirst(), new Applicant(client.proof(), SecureCloud.HOST, "", Map.of()));
    }

    private static void assertRefusedAndAudited(TestCloud cloud, JoinToken token, KeyPair keys, String reason) {
        String message = assertThrows(CliException.class, () -> admit(token, keys)).getMessage();
        assertTrue(message.contains(reason), message);
        Await.until("the audit log tells: " + reason, () -> cloud.command("audit", "--json").text().contains(reason));
    }

    @Test
    void aTokenAdmitsOneMachineAndCertificatesRenewThemselves() throws IOException {
        SecureCloud secure = SecureCloud.in(directory.resolve("ca"), 1);
        secure.certs("add", "node-1", "--days", "100");
        Identity shortLived = secure.identityOf("node-1");
        Path web = Files.writeString(directory.resolve("web.pem"),
                secure.ca().issuer().issueToServer(SecureCloud.HOST, Instant.now()).pem());
        try (TestCloud cloud = handedOver(secure, 1, "lazuli.tls.certificates = [{ certificate = \"" + web + "\" }]")) {
            JoinToken token = invite(cloud);
            KeyPair keys = PrivateKeys.generate();
            assertThrows(IOException.class, () -> admit(new JoinToken(token.secret(), "0".repeat(64), token.endpoints()), keys));
            assertEquals("open", cloud.command("node", "invitations", "--json").json().findValue("state").asText());
            assertPortsAreProbed(token, keys);

            Admission admission = admit(token, keys);
            assertEquals(keys.getPublic(), Pem.parse(admission.certificate()).getFirst().getPublicKey());
            assertEquals(Files.readString(cloud.data().resolve("node-1/master.key")), admission.masterKeys());
            assertEquals(List.of("node-2", "node-2"), List.of(admission.node(), admit(token, keys).node()));

            KeyPair other = PrivateKeys.generate();
            assertRefusedAndAudited(cloud, token, other, "was used by another machine");
            assertRefusedAndAudited(cloud, token, new KeyPair(keys.getPublic(), other.getPrivate()), "without the machine's key");
            assertRefusedAndAudited(cloud, new JoinToken("0".repeat(40), token.pin(), token.endpoints()), other, "is unknown");
            JsonNode unwanted = cloud.command("node", "invite", "--json").json();
            cloud.command("node", "invitations", "--revoke", unwanted.findValue("id").asText());
            assertRefusedAndAudited(cloud, JoinToken.parse(unwanted.path("token").asText()), other, "is revoked");
            JoinToken late = invite(cloud);
            cloud.advance(Duration.ofMinutes(61));
            assertRefusedAndAudited(cloud, late, other, "has expired");
            String audit = cloud.command("audit", "--json").text();
            assertTrue(audit.contains("admits node-2") && !audit.contains(token.secret()), audit);

            cloud.command("node", "revoke", "node-2", "--keep-keys");
            Await.until("both certificates are revoked", () -> cloud.admin().call(CertificateApi.REVOKED).serials().size() == 2);
            assertTrue(secure.identityOf("node-1").isValidAt(Instant.now().plus(Duration.ofDays(3_600))));
            assertEquals(shortLived.key(), secure.identityOf("node-1").key());
            cloud.command("certs", "export", "--dir", directory.resolve("copy").toString());
            assertEquals(secure.ca().issuer(), new CaDirectory(directory.resolve("copy")).issuer());
        }
    }

    private static void assertPortsAreProbed(JoinToken token, KeyPair keys) throws IOException {
        JoinClient client = new JoinClient(token, keys);
        try (ServerSocket open = new ServerSocket(0, 1, InetAddress.getLoopbackAddress()); Socket closed = new Socket()) {
            closed.bind(new InetSocketAddress(SecureCloud.HOST, 0));
            JoinFacts facts = client.check(token.endpoints().getFirst(), new Applicant(
                    client.proof(), SecureCloud.HOST, "", Map.of("raft", open.getLocalPort(), "chunk", closed.getLocalPort())));

            assertEquals(Set.of("chunk"), facts.unreachable().keySet());
            assertEquals(List.of("storage", "edge"), facts.duties());
            assertEquals("rack 2", facts.faultDomain());
        }
    }

    @Test
    void oneCommandLocksAStolenNodeOutAndOutlastsANodeThatIsDown() throws Exception {
        SecureCloud secure = SecureCloud.in(directory.resolve("ca"), 3);
        try (TestCloud cloud = handedOver(secure, 3, "")) {
            cloud.command("account", "create", "photos");
            String masterKey = cloud.admin().call(MasterKeyApi.STATE).id();
            cloud.command("issuer", "roll-keys");
            Identity forged = secure.ca().issuer()
                    .issueToNode(new NodeId("node-2"), List.of(SecureCloud.HOST), Instant.now().plus(Duration.ofDays(1)));
            assertTrue(isTakenForANode(forged));

            cloud.stop("node-2");
            assertFails(cloud.run("node", "revoke", "node-3"), "no majority");
            cloud.admin("node-1").call(AuthorityApi.ROTATE, new Rotate(new RotationOrder("a".repeat(32), List.of())));
            Await.until("the master key has changed", () -> cloud.asked("/master-key")
                    .filter(state -> !state.path("id").asText().equals(masterKey)).isPresent());
            assertFalse(isTakenForANode(forged));
            assertEquals(Set.of(forged), disconnected);
            Await.until("the status names the node", () -> SecureCloud.warnings(cloud).contains("waits for node-2;"));
            assertFails(cloud.run("node", "invite"), "being replaced");
            cloud.launch("node-2");
            Await.until("the rotation has ended", () -> cloud.admin("node-1").call(AuthorityApi.STATE).rotation().isEmpty());
            cloud.awaitWhole();

            Identity stolen = secure.identityOf("node-3");
            AdminClient thief = cloud.admin("node-1");
            JoinToken open = invite(cloud);
            String signingKeys = cloud.admin().call(IssuerApi.KEYS).toString();
            cloud.kill("node-3");
            assertTrue(cloud.command("node", "revoke", "node-3").text().contains("replaced on node-1, node-2."));

            assertNotEquals(signingKeys, cloud.admin().call(IssuerApi.KEYS).toString());
            assertFalse(Files.readString(cloud.data().resolve("node-3/master.key"))
                    .contains(cloud.admin().call(MasterKeyApi.STATE).id()));
            assertThrows(IOException.class, () -> admit(open, PrivateKeys.generate()));
            cloud.kill("node-1");
            cloud.start("node-1");
            for (AdminClient former : List.of(thief, cloud.admin("node-2").withToken(TOKEN))) {
                assertEquals(401, assertThrows(AdminException.class, () -> former.call(AuthorityApi.STATE)).status());
            }
            assertFalse(isTakenForANode(stolen) || isTakenForANode(forged));
            cloud.command("queue", "create", "orders", "--account", "photos");
            assertEquals("node-4", admit(invite(cloud), PrivateKeys.generate()).node());
        }
    }

    /** Asks the check that the first node makes after each handshake, on all ports between nodes. */
    private boolean isTakenForANode(Identity identity) {
        SSLSession session = (SSLSession) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {SSLSession.class},
                (proxy, method, arguments) -> identity.chainArray());
        try {
            tlsByNode.get("node-1").verify(session, Optional.empty(), () -> disconnected.add(identity));
            return true;
        } catch (SSLPeerUnverifiedException refused) {
            return false;
        }
    }
}
