package io.lazuli.storage.protocol.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Requests that wait for an event before they run. */
class PatientRequestTest extends EchoEdgeTest {

    @Test
    void runsWhenTheEventHasComeAndHoldsNoMemoryUntilThen() throws Exception {
        // A second answer of this size has no room.
        try (WireClient patient = start("event-loops = 1, max-buffered-bytes = 1 MiB");
                WireClient other = new WireClient(edge.port())) {
            patient.send(head("GET", "/acc/patient"));
            CompletableFuture<Void> event = events.take();
            other.send(head("GET", "/acc/batch"));
            waiting.take().complete(Reply.empty(200));
            assertEquals(200, other.answer().status());
            assertEquals(0, patientRuns.get());
            event.complete(null);
            assertEquals(200, patient.answer().status());
        }
    }

    @Test
    void runsAlsoWhenTheEventFails() throws Exception {
        try (WireClient client = start("")) {
            client.send(head("GET", "/acc/patient"));
            events.take().completeExceptionally(new IllegalStateException("secret"));
            assertEquals(200, client.answer().status());
        }
    }

    @Test
    void doesNotRunForAClientThatHasGone() throws Exception {
        try (WireClient client = start("event-loops = 1")) {
            client.send(head("GET", "/acc/patient"));
            CompletableFuture<Void> event = events.take();
            client.close();
            awaitIdle();
            assertEquals(0, edge.waits().inside());
            event.complete(null);
        }
        assertEquals(0, patientRuns.get());
    }

    @Test
    void runsAtOnceWhereHalfOfAllRequestsWait() throws Exception {
        try (WireClient first = start("max-in-flight = 2"); WireClient second = new WireClient(edge.port())) {
            first.send(head("GET", "/acc/patient"));
            CompletableFuture<Void> event = events.take();
            assertEquals(200, second.send(head("GET", "/acc/patient")).answer().status());
            event.complete(null);
            assertEquals(200, first.answer().status());
        }
    }

    @Test
    void runsAtOnceWhenTheFrontEndStops() throws Exception {
        try (WireClient client = start("stop-timeout = 1h")) {
            client.send(head("GET", "/acc/patient"));
            events.take();
            CompletableFuture<Void> stopped = edge.stop().toCompletableFuture();
            assertEquals(200, client.answer().status());
            stopped.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
            assertTrue(client.isClosed());
        }
    }
}
