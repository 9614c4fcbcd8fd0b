package io.lazuli.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.gateway.FrameWire.Frame;
import io.lazuli.gateway.routing.Attempts;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.role.HttpProtocol;
import io.lazuli.spec.web.WebInstance;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Clients of HTTP/1 before instances that the test plays frame by frame. */
class Http2InstanceTest extends GatewayFixture {

    @Override
    WebInstance instance(int index, int port, InstanceState state) {
        return super.instance(index, port, state).withProtocol(HttpProtocol.HTTP2, 0);
    }

    private Wire post() throws IOException {
        return client().request("POST /", "Content-Length: 5").send("order");
    }

    private static void serveOrder(FrameWire server, Wire client) throws Exception {
        server.head(1);
        assertEquals("order", server.next(Http2FrameTypes.DATA, 1).payload());
        server.answer(1, true);
        client.expect(200);
    }

    @Test
    void bodiesAndTrailersPassBothWaysAtOnce() throws Exception {
        start("");
        Wire client = client().request("POST /a?b", "Transfer-Encoding: chunked", "Connection: keep-alive");
        FrameWire server = FrameWire.ofInstance(first.accept());
        Frame head = server.head(1);
        assertEquals(List.of("/a?b", "shop.localhost", "", LOOPBACK),
                List.of(head.get(":path"), head.get(":authority"), head.get("host"), head.get("x-forwarded-for")));

        server.answer(1, false).data(1, "down", false);
        client.head();
        assertEquals("down", client.chunk());
        client.send("2\nup\n0\nSum: 1\n\n");
        assertEquals("up", server.next(Http2FrameTypes.DATA, 1).payload());
        assertEquals("1", server.head(1).get("sum"));
        server.trailers(1, "sum", "2");
        assertEquals("2", client.head().get("sum"));
    }

    @Test
    void requestsShareAConnectionUpToTheLimitOfTheInstance() throws Exception {
        start("");
        List<Wire> clients = List.of(client().request("GET /"), client().request("GET /"), client().request("GET /"));
        settle();
        FrameWire full = FrameWire.ofInstance(first.accept(), Http2CodecUtil.SETTINGS_MAX_CONCURRENT_STREAMS, 2);
        FrameWire further = FrameWire.ofInstance(first.accept());
        full.head(3);
        further.head(1);
        full.answer(3, true).answer(1, true);
        further.answer(1, true);
        for (Wire client : clients) {
            client.expect(200);
        }

        passMillis(1_000);
        full.expectGoAway(Http2Error.NO_ERROR);
        assertFalse(full.hasGot(Http2FrameTypes.RST_STREAM, 1));
        assertEquals("", full.wire.rest());
    }

    @Test
    void onlyAPostAboveTheLastStreamOfAGoAwayIsSentAgain() throws Exception {
        start("");
        Wire begun = post();
        FrameWire leaving = FrameWire.ofInstance(first.accept());
        leaving.head(1);
        Wire late = post();
        leaving.head(3);

        leaving.goAway(Integer.MAX_VALUE).goAway(1);
        serveOrder(FrameWire.ofInstance(first.accept()), late);
        leaving.wire.close();
        begun.expect(502);
    }

    @Test
    void refusalsAreRetriedUpToALimit() throws Exception {
        start("");
        Wire client = post();
        for (int i = 0; i < Attempts.MAX_REFUSALS; i++) {
            FrameWire server = FrameWire.ofInstance(first.accept());
            server.head(1);
            server.reset(1, Http2Error.REFUSED_STREAM).expectGoAway(Http2Error.NO_ERROR);
            passMillis(200);
        }
        client.expect(502);
    }

    @Test
    void aPostGoesElsewhereIfTheConnectionEndsBeforeItsSettings() throws Exception {
        start("");
        Wire client = post();
        Wire dying = first.accept();
        list(first.ready(), second.ready());
        dying.close();

        serveOrder(FrameWire.ofInstance(second.accept()), client);
    }

    @Test
    void aPostStaysWithItsInstanceWhenThatIsLostOrResetsIt() throws Exception {
        start("");
        Wire client = post();
        FrameWire server = FrameWire.ofInstance(first.accept());
        server.head(1);
        list(first.as(InstanceState.UNHEALTHY), second.ready());
        settle();

        server.reset(1, Http2Error.INTERNAL_ERROR);
        assertTrue(client.expect(502).contains("reset the stream"));
    }

