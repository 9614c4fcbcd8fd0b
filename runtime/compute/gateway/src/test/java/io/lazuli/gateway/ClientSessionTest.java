package io.lazuli.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.lazuli.gateway.http.RequestDecoder;
import io.lazuli.gateway.http2.Http2Session;
import io.lazuli.service.network.PortTunnels;
import io.netty.buffer.ByteBufUtil;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** The limits, timeouts and the end of a client's HTTP/2 connection. */
class ClientSessionTest extends NetworkFixture {

    private static final String PROXY = ", trusted-proxies = [\"127.0.0.1\"]";

    private FrameWire startWithClient(String settings) throws Exception {
        start(settings);
        return FrameWire.over(client());
    }

    /** Such a stream takes a slot, but no connection to an instance. */
    private static int unfinished(FrameWire client) throws Exception {
        return client.open("GET", false);
    }

    private static void assertFreeSlots(int count, FrameWire client) throws Exception {
        List<Integer> streams = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            streams.add(unfinished(client));
        }
        client.expect(503, client.get(":authority", "nobody"));
        for (int stream : streams) {
            assertFalse(client.hasGot(Http2FrameTypes.HEADERS, stream));
            client.cancel(stream);
        }
    }

    @Test
    void streamsCountAsConnectionsAndFreeTheirSlotsHoweverTheyEnd() throws Exception {
        FrameWire client = startWithClient("max-connections = 4" + PROXY);
        assertFreeSlots(4, client);
        int kept = unfinished(client);
        client.expect(404, client.get(":authority", "nobody"));
        int malformed = client.post("content-length", "0");
        client.data(malformed, "a", true);
        client.expectReset(Http2Error.PROTOCOL_ERROR, malformed);
        FrameWire leaving = FrameWire.over(client());
        unfinished(leaving);
        leaving.get();
        Wire instance = first.asked();
        leaving.wire.reset();
        instance.rest();
        client.cancel(kept);
        assertFreeSlots(4, client);
    }

    @Test
    void oneAddressLeavesAQuarterFreeAndLosesItsSlowUploadsThen() throws Exception {
        FrameWire client = startWithClient("max-connections = 4");
        assertFreeSlots(3, client);
        int slow = client.post();
        client.get();
        client.get();
        client.roundTrip();
        clock.advanceMillis(10_000);
        client.expect(408, slow);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void streamsOfASandboxCountAsPrivateConnections() throws Exception {
        start("tcp.max-connections-per-project = 2", PRIVATE_WEB);
        FrameWire client = FrameWire.over(call(80));
        assertFreeSlots(2, client);
        int stream = client.get();
        first.asked().ok("inside");
        assertEquals("inside", client.expect(200, stream));
        assertFreeSlots(2, client);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aTunnelAnswersThePreface() throws Exception {
        start("", PRIVATE_WEB);
        PortTunnels.Tunnel tunnel = await(gateway.tunnels().open(
                new PortTunnels.Target(TEAM, "shop", "web", OptionalInt.empty(), "http"), InetAddress.getLoopbackAddress()));
        await(tunnel.write(ByteBufUtil.getBytes(Http2CodecUtil.connectionPrefaceBuf())));
        assertEquals(Http2FrameTypes.SETTINGS, await(tunnel.read()).orElseThrow()[3]);
        tunnel.close();
    }

    @Test
    void heldStreamsLeaveTheirSlotsToOthers() throws Exception {
        FrameWire client = startWithClient("max-connections = 2" + PROXY);
        gateway.update(List.of(SHOP.withOnDemand(true)), List.of());
        List<Integer> held = List.of(client.get(), client.get(), client.get());
        client.cancel(client.get());
        assertFreeSlots(2, client);
        client.roundTrip();
        gateway.update(List.of(SHOP.withOnDemand(true)), List.of(first.ready()));
        for (int i = 0; i < held.size(); i++) {
            first.asked().send("HTTP/1.1 204 No Content\nConnection: close\n\n");
        }
        for (int stream : held) {
            client.expect(204, stream);
        }
        assertFreeSlots(2, client);
    }

    @Test
    void theLimitOfStreamsHoldsWithoutAnAcknowledgement() throws Exception {
        FrameWire client = startWithClient("");
        for (int i = 0; i < ClientSession.MAX_STREAMS; i++) {
            unfinished(client);
        }
        int refused = client.post();
        client.data(refused, "under way", true);
        client.expectReset(Http2Error.REFUSED_STREAM, refused);
        client.cancel(1);
        client.expect(404, client.get(":authority", "nobody"));
    }

    @Test
    void largeHeadsAreRefusedAfterTheirCookiesAreJoined() throws Exception {
        FrameWire client = startWithClient("max-head-size = 1 KiB");
        client.expect(414, client.get(":path", "/" + "a".repeat(1_024)));
        client.expect(431, client.get("cookie", "a".repeat(600), "cookie", "b".repeat(600)));
        client.expect(431, client.get("a,b,".repeat(RequestDecoder.MAX_HEADERS).split(",")));
        client.expect(431, client.get(("a," + "b".repeat(1_000) + ",").repeat(500).split(",")));
        client.expect(404, client.get((":authority,nobody," + "cookie,a=b,".repeat(150)).split(",")));
    }

    @Test
    void manyResetsOfEitherSideFirstRenewTheConnectionAndThenEndIt() throws Exception {
        start("");
        for (boolean byClient : List.of(true, false)) {
            FrameWire client = FrameWire.over(client());
            for (int i = 0; i <= Http2Session.MAX_RESETS; i++) {
                if (byClient) {
                    client.cancel(unfinished(client));
                } else {
                    client.grant(unfinished(client), Integer.MAX_VALUE);
                }
            }
            client.expectGoAway(Http2Error.NO_ERROR);
            client.expectGoAway(Http2Error.ENHANCE_YOUR_CALM);
            client.wire.rest();
        }
    }

    @Test
    void tooManyControlFramesOrContinuationsEndTheConnection() throws Exception {
        FrameWire client = startWithClient("");
        client.wire.send("\0\0\0\177\0\0\0\0\0".repeat(ClientSession.MAX_CONTROL_FRAMES));
        client.expectGoAway(Http2Error.ENHANCE_YOUR_CALM);
        client = FrameWire.over(client()).send(Http2FrameTypes.HEADERS, 0, 1, new byte[0]);
        client.wire.send("\0\0\0\11\0\0\0\0\1".repeat(100));
        client.expectGoAway(Http2Error.ENHANCE_YOUR_CALM);
    }

    @Test
    void anUnfinishedPrefaceOrHeadHasTheHeadTimeout() throws Exception {
        FrameWire inHead = startWithClient("").send(Http2FrameTypes.HEADERS, 0, 1, new byte[1]);
        FrameWire withoutSettings = new FrameWire(client().send(FrameWire.PREFACE));
        Wire inPreface = client().send("PRI");
        FrameWire withoutEnd = FrameWire.over(client());
        int stream = unfinished(withoutEnd);
        passMillis(30_000);
        inHead.expectGoAway(Http2Error.ENHANCE_YOUR_CALM);
        withoutSettings.expectGoAway(Http2Error.ENHANCE_YOUR_CALM);
        inPreface.expect(408);
        withoutEnd.expect(408, stream);
    }

    @Test
    void aStreamThatIsNotReadEndsAlthoughItsSiblingsMove() throws Exception {
        FrameWire client = startWithClient("").withClosedWindows();
        int stalled = client.get();
        first.asked().ok("never read");
        client.head(stalled);
        passMillis(59_000);
        int sibling = client.get();
        first.asked().ok("a".repeat(20_000));
        client.grant(sibling, 20_000).expect(200, sibling);
        passMillis(1_000);
        client.expectReset(Http2Error.INTERNAL_ERROR, stalled);
    }

    @Test
    void bytesBehindAClosedWindowCountAsBufferMemory() throws Exception {
        FrameWire client = startWithClient("buffer-memory = 16 KiB").withClosedWindows();
        int stalled = client.get();
        first.asked().ok("a".repeat(20_000));
        client.head(stalled);
        client.expectReset(Http2Error.INTERNAL_ERROR, stalled);
        client.roundTrip();
    }

    @Test
    void theFieldsOfAnUnfinishedRequestCountAsBufferMemory() throws Exception {
        FrameWire client = startWithClient("buffer-memory = 16 KiB");
        client.expectReset(Http2Error.INTERNAL_ERROR, client.open("GET", false, "a,b,".repeat(500).split(",")));
        client.roundTrip();
    }

    @Test
    void pingsDoNotKeepAnIdleConnection() throws Exception {
        FrameWire client = startWithClient("");
        passMillis(74_000);
        client.roundTrip();
        passMillis(1_000);
        assertEquals(Integer.MAX_VALUE, client.expectGoAway(Http2Error.NO_ERROR));
        passMillis(1_000);
        assertEquals(0, client.expectGoAway(Http2Error.NO_ERROR));
        assertEquals("", client.wire.rest());
    }

    @Test
    void aGatewayThatStopsAnswersTheStreamsThatWereUnderWay() throws Exception {
        FrameWire client = startWithClient("").roundTrip();
        CompletableFuture<Void> stopped = gateway.stop(false).toCompletableFuture();
        assertEquals(Integer.MAX_VALUE, client.expectGoAway(Http2Error.NO_ERROR));
        int underWay = client.get();
        client.next(Http2FrameTypes.PING, 0);
        client.send(Http2FrameTypes.PING, Http2Flags.ACK, 0, new byte[8]);
        assertEquals(underWay, client.expectGoAway(Http2Error.NO_ERROR));
        int late = client.post();
        client.data(late, "a", true);
        client.expectReset(Http2Error.REFUSED_STREAM, late);
        assertFalse(stopped.isDone());
        first.asked().ok("last");
        assertEquals("last", client.expect(200, underWay));
        client.wire.rest();
        client.wire.close();
        await(stopped);
    }
}
