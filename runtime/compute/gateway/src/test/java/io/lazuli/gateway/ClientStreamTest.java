package io.lazuli.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.spec.web.WebRoleInfo;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** How streams of HTTP/2 become requests of HTTP/1, and how their answers are framed. */
class ClientStreamTest extends GatewayFixture {

    private FrameWire startWithClient(String settings) throws Exception {
        start(settings);
        return FrameWire.over(client());
    }

    @Test
    void eachStreamIsRoutedByItsOwnAuthorityAndAnsweredInAnyOrder() throws Exception {
        FrameWire client = startWithClient("instance-wait = 0");
        gateway.update(List.of(SHOP, new WebRoleInfo("blog", "web", List.of(), "")), List.of(first.ready()));
        int slow = client.get(":scheme", "https", ":path", "/\u00e4?b", "cookie", "a=1", "cookie", "b=2", "x-name", "\u00e4");
        Wire instance = first.accept();
        Wire.Head head = instance.head();
        assertEquals("GET /\u00e4?b HTTP/1.1", head.line());
        assertEquals(List.of("shop.localhost", "a=1; b=2", "http", "\u00e4"),
                Stream.of("Host", "Cookie", "X-Forwarded-Proto", "X-Name").map(head::get).toList());
        assertTrue(client.expect(503, client.get(":authority", "blog.localhost")).contains("blog"));
        client.expect(404, client.get(":authority", "nobody.localhost"));
        instance.ok("late");
        assertEquals("late", client.expect(200, slow));
    }

    @Test
    void anAnswerKeepsItsInterimHeadsAndTrailersButNoConnectionHeaders() throws Exception {
        FrameWire client = startWithClient("");
        int stream = client.get();
        first.asked().send("HTTP/1.1 103 Early Hints\nLink: </a>\n\nHTTP/1.1 200 OK\nConnection: keep-alive\nSet-Cookie: a=1\n"
                + "Set-Cookie: b=2\nTransfer-Encoding: chunked\n\n2\nab\n0\nX-Sum: 7\nKeep-Alive: 1\n\n");
        assertEquals("</a>", client.head(stream).get("link"));
        assertEquals("a=1|b=2", client.head(stream).get("set-cookie"));
        assertEquals("ab", client.next(Http2FrameTypes.DATA, stream).payload());
        assertEquals("7", client.head(stream).get("x-sum"));
        assertTrue(client.head(client.open("HEAD", true, ":authority", "nobody")).endsStream());
    }

    @Test
    void fieldsThatAnInstanceCouldReadAsAnotherRequestAreRefused() throws Exception {
        FrameWire client = startWithClient("");
        String[][] invalid = {{":path", "/ HTTP/1.1\r\nHost: b"}, {":path", "http://shop.localhost/"}, {":path", null},
            {":method", "GET /"}, {":method", null}, {":scheme", null}, {":authority", "shop.localhost\r\na: b"},
            {":authority", "a@shop.localhost"}, {":authority", null}, {"host", "other"}, {"a", "b\r\nc: d"}, {"a", "b\r\n c"},
            {"a", "b\0"}, {"cookie", "a\nb"}, {"a: b\r\nc", "d"}, {"transfer-encoding ", "chunked"}, {"Upper", "case"},
            {"transfer-encoding", "chunked"}, {"connection", "host"}, {"upgrade", "websocket"}, {"content-length", "5"},
            {"content-length", "+0"}, {"content-length", "0", "content-length", "1"}};
        for (String[] fields : invalid) {
            int stream = client.get(fields);
            if (client.roundTrip().hasGot(Http2FrameTypes.RST_STREAM, stream)) {
                client.expectReset(Http2Error.PROTOCOL_ERROR, stream);
            } else {
                client.expect(400, stream);
            }
        }
        client.expect(501, client.open("CONNECT", false, ":path", null, ":scheme", null));
        client.get(":path", "/first", ":authority", null, "host", "shop.localhost");
        assertEquals("GET /first HTTP/1.1", first.accept().head().line());
    }

    @Test
    void aBodyThatDiffersFromItsLengthEndsTheConnectionToTheInstance() throws Exception {
        FrameWire client = startWithClient("");
        for (String body : List.of("a", "abGET / HTTP/1.1\r\n\r\n")) {
            int stream = client.post("content-length", "2");
            Wire instance = first.asked();
            client.data(stream, body, true);
            client.expectReset(Http2Error.PROTOCOL_ERROR, stream);
            assertEquals("", instance.rest());
        }
    }

