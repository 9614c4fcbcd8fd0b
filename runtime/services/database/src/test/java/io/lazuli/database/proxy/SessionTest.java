package io.lazuli.database.proxy;

import static io.lazuli.database.proxy.ProxyFixture.ACCEPTED;
import static io.lazuli.database.proxy.ProxyFixture.COMMITTED;
import static io.lazuli.database.proxy.ProxyFixture.HOST;
import static io.lazuli.database.proxy.ProxyFixture.IDLE;
import static io.lazuli.database.proxy.ProxyFixture.IN_TRANSACTION;
import static io.lazuli.database.proxy.ProxyFixture.QUERY;
import static io.lazuli.database.proxy.ProxyFixture.SERVER_KEY;
import static io.lazuli.database.proxy.ProxyFixture.STARTUP;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.database.model.ServerAddress;
import io.lazuli.database.model.Topology.Route;
import io.lazuli.database.proxy.ProxyFixture.Ends;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.HostPort;
import io.lazuli.net.certificate.Certificates;
import io.lazuli.net.tls.NodeTls;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What happens after a server has answered, directly and through the tunnel. */
class SessionTest {

    private static final Packet CANCEL = new Packet(Packet.CANCEL_REQUEST, SERVER_KEY);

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
    void aWriterIsNotLeftOnAServerInRecovery() throws Exception {
        start("");
        Peer client = edge.connect(STARTUP);
        edge.accept(edge.first, STARTUP).send(ACCEPTED, Message.IN_RECOVERY, IDLE);
        client.expect(ACCEPTED);
        client.expect(Farewell.LOGIN_INTERRUPTED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "tls.nodes = required"})
    void sessionsOfADeposedPrimaryEnd(String way) throws Exception {
        start(way);
        Ends idle = edge.session();
        Ends busy = edge.session();
        busy.client().tell(busy.server(), QUERY);
        edge.route(2, edge.first);
        idle.client().expect(Farewell.MOVED);
        busy.client().expect(Farewell.INTERRUPTED);
        busy.server().expectEnd();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSwitchoverOrAStopEndsSessionsBetweenTransactions(boolean stop) throws Exception {
        start("");
        Ends idle = edge.session();
        Ends busy = edge.session();
        busy.client().tell(busy.server(), QUERY);
        busy.server().tell(busy.client(), IN_TRANSACTION);
        CompletionStage<Void> stopped = stop ? edge.proxy.stop() : CompletableFuture.completedStage(null);
        edge.route("shop", new Route("id", 1, Optional.of(edge.first.address()), !stop, List.of()));

        idle.client().expect(stop ? Farewell.STOPPING : Farewell.MOVED);
        busy.client().tell(busy.server(), QUERY);
        busy.server().tell(busy.client(), COMMITTED, IDLE);
        busy.client().expect(stop ? Farewell.STOPPING : Farewell.MOVED);
        Blocking.await(stopped);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "tls.nodes = required"})
    void aClientThatHasClosedItsHalfGetsALargeAnswerWhole(String way) throws Exception {
        start(way);
        Ends ends = edge.session();
        Message row = new Message('D', "0123456789".repeat(800_000));
        ends.client().send(QUERY).socket().shutdownOutput();
        ends.server().expect(QUERY, Message.TERMINATE);
        FutureTask<Void> answer = new FutureTask<>(() -> {
            ends.server().send(row, IDLE).socket().close();
            return null;
        });
        Thread.ofVirtual().start(answer);
        assertTrue(row.equals(ends.client().message()));
        ends.client().expect(IDLE);
        ends.client().expectEnd();
        answer.get();
    }

