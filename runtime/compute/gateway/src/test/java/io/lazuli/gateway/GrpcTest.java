package io.lazuli.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.gateway.FrameWire.Frame;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.role.HttpProtocol;
import io.lazuli.spec.web.WebInstance;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The test plays both ends of each call. The first call is stream 1 at both. */
class GrpcTest extends SignInFixture {

    private static final String MESSAGE = "\0\0\0\0\2hi";
    private static final String TYPE = "application/grpc";
    private static final int UNAVAILABLE = 14;
    private static final long STOP_TIMEOUT_MILLIS = 30_000;

    private FrameWire client;
    private FrameWire server;

    @Override
    WebInstance instance(int index, int port, InstanceState state) {
        return super.instance(index, port, state).withProtocol(HttpProtocol.GRPC, STOP_TIMEOUT_MILLIS);
    }

    private void call(String name, String value) throws Exception {
        client = FrameWire.over(client());
        client.post("content-type", TYPE, "te", "trailers", name, value);
    }

    private Frame accept() throws Exception {
        server = FrameWire.ofInstance(first.accept());
        return server.head(1);
    }

    private Frame begin() throws Exception {
        call("trace-bin", "AQ");
        return accept();
    }

    private static void pass(FrameWire from, String bytes, FrameWire to) throws Exception {
        from.data(1, bytes, false);
        assertEquals(bytes, to.next(Http2FrameTypes.DATA, 1).payload());
    }

    private void converse() throws Exception {
        server.answer(1, false, "content-type", TYPE);
        assertFalse(client.head(1).endsStream());
        for (int round = 0; round < 2; round++) {
            pass(client, MESSAGE, server);
            pass(server, MESSAGE, client);
        }
    }

    private Frame expectStatus(int status, int stream) throws Exception {
        Frame end = client.head(stream);
        assertEquals(Integer.toString(status), end.get("grpc-status"), end::toString);
        assertTrue(end.endsStream());
        return end;
    }

    /** An update makes the gateway review its requests. */
    private void reviewAfter(long millis, WebInstance... instances) throws IOException {
        passMillis(millis);
        list(instances);
        settle();
    }

    @Test
    void messagesMetadataAndTrailersPassBothWays() throws Exception {
        start("");
        Frame head = begin();
        assertEquals(List.of("trailers", "AQ"), List.of(head.get("te"), head.get("trace-bin")));
        converse();
        client.data(1, "", true);
        assertTrue(server.next(Http2FrameTypes.DATA, 1).endsStream());
        server.trailers(1, "grpc-status", "0", "cost", "3");

        assertEquals("3", expectStatus(0, 1).get("cost"));
        assertEquals(200, lastLogged().status());
    }

    @Test
    void emptyFramesEndNeitherConnection() throws Exception {
        start("");
        begin();
        converse();
        for (int i = 0; i < 10; i++) {
            client.data(1, "", false);
            server.data(1, "", false);
        }
        pass(client, MESSAGE, server);
        pass(server, MESSAGE, client);
    }

    @Test
    void onAFullPortAClientMayPauseBetweenMessagesButNotWithinOne() throws Exception {
        start("max-connections = 4");
        begin();
        pass(client, MESSAGE, server);
        int stalled = client.post("content-type", TYPE);
        client.data(stalled, MESSAGE.substring(0, 6), false);
        client.post("content-type", TYPE);
        server.head(stalled);
        client.roundTrip();
        clock.advanceMillis(10_000);

        assertTrue(client.head(stalled).endsStream());
        assertFalse(client.roundTrip().hasGot(Http2FrameTypes.HEADERS, 1));
        pass(client, MESSAGE, server);
    }

    @Test
    void trailersOnlyStayOneFrameAndAreLoggedByTheirStatus() throws Exception {
        start("");
        begin();
        server.answer(1, true, "content-type", TYPE, "grpc-status", "5").reset(1, Http2Error.NO_ERROR);

        assertEquals("200", expectStatus(5, 1).get(":status"));
        assertEquals(404, lastLogged().status());
    }

    @Test
    void aRefusedCallIsSentAgainWithWhatIsLeftOfItsDeadline() throws Exception {
        start("");
        call("grpc-timeout", "5S");
        accept();
        pass(client, MESSAGE, server);
        passMillis(2_000);
        server.reset(1, Http2Error.REFUSED_STREAM);
        assertEquals("3000000u", accept().get("grpc-timeout"));
        assertEquals(MESSAGE, server.next(Http2FrameTypes.DATA, 1).payload());

        passMillis(3_000);
        expectStatus(4, 1);
        server.expectReset(Http2Error.CANCEL, 1);
        assertEquals(504, lastLogged().status());
    }

