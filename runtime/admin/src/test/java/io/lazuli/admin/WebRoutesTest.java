package io.lazuli.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WebRoutesTest extends AdminTest {

    @Test
    void readyNeedsNoTokenAndOpensNothingElse() throws Exception {
        get(api.stop());
        api = start(settings(Optional.of("0123456789abcdef"), 30_000));
        HttpRequest ready = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + api.port() + "/ready")).build();
        assertEquals(200, HTTP.send(ready, BodyHandlers.ofString()).statusCode());
        cloud.ready = false;
        assertEquals(503, HTTP.send(ready, BodyHandlers.ofString()).statusCode());
        assertError(401, "Unauthorized", call("GET", "/ready"));
    }

    @Test
    void onlyKnownNodesAreDrained() throws Exception {
        assertEquals(202, call("POST", "/nodes/node-1/drain").statusCode());
        assertEquals(202, call("POST", "/nodes/node-1/resume").statusCode());
        assertError(404, "NodeNotFound", call("POST", "/nodes/Node%201/drain"));
        assertEquals(List.of("drained node-1 true", "drained node-1 false"),
                cloud.calls.stream().filter(call -> call.startsWith("drained")).toList());
    }

    @Test
    void instancesAreSuspendedOnlyIfNoComputeNodeGoesOn() throws Exception {
        assertEquals(200, call("POST", "/stopping?node=node-2").statusCode());
        assertFalse(cloud.calls.contains("suspend"));
        assertEquals(200, call("POST", "/stopping?node=node-2&node=node-1").statusCode());
        assertTrue(cloud.calls.contains("suspend"));
    }

    @Test
    void aMarkerOfTheRequestLogLeadsToTheNextPage() throws Exception {
        String marker = new JsonObject(call("GET", "/deployments/shop/requests").body()).getString("nextMarker");
        call("GET", "/deployments/shop/requests?marker=" + marker);
        assertEquals(List.of("requests shop {}", "requests shop {node-1=7, node-2=0}"), cloud.calls);
        assertError(400, "InvalidRequest", call("GET", "/deployments/shop/requests?marker=node-1"));
    }

    @Test
    void aWrongRouteIsRefusedWithItsRule() throws Exception {
        HttpResponse<String> refused = call("PUT", "/deployments/shop?route=web=http://example.com");
        assertError(400, "InvalidRequest", refused);
        assertTrue(refused.body().contains("without a scheme"), refused.body());
    }
}