    @Test
    void theSuccessOfACancelledCommitIsNotToldWithoutAStandby() throws Exception {
        start("");
        Ends ends = edge.session();
        assertNotEquals(SERVER_KEY, ends.key());
        assertEquals(SERVER_KEY.length(), ends.key().length());
        edge.connect(CANCEL).expectEnd();
        ends.client().tell(ends.server(), QUERY);
        edge.connect(new Packet(Packet.CANCEL_REQUEST, ends.key()));
        edge.accept(edge.first, CANCEL);

        ends.server().send(COMMITTED, IDLE);
        edge.barrier().completeExceptionally(new TimeoutException());
        ends.client().expect(Farewell.NOT_REPLICATED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "tls.nodes = required"})
    void allThatALateCancelCanHitWaitsForAStandbyAndNothingLater(String way) throws Exception {
        start(way);
        Ends ends = edge.session();
        Peer canceller = edge.connect(new Packet(Packet.CANCEL_REQUEST, ends.key()));
        Peer postmaster = edge.accept(edge.first, CANCEL);
        ends.client().tell(ends.server(), QUERY, QUERY);
        postmaster.socket().close();
        canceller.expectEnd();

        ends.server().send(COMMITTED, IDLE);
        CompletableFuture<Void> forFirst = edge.barrier();
        ends.server().send(COMMITTED, IDLE);
        forFirst.complete(null);
        ends.client().expect(COMMITTED, IDLE);
        edge.barrier().complete(null);
        ends.client().expect(COMMITTED, IDLE);

        ends.client().tell(ends.server(), QUERY);
        ends.server().tell(ends.client(), COMMITTED, IDLE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "tls.nodes = required"})
    void afterACancelOfUnknownFateLaterAnswersWaitToo(String way) throws Exception {
        start(way);
        Ends ends = edge.session();
        Peer canceller = edge.connect(new Packet(Packet.CANCEL_REQUEST, ends.key()));
        try (Socket reset = edge.accept(edge.first, CANCEL).socket()) {
            reset.setSoLinger(true, 0);
        }
        canceller.expectEnd();

        ends.client().tell(ends.server(), QUERY);
        ends.server().send(COMMITTED, IDLE);
        assertFalse(edge.barrier().isDone());
        edge.route(2, edge.second);
        ends.client().expect(Farewell.INTERRUPTED);
    }

    @Test
    void theSuccessOfACommitWhoseWaitHasTimedOutIsNotToldWithoutAStandby() throws Exception {
        start("");
        Ends ends = edge.session();
        ends.client().tell(ends.server(), QUERY);
        ends.server().send(ProtocolTest.CANCELLED_WAIT, COMMITTED, IDLE);
        edge.barrier().completeExceptionally(new TimeoutException());
        ends.client().expect(Farewell.NOT_REPLICATED);
    }

    @Test
    void aWithheldAnswerArrivesAlthoughTheServerHasClosed() throws Exception {
        start("");
        Ends ends = edge.session();
        ends.client().send(QUERY).socket().shutdownOutput();
        ends.server().expect(QUERY, Message.TERMINATE);
        ends.server().send(ProtocolTest.CANCELLED_WAIT, COMMITTED, IDLE).socket().close();
        edge.barrier().complete(null);
        ends.client().expect(ProtocolTest.CANCELLED_WAIT, COMMITTED, IDLE);
        ends.client().expectEnd();
    }

    @Test
    void theTunnelLeadsProgramsToServersOnlyAndEndsWithARevocation() throws Exception {
        start("tls.nodes = required");
        ServerAddress published = edge.first.address();
        HostPort entrance = edge.tunnel.dial(published);
        assertNotEquals(published.port(), entrance.port());
        assertEquals(entrance, edge.tunnel.dial(published));
        Peer standby = edge.connect(entrance).send(STARTUP.encode());
        Peer server = edge.accept(edge.first, STARTUP);
        server.tell(standby, ACCEPTED);

        try (ServerSocket other = new ServerSocket(0, 0, InetAddress.getByName(HOST))) {
            ServerAddress unpublished = new ServerAddress(published.node(), HOST, other.getLocalPort(), published.tunnelPort());
            edge.connect(edge.tunnel.dial(unpublished)).expectEnd();
        }
        NodeTls nodes = edge.tls.nodes().orElseThrow();
        nodes.revoke(List.of(Certificates.serial(nodes.credentials().identity().certificate())));
        standby.expectEnd();
        server.expectEnd();
        edge.connect(entrance).expectEnd();
    }
}
