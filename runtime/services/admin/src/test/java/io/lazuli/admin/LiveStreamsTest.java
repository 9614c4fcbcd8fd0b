package io.lazuli.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LiveStreamsTest extends AdminTest {

    @Test
    void aStreamTellsTheStatusAsItsRouteDoes() throws Exception {
        HttpResponse<Stream<String>> stream = openStream();

        assertEquals(Optional.of("text/event-stream"), stream.headers().firstValue("Content-Type"));
        assertEquals(new JsonObject(call("GET", "/status").body()), first("status", stream));
    }

    @Test
    void streamsHaveALimitOfTheirOwnAndAClosedOneFreesItsPlace() throws Exception {
        List<HttpResponse<Stream<String>>> streams = new ArrayList<>();
        for (int i = 0; i < MAX_STREAMS; i++) {
            streams.add(openStream());
            assertEquals(200, streams.getLast().statusCode());
        }

        assertError(503, "ServerBusy", call("GET", "/live"));
        assertEquals(200, call("GET", "/status").statusCode());

        streams.getFirst().body().close();
        int status;
        do {
            status = openStream().statusCode();
        } while (status == 503);
        assertEquals(200, status);
    }

    @Test
    void streamsEndInOrderWhenTheNodeStops() throws Exception {
        HttpResponse<Stream<String>> stream = openStream();

        get(api.stop());

        // A stream that is cut off throws here.
        assertTrue(stream.body().toList().getFirst().startsWith("retry:"));
    }

    @Test
    void aStreamEndsAfterItsLifetime() throws Exception {
        get(api.stop());
        api = start(settings(Optional.empty(), 30_000, 100));

        assertTrue(call("GET", "/live").body().startsWith("retry:"));
    }

    @Test
    void aStreamNeedsTheToken() throws Exception {
        get(api.stop());
        api = start(settings(Optional.of("a-token-of-enough-length"), 30_000));

        assertError(401, "Unauthorized", call("GET", "/live"));
    }

    private HttpResponse<Stream<String>> openStream() throws Exception {
        return HTTP.send(request("/live").build(), BodyHandlers.ofLines());
    }

    private static JsonObject first(String event, HttpResponse<Stream<String>> stream) {
        try (Stream<String> lines = stream.body()) {
            String data = lines.dropWhile(line -> !line.equals("event: " + event)).skip(1).findFirst().orElseThrow();
            return new JsonObject(data.substring("data: ".length()));
        }
    }
}
