package io.lazuli.systemtest.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.ApiJson;
import io.lazuli.api.Endpoint;
import io.lazuli.api.access.AccessApi;
import io.lazuli.kernel.LeasedCache;
import io.lazuli.testing.Await;
import io.lazuli.testing.TestCloud;
import io.lazuli.testsupport.Area;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A revocation reaches all nodes of a real cloud, also one that cannot hear of it. */
@Timeout(600)
@Tag(Area.ACCESS)
class CutOffTokenTest {

    private static final String ADMIN = "the-admin-token-of-this-test";
    private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @Test
    void aRevokedTokenEndsOnAllNodesWithItsStreamsAndTheAdminTokenGoesOn() throws Exception {
        // The node that is cut off must not give itself up and start again while it is asked.
        try (TestCloud cloud = TestCloud.start(3, "lazuli.admin.token = " + ADMIN, "lazuli.admin.live-stream-lifetime = 1h",
                "lazuli.cluster.stable-after = 60s", "lazuli.store.max-groups = 1")) {
            String leader = cloud.leaderOf(0);
            List<String> others = cloud.nodeIds().stream().filter(node -> !node.equals(leader)).toList();
            String connected = cloud.adminEndpoint(others.getFirst());
            String alone = cloud.adminEndpoint(others.getLast());
            HttpResponse<String> created = cloud.http(leader, "PUT", "/api/v1/tokens/ci", "{\"role\": \"reader\"}");
            assertEquals(201, created.statusCode(), created.body());
            String token = ApiJson.read(created.body(), AccessApi.Created.class).secret();
            assertEquals(200, status(connected, "/whoami", token));
            HttpResponse<Stream<String>> live = HTTP.send(get(alone, "/live", token), BodyHandlers.ofLines());
            assertEquals(200, live.statusCode());

            cloud.cutOff(others.getLast());
            assertEquals(200, cloud.http(leader, "DELETE", "/api/v1/tokens/ci", "").statusCode());
            cloud.clock(others.getFirst()).advance(Duration.ofMillis(LeasedCache.LEASE_MILLIS));
            cloud.clock(others.getLast()).advance(Duration.ofMillis(LeasedCache.MAX_AGE_MILLIS));

            Await.until("the connected node refuses the token", () -> status(connected, "/whoami", token) == 401);
            assertEquals(503, status(alone, "/whoami", token));
            assertEquals(200, status(alone, "/whoami", ADMIN));
            assertTrue(live.body().toList().getFirst().startsWith("retry:"));
            assertTrue(cloud.http(others.getFirst(), "GET", "/metrics", "").body()
                    .contains("lazuli_admin_refusals_total{reason=\"unauthenticated\"} 1"));
        }
    }

    private static int status(String node, String path, String token) {
        return HTTP.sendAsync(get(node, path, token), BodyHandlers.discarding()).join().statusCode();
    }

    private static HttpRequest get(String node, String path, String token) {
        return HttpRequest.newBuilder(URI.create(node + Endpoint.BASE + path)).header("Authorization", "Bearer " + token).build();
    }
}