    @Test
    void anEmptyLastFrameIsNoBodyAndABodyWithoutALengthIsChunked() throws Exception {
        FrameWire client = startWithClient("");
        client.data(client.open("GET", false), "", true);
        assertNull(first.accept().head().get("Transfer-Encoding"));
        client.data(client.post("content-length", "0"), "", true);
        assertEquals("0", first.accept().head().get("Content-Length"));
        client.open("POST", true);
        assertEquals("0", first.accept().head().get("Content-Length"));
        for (String method : List.of("GET", "POST")) {
            int stream = client.open(method, false);
            client.data(stream, "a", false);
            client.data(stream, "b", true);
            Wire instance = first.accept();
            assertEquals("ab", instance.body(instance.head()));
        }
    }

    @Test
    void trailersOfBothProtocolsPassWithoutWhatOnlyTheGatewayMaySay() throws Exception {
        FrameWire client = startWithClient("trusted-proxies = [\"127.0.0.1\"]");
        client.trailers(client.post(), "x-sum", "7", "x-ms-client-principal-name", "a", "x-forwarded-for", "b", "cookie", "c=d",
                "host", "e", "content-length", "1", "x-original-url", "/f", "forwarded", "for=g");
        assertEquals(Map.of("x-sum", "7"), first.asked().head().headers());
        client().request("POST /", "Transfer-Encoding: chunked").send("0\nX-Sum: 7\nX_MS_Client_Principal: a\nCookie: c=d\n\n");
        assertEquals(Map.of("x-sum", "7"), first.asked().head().headers());

        int stream = client.post();
        Wire instance = first.asked();
        client.trailers(stream, "a", "b\r\n\r\nGET / HTTP/1.1");
        assertEquals("", instance.rest());
    }

    @Test
    void aRefusedCallGetsItsStatusInOneFrame() throws Exception {
        FrameWire client = startWithClient("");
        int stream = client.post(":authority", "nobody", "content-type", "application/grpc", "te", "trailers");
        FrameWire.Frame head = client.head(stream);
        assertEquals(List.of("200", "12", true), List.of(head.get(":status"), head.get("grpc-status"), head.endsStream()));
        client.expectReset(Http2Error.NO_ERROR, stream);
    }

    @Test
    void theRestOfARefusedUploadIsReadForAWhile() throws Exception {
        FrameWire client = startWithClient("max-body-size = 4");
        int stream = client.post("content-length", "1000000");
        client.expect(413, stream);
        for (int i = 0; i < 3; i++) {
            client.data(stream, "a".repeat(FrameWire.FRAME_BYTES), false);
        }
        client.next(Http2FrameTypes.WINDOW_UPDATE, stream);
        passMillis(10_000);
        client.expectReset(Http2Error.NO_ERROR, stream);
        client.data(stream, "under way", false);
        assertFalse(client.roundTrip().hasGot(Http2FrameTypes.RST_STREAM, stream));
    }

    @Test
    void aCancelAndABrokenAnswerEndOnlyTheirStreams() throws Exception {
        FrameWire client = startWithClient("");
        int cancelled = client.get();
        Wire instance = first.asked();
        client.cancel(cancelled);
        assertEquals("", instance.rest());
        assertEquals(499, lastLogged().status());
        int broken = client.get();
        first.asked().send("HTTP/1.1 200 OK\nTransfer-Encoding: chunked\n\n1\na\n").close();
        client.head(broken);
        assertFalse(client.next(Http2FrameTypes.DATA, broken).endsStream());
        client.expectReset(Http2Error.INTERNAL_ERROR, broken);
        client.roundTrip();
    }

    @Test
    void aPausedUploadGetsNoWindowAndDoesNotBlockItsSiblings() throws Exception {
        FrameWire client = startWithClient("");
        gateway.update(List.of(SHOP.withOnDemand(true)), List.of());
        int stream = client.post("content-length", "100000");
        for (int i = 0; i < 60; i++) {
            client.data(stream, "a".repeat(1_000), false);
        }
        client.expect(404, client.get(":authority", "nobody"));
        assertFalse(client.hasGot(Http2FrameTypes.WINDOW_UPDATE, stream));
        list(first.ready());
        assertEquals("a".repeat(60_000), first.asked().read(60_000));
        assertEquals(60_000, client.next(Http2FrameTypes.WINDOW_UPDATE, stream).intAt(0));
        client.data(stream, "a".repeat(10_000), false);
        assertTrue(client.next(Http2FrameTypes.WINDOW_UPDATE, stream).intAt(0) > ClientStream.UPLOAD_WINDOW_BYTES / 2);
    }

    @Test
    void theProtocolIsToldAlsoFromSplitBytesAndCanBeTurnedOff() throws Exception {
        start("");
        Wire newer = client().send("P");
        Wire older = client().send("P");
        settle();
        new FrameWire(newer.send(FrameWire.PREFACE.substring(1))).send(Http2FrameTypes.SETTINGS, 0, 0, new byte[0]).roundTrip();
        older.request("UT /");
        assertEquals("PUT / HTTP/1.1", first.accept().head().line());
        start("http2 = off");
        client().send(FrameWire.PREFACE).expect(505);
    }
}
