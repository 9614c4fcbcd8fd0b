package io.lazuli.gateway.routing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.role.Route;
import io.lazuli.spec.web.WebInstance;
import io.lazuli.spec.web.WebRoleInfo;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RouteTableTest {

    private static final long WAIT_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final List<WebRoleInfo> ROLES = List.of(
            role("web"), role("api", "/api", "own.test/v1"), role("files", "/api/files"));
    private static final List<WebInstance> INSTANCES = IntStream.range(0, 3)
            .mapToObj(i -> new WebInstance(new InstanceKey("shop", "web", i), "node", 1 + i, InstanceState.READY, "")).toList();

    private RouteTable table = new RouteTable("cloud.test", List.of("Node.test", "edge.test")).update(ROLES, INSTANCES, 0);

    private static WebRoleInfo role(String name, String... routes) {
        return new WebRoleInfo("shop", name, Stream.of(routes).map(Route::parse).toList(), "");
    }

    private String roleAt(String host, String path) {
        RouteTable.Match match = table.match(host, path);
        return match == null ? null : match.role().info().role();
    }

    private Upstream acquire(long nowNanos) {
        return new Attempts().acquire(table.role(ROLES.getFirst()), null, nowNanos);
    }

    private List<Integer> portsAt(String host, String path) {
        return table.match(host, path).role().ready().stream().map(upstream -> upstream.id().port()).toList();
    }

    /** Its port is its generation. */
    private static WebInstance copy(int generation, InstanceState state) {
        return new WebInstance(INSTANCES.getFirst().key(), "node", generation, state, "", generation);
    }

    private static WebRoleInfo servedBy(Long... generations) {
        return new WebRoleInfo("shop", "web", List.of(Route.parse("own.test")), "", false, List.of(generations));
    }

    @Test
    void aNewCopyGetsRequestsOnlyWhenTheOldOneStops() {
        table = table.update(List.of(servedBy(1L, 2L)), List.of(copy(1, InstanceState.READY), copy(2, InstanceState.READY)), 0);
        assertEquals(List.of(1), portsAt("own.test", "/"));
        table = table.update(table.roles(), List.of(copy(1, InstanceState.STOPPING), copy(2, InstanceState.READY)), 0);
        assertEquals(List.of(2), portsAt("own.test", "/"));
    }

    @Test
    void aStagedVersionIsReachedOnlyByItsOwnNameAndFromItsOwnInstances() {
        List<WebInstance> copies = List.of(copy(1, InstanceState.READY), copy(2, InstanceState.READY));
        table = table.update(List.of(servedBy(2L).asStaged(), servedBy(1L)), copies, 0);
        assertEquals(List.of(1), portsAt("own.test", "/"));
        assertEquals(List.of(1), portsAt("node.test", "/.lazuli/roles/shop~1/web/"));
        assertEquals(List.of(2), portsAt("staging-shop.localhost", "/"));
        assertEquals(List.of(2), portsAt("node.test", "/.lazuli/roles/shop~2/web/"));
    }

    @Test
    void theLongestPrefixOfWholeSegmentsWins() {
        assertEquals("web", roleAt("shop.localhost", "/apiary"));
        assertEquals("api", roleAt("shop.localhost", "/api"));
        assertEquals("files", roleAt("shop.cloud.test", "/api/files/1"));
        assertEquals("api", roleAt("api-shop.localhost", "/"));
        assertNull(roleAt("own.test", "/v2"));
    }

    @Test
    void rolesAreNotFoundByPathUnderTheNameOfAnApplication() {
        assertEquals("api", roleAt("localhost", "/.lazuli/roles/shop/api/x"));
        assertEquals("web", roleAt("shop.localhost", "/.lazuli/roles/shop/api/x"));
        assertNull(roleAt("own.test", "/.lazuli/roles/shop/api/x"));
        assertNull(roleAt("localhost", "/.lazuli/roles/shop"));
    }

    @Test
    void aRouteForTheNodesAddressLeavesTheGatewayItsPaths() {
        table = table.update(List.of(role("web", "127.0.0.1", "node.test", "edge.test"), role("api")), List.of(), 0);
        for (String host : List.of("127.0.0.1", "node.test", "edge.test")) {
            assertEquals("web", roleAt(host, "/"));
            assertEquals("api", roleAt(host, "/.lazuli/roles/shop/api/x"));
            assertNull(roleAt(host, RouteTable.IDENTITY_PATH));
        }
    }

    @Test
    void theRoleThatIsListedFirstWinsAClash() {
        table = table.update(List.of(role("old", "own.test"), role("new", "own.test")), List.of(), 0);
        assertEquals("old", roleAt("own.test", "/"));
    }

    @Test
    void requestsWaitLongForAPlannedStartAndBrieflyAfterACrash() {
        assertEquals(WAIT_NANOS, waitNanosWhen(InstanceState.STOPPING, "", 0));
        assertEquals(WAIT_NANOS, waitNanosWhen(InstanceState.STOPPED, "", 15));
        assertEquals(WAIT_NANOS, waitNanosWhen(InstanceState.STARTING, "does not listen yet", 30));
        assertEquals(0, waitNanosWhen(InstanceState.CYCLING, "exit 1", 31));
        assertEquals(ServedRole.FAULT_WAIT_NANOS, waitNanosWhen(InstanceState.STARTING, "exit 1", 32));
        assertEquals(ServedRole.FAULT_WAIT_NANOS, waitNanosWhen(InstanceState.STARTING, "exit 1", 33));
        assertEquals(0, waitNanosWhen(InstanceState.FAILED, "exit 1", 34));
        assertEquals(WAIT_NANOS, waitNanosWhen(InstanceState.STARTING, "", 35));
    }

    private long waitNanosWhen(InstanceState state, String lastError, long nowSeconds) {
        long nowNanos = TimeUnit.SECONDS.toNanos(nowSeconds);
        table = table.update(ROLES, List.of(new WebInstance(INSTANCES.getFirst().key(), "node", 1, state, lastError)), nowNanos);
        return table.role(ROLES.getFirst()).waitNanos(WAIT_NANOS, nowNanos);
    }

    @Test
    void theLeastLoadedIsChosenUnlessItHasJustFailed() {
        Upstream free = acquire(0);
        assertEquals(3, Stream.of(free, acquire(0), acquire(0)).distinct().count());
        for (int i = 0; i < 3; i++) {
            free.release();
            assertSame(free, acquire(0));
        }
        free.release();
        new Attempts().failed(free, 0);
        assertNotEquals(free, acquire(1));
        assertSame(free, acquire(Upstream.AVOID_NANOS));
    }

    @Test
    void idleInstancesTakeTurns() {
        assertEquals(3, Stream.generate(() -> acquire(0)).limit(3).peek(Upstream::release).distinct().count());
    }

    @Test
    void anUnlistedInstanceGetsNothingThroughAnOldTableAndIsIdleAfterItsLastRequest() {
        Upstream busy = acquire(0);
        RouteTable later = table.update(ROLES, List.of(), 0).update(List.of(), List.of(), 0);
        assertNull(acquire(0));
        CompletableFuture<Void> idle = later.idle(INSTANCES.get(busy.id().key().index())).toCompletableFuture();
        assertFalse(idle.isDone());
        busy.release();
        assertTrue(idle.isDone());
    }
}
