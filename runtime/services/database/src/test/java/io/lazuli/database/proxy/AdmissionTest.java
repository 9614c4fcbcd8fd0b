package io.lazuli.database.proxy;

import static io.lazuli.database.proxy.ProxyFixture.ACCEPTED;
import static io.lazuli.database.proxy.ProxyFixture.HOST;
import static io.lazuli.database.proxy.ProxyFixture.IDLE;
import static io.lazuli.database.proxy.ProxyFixture.SERVER_KEY;
import static io.lazuli.database.proxy.ProxyFixture.STARTUP;
import static io.lazuli.database.proxy.ProxyFixture.VERSION;
import static io.lazuli.database.proxy.ProxyFixture.logIn;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.database.model.Topology.Route;
import io.lazuli.kernel.HostPort;
import io.lazuli.kernel.ports.PortTable;
import io.lazuli.service.PortOwner;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What happens before a server has answered. */
class AdmissionTest {

    private static final Packet SSL = new Packet(Packet.SSL_REQUEST, "");
    private static final Packet READ_ONLY =
            new Packet(VERSION, "user\0shop_a\0database\0shop\0default_transaction_read_only\0on\0\0");

    @TempDir
    Path directory;
    private ProxyFixture edge;

    private void start(String settings) throws Exception {
        edge = new ProxyFixture(directory, settings);
    }

    @AfterEach
    void close() {
        edge.close();
    }

    @Test
    void tlsBeginsOnRequestOrDirectlyAndMayBeRequired() throws Exception {
        start("tls.database = required");
        Peer asking = edge.connect(new Packet(Packet.GSSENC_REQUEST, ""));
        assertEquals("N", asking.text(1));
        assertEquals("S", asking.send(SSL.encode()).text(1));
        logIn(edge.secure(asking).send(STARTUP.encode()), edge.accept(edge.first, STARTUP));
        logIn(edge.secure(edge.connect(), "postgresql").send(STARTUP.encode()), edge.accept(edge.first, STARTUP));

        edge.secure(edge.connect()).send(STARTUP.encode()).expect(Farewell.NO_ALPN);
        edge.connect(STARTUP).expect(Farewell.NO_TLS);
        edge.connect(SSL, STARTUP).expect(Farewell.EARLY_BYTES);
    }

    @Test
    void whatNoServerMayGetIsRefusedWithItsReason() throws Exception {
        start("database-proxy.name-timeout = 0");
        edge.connect(new Packet(VERSION, "user\0shop_a\0user\0lazuli_admin\0\0")).expect(Farewell.ADMIN);
        edge.connect(new Packet(VERSION, "user\0lazuli_reader\0database\0shop\0\0")).expect(Farewell.ADMIN);
        edge.connect(new Packet(VERSION, "user\0a\0replication\0database\0\0")).expect(Farewell.REPLICATION);
        edge.connect(new Packet(VERSION, "\0")).expect(Farewell.NO_USER);
        edge.connect(new Packet(VERSION, "user\0other\0\0")).expect(Farewell.unknown("other"));
        edge.connect(new Packet(2 << Short.SIZE, STARTUP.body())).expect(Farewell.MALFORMED);
        edge.connect(new Packet(VERSION, "x".repeat(Packet.MAX_BYTES))).expect(Farewell.MALFORMED);
        Peer twice = edge.connect(SSL);
        assertEquals("N", twice.text(1));
        twice.send(SSL.encode()).expect(Farewell.MALFORMED);

        edge.connect(new Packet(VERSION, "replication\0database\0replication\0off\0" + STARTUP.body()));
        edge.accept(edge.first, new Packet(VERSION, "replication\0off\0" + STARTUP.body()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "tls.nodes = required"})
    void aConnectionOutlastsStartingSilentAndDeadServers(String way) throws Exception {
        start(way);
        Message version = new Message(Message.NEGOTIATE_VERSION, "\0\3\0\0\0\0\0\0");
        Peer client = edge.connect(STARTUP);
        edge.accept(edge.first, STARTUP).send(version, new Message(Message.ERROR, "SFATAL\0C57P03\0\0"));
        edge.accept(edge.first, STARTUP).socket().close();
        Peer silent = edge.accept(edge.first, STARTUP);
        edge.first.socket().close();
        edge.route(2, edge.first);
        silent.expectEnd();
        edge.route(3, edge.second);

        Peer server = edge.accept(edge.second, STARTUP).send(version, ACCEPTED);
        client.expect(version, ACCEPTED);
        server.tell(client, IDLE);
    }

    @Test
    void connectionsWaitForANewNameUpToTheirLimit() throws Exception {
        start("database-proxy { name-timeout = 1 min, max-held = 1 }");
        Peer client = edge.connect(STARTUP);
        Peer abandoned = edge.accept(edge.first, STARTUP);
        edge.route("other", edge.routes().get("shop"));
        abandoned.expectEnd();
        edge.connect(STARTUP).expect(Farewell.tooManyHeld("shop"));

        edge.route(1, edge.first);
        logIn(client, edge.accept(edge.first, STARTUP));
        edge.session();
    }

    @Test
    void aConnectionThatWaitsTooLongLearnsWhy() throws Exception {
        start("database-proxy.hold-timeout = 100 ms");
        edge.route("shop", new Route("id", 2, Optional.empty(), false, List.of()));
        edge.connect(STARTUP).expect(Farewell.waitedTooLong("shop", 100, "it has no primary"));
    }

    @Test
    void aSilentClientIsClosed() throws Exception {
        start("database-proxy.startup-timeout = 100 ms");
        edge.connect().expectEnd();
    }

    @Test
    void aFullPortSaysSoAndStillTakesACancel() throws Exception {
        start("database-proxy.max-connections = 1");
        String key = edge.session().key();
        edge.connect(STARTUP).expect(Farewell.PORT_FULL);
        edge.connect(new Packet(Packet.CANCEL_REQUEST, key));
        edge.accept(edge.first, new Packet(Packet.CANCEL_REQUEST, SERVER_KEY));
    }

    @Test
    void readersGetAStandbyOrElseThePrimary() throws Exception {
        start("");
        Peer client = edge.connect(edge.address(PortTable.DATABASE_READ)).send(STARTUP.encode());
        edge.accept(edge.second, READ_ONLY).socket().close();
        logIn(client, edge.accept(edge.first, READ_ONLY));
    }

    @Test
    void aPortTellsWhoseItIs() throws Exception {
        start("");
        assertEquals(PortOwner.STRANGER, EdgePorts.probe(edge.address(PortTable.DATABASE), "theirs"));
        assertEquals(PortOwner.OWN_CLOUD, EdgePorts.probe(edge.address(PortTable.DATABASE), "ours"));
        assertEquals(PortOwner.NOBODY, EdgePorts.probe(new HostPort(HOST, edge.reservePort()), "ours"));
    }
}