    @Test
    void eitherSideCanCancel() throws Exception {
        start("");
        begin();
        client.cancel(1);
        server.expectReset(Http2Error.CANCEL, 1);
        assertEquals(499, lastLogged().status());

        server.head(client.post("content-type", TYPE));
        server.cancel(3);
        expectStatus(1, 3);
    }

    @Test
    void aDeadInstanceEndsItsCallsAsUnavailable() throws Exception {
        start("");
        begin();
        converse();
        server.wire.reset();

        expectStatus(UNAVAILABLE, 1);
        assertEquals(503, lastLogged().status());
    }

    @Test
    void aCallOutlastsMinutesOfSilenceButNotAnHour() throws Exception {
        start("");
        begin();
        reviewAfter(300_000, first.ready());
        converse();
        reviewAfter(300_000, first.ready());
        pass(server, MESSAGE, client);

        passMillis(3_600_000);
        expectStatus(UNAVAILABLE, 1);
    }

    @Test
    void theSizeLimitHoldsForEachMessage() throws Exception {
        start("max-body-size = 10");
        begin();
        converse();
        client.data(1, "\0\0\0\0\13", false);

        expectStatus(8, 1);
    }

    @Test
    void inAnUpdateNewCallsMoveAndOldOnesHaveTheStopTimeout() throws Exception {
        start("");
        begin();
        WebInstance stopping = first.as(InstanceState.STOPPING);
        list(stopping, second.ready());
        CompletableFuture<Void> idle = gateway.idle(stopping).toCompletableFuture();
        client.post("content-type", TYPE);
        FrameWire.ofInstance(second.accept()).head(1);
        reviewAfter(STOP_TIMEOUT_MILLIS - 1, stopping, second.ready());
        converse();
        assertFalse(idle.isDone());

        passMillis(1);
        expectStatus(UNAVAILABLE, 1);
        await(idle);
        server.expectGoAway(Http2Error.NO_ERROR);
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void aMessageUnderWayAtTheStopTimeoutGetsOneMoreSecond(boolean arrives) throws Exception {
        start("");
        begin();
        converse();
        pass(server, MESSAGE.substring(0, 3), client);
        list(first.as(InstanceState.STOPPING));
        reviewAfter(STOP_TIMEOUT_MILLIS, first.as(InstanceState.STOPPING));

        if (arrives) {
            server.data(1, MESSAGE.substring(3) + MESSAGE, false);
            assertEquals(MESSAGE.substring(3), client.next(Http2FrameTypes.DATA, 1).payload());
        } else {
            passMillis(1_000);
        }
        expectStatus(UNAVAILABLE, 1);
        server.expectReset(Http2Error.CANCEL, 1);
        assertEquals(503, lastLogged().status());
    }

    @Test
    void aGatewayThatStopsEndsStreamsFirstAndOtherCallsAfterTenSeconds() throws Exception {
        start("");
        begin();
        converse();
        server.head(client.post("content-type", TYPE));
        server.head(client.post("content-type", TYPE));
        gateway.stop(false);
        client.expectGoAway(Http2Error.NO_ERROR);

        clock.advanceMillis(1_000);
        expectStatus(UNAVAILABLE, 1);
        server.answer(3, true, "content-type", TYPE, "grpc-status", "0");
        expectStatus(0, 3);
        clock.advanceMillis(9_000);
        expectStatus(UNAVAILABLE, 5);
    }

    @Test
    void aCallPassesTheSignInAndEndsWithItsUser() throws Exception {
        start(STAFF);
        call("x-ms-client-principal-name", "alice");
        expectStatus(16, 1);
        call("authorization", "Bearer bob@api://shop");
        expectStatus(7, 1);
        call("authorization", "Bearer alice@api://shop");
        assertEquals("alice", accept().get("x-ms-client-principal-name"));
        converse();

        identities.directory.remove("alice");
        passMillis(2_000);
        expectStatus(16, 1);
    }

    @Test
    void anUnknownAuthorityAndAnUndeclaredServerGetAStatus() throws Exception {
        start("");
        call(":authority", "nobody.localhost");
        expectStatus(12, 1);

        list(first.ready().withProtocol(HttpProtocol.HTTP1, 0));
        client.post("content-type", TYPE);
        first.asked().close();
        assertTrue(expectStatus(UNAVAILABLE, 3).get("grpc-message").contains("protocol = grpc"));
    }
}
