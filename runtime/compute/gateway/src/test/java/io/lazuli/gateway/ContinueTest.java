package io.lazuli.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.lazuli.net.tls.TlsMode;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;

/** Requests with {@code Expect: 100-continue}. */
@AlsoHttp2Instances
class ContinueTest extends GatewayFixture {

    private static final String CONTINUE = "HTTP/1.1 100 Continue\n\n";
    private static final String REFUSAL = "HTTP/1.1 401 Unauthorized\nContent-Length: 2\n\nno";

    private Wire expecting(String method) throws IOException {
        return client().request(method + " /", "Expect: 100-continue", "Content-Length: 2");
    }

    @OverProtocols
    void aRefusalComesWithoutA100AndEndsBothConnections() throws Exception {
        start("");
        Wire client = expecting("POST");
        Wire instance = first.accept();
        assertEquals("100-continue", instance.head().get("Expect"));
        instance.send(REFUSAL);
        assertEquals("no", client.expect(401));
        assertEquals("", client.rest() + instance.rest());
    }

    @OverProtocols
    void theInstanceAsksForTheBodyThroughTheRelayAndItsConnectionIsKept(@TempDir Path directory) throws Exception {
        secure(directory, TlsMode.OPTIONAL);
        start("");
        Wire client = expecting("POST");
        Wire instance = first.asked().send(CONTINUE);
        client.expect(100);
        client.send("hi");
        assertEquals("hi", instance.read(2));
        instance.ok("");
        client.expect(200);
        client.request("GET /");
        assertNull(instance.head().get("Expect"));
    }

    @OverProtocols
    void aServerThatNeverSays100GetsTheBodyAfterTheTimeoutAndALate100IsDropped() throws Exception {
        start("");
        Wire client = expecting("POST");
        Wire instance = first.asked();
        passMillis(999);
        settle();
        assertFalse(client.hasInput());
        passMillis(1);
        client.expect(100);
        client.send("hi");
        assertEquals("hi", instance.read(2));
        instance.send(CONTINUE).ok("");
        client.expect(200);
    }

    @OverProtocols
    void aServerThatAnswersWhileItReadsGetsTheBody() throws Exception {
        start("");
        Wire client = expecting("POST");
        Wire instance = first.asked().send("HTTP/1.1 200 OK\nContent-Length: 2\n\n");
        client.expect(100);
        assertEquals(200, client.head().status());
        client.send("hi");
        instance.send(instance.read(2));
        assertEquals("hi", client.read(2));
    }

    @OverProtocols(http1Instance = "an ignored body ends with its stream")
    void aBodyThatWasNotAskedForPassesAtOnceAndSpoilsTheConnection() throws Exception {
        start("");
        Wire client = expecting("POST");
        Wire instance = first.asked();
        client.send("hi");
        assertEquals("hi", instance.read(2));
        instance.send(REFUSAL);
        client.expect(401);
        assertEquals("", instance.rest());
    }

    @OverProtocols
    void aRepeatedRequestIsAskedForItsBodyOnce() throws Exception {
        start("");
        Wire client = expecting("PUT");
        Wire dying = first.asked().send(CONTINUE);
        client.expect(100);
        client.send("hi");
        dying.read(2);
        list(first.ready(), second.ready());
        dying.close();
        Wire other = second.accept();
        assertNull(other.head().get("Expect"));
        assertEquals("hi", other.read(2));
        other.ok("");
        client.expect(200);
    }

    @OverProtocols
    void anInstanceThatDiesBeforeIts100LeavesTheDecisionToTheNext() throws Exception {
        start("");
        Wire client = expecting("PUT");
        Wire dying = first.asked();
        list(first.ready(), second.ready());
        dying.close();
        Wire other = second.accept();
        assertEquals("100-continue", other.head().get("Expect"));
        other.send(REFUSAL);
        client.expect(401);
    }

    @OverProtocols(http1Instance = "handlers run on the JDK's server")
    void aHandlerIsNotAskedButHasAMomentToRefuse() throws Exception {
        start("");
        list(second.ready(Trait.HANDLER));
        Wire refused = expecting("POST");
        Wire handler = second.accept();
        assertNull(handler.head().get("Expect"));
        handler.send(REFUSAL);
        refused.expect(401);

        Wire taken = expecting("POST");
        second.asked();
        passMillis(100);
        taken.expect(100);
    }
}