    @Test
    void anInstanceThatSendsNoSettingsIsGivenUp() throws Exception {
        start("");
        Wire client = post();
        first.accept();
        passMillis(60_000);

        assertTrue(client.expect(502).contains("HTTP/2"));
    }

    @Test
    void cancellationsReachTheInstanceAndManyRenewTheConnection() throws Exception {
        start("");
        FrameWire client = FrameWire.over(client());
        client.get();
        FrameWire server = FrameWire.ofInstance(first.accept());
        for (int stream = 1; stream < 2 * UpstreamSession.RESETS_TO_RETIRE; stream = client.get()) {
            server.head(stream);
            client.cancel(stream);
            server.expectReset(Http2Error.CANCEL, stream);
        }
        FrameWire.ofInstance(first.accept()).head(1);
    }

    @Test
    void aHeadAboveTheLimitOfTheInstanceNeverReachesTheSharedConnection() throws Exception {
        start("");
        Wire client = client().request("GET /", "Large: " + "x".repeat(2_000));
        FrameWire server = FrameWire.ofInstance(first.accept(), Http2CodecUtil.SETTINGS_MAX_HEADER_LIST_SIZE, 2_000);

        client.expect(431);
        serveOrder(server, post());
    }

    @Test
    void aClientThatDoesNotReadStopsOnlyItsOwnStream() throws Exception {
        start("");
        FrameWire slow = FrameWire.over(client()).withClosedWindows();
        slow.get();
        FrameWire server = FrameWire.ofInstance(first.accept());
        server.head(1);
        server.answer(1, false);
        for (int i = 0; i < 16; i++) {
            server.data(1, "x".repeat(FrameWire.FRAME_BYTES), false);
        }
        Wire other = client().request("GET /");
        server.head(3);
        server.answer(3, false).data(3, "quick", true);
        assertEquals("quick", other.expect(200));
        assertFalse(server.roundTrip().hasGot(Http2FrameTypes.WINDOW_UPDATE, 1));

        server.data(1, "", true);
        assertEquals(16 * FrameWire.FRAME_BYTES, slow.grant(0, 1 << 20).grant(1, 1 << 20).expect(200, 1).length());
    }

    @Test
    void anEarlyAnswerIsWholeAndEndsTheUpload() throws Exception {
        start("");
        Wire client = client().request("POST /", "Content-Length: 5");
        FrameWire server = FrameWire.ofInstance(first.accept());
        server.head(1);
        server.answer(1, true, ":status", "413");

        client.expect(413);
        server.expectReset(Http2Error.CANCEL, 1);
    }

    @ParameterizedTest
    @CsvSource({":status, none", ":status,", ":status, 99", ":status, 101", ":status, 100", "split, 'a\r\nb: c'"})
    void anInvalidHeadIsNotPassedOn(String name, String value) throws Exception {
        start("");
        Wire client = post();
        FrameWire server = FrameWire.ofInstance(first.accept());
        server.head(1);
        server.answer(1, true, name, value);

        client.expect(502);
    }

    @Test
    void onlyTheAnswerToAHeadMayLackItsAnnouncedBody() throws Exception {
        start("");
        Wire client = client().request("HEAD /");
        FrameWire server = FrameWire.ofInstance(first.accept());
        server.head(1);
        server.answer(1, true, "content-length", "5");
        assertEquals("5", client.head().get("Content-Length"));

        client.request("GET /");
        server.head(3);
        server.answer(3, true, "content-length", "5");
        assertThrows(IOException.class, () -> client.expect(200));
        assertEquals(502, lastLogged().status());
    }

    @Test
    void aWebSocketGoesByHttp1() throws Exception {
        start("");
        Wire client = client().request("GET /", "Connection: Upgrade", "Upgrade: websocket");
        first.asked().close();
        assertTrue(client.expect(502).contains("must also speak HTTP/1.1"));

        client.request("GET /", "Connection: Upgrade", "Upgrade: websocket");
        first.asked().send("HTTP/1.1 101 Switching\nConnection: Upgrade\nUpgrade: websocket\n\n");
        client.expect(101);
    }
}
