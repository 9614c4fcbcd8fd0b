package io.lazuli.fabric.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.spec.role.GatewayPolicy;
import io.lazuli.spec.role.NetworkOptions;
import io.lazuli.spec.role.PublicPort;
import io.lazuli.spec.role.RequestLimits;
import io.lazuli.spec.role.Route;
import io.lazuli.spec.web.Exposure;
import io.lazuli.spec.web.WebRoleInfo;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RouteClaimsTest {

    private static final long LIFETIME_NANOS = 1_000;
    private static final List<WebRoleInfo> DEPLOYED = List.of(role("shop", "web", "example.com"), role("shop", "api", "/api"));

    private final RouteClaims claims = new RouteClaims("apps.example.com", Duration.ofNanos(LIFETIME_NANOS));

    @Test
    void longHeadersCountAsRoutes() {
        GatewayPolicy policy = new GatewayPolicy(false, "", Map.of("A", "a".repeat(8_000)), RequestLimits.NONE, "", "");
        assertTrue(refusal(0, IntStream.range(0, 120).mapToObj(at -> role("blog", "r" + at).withPolicy(policy))
                .toArray(WebRoleInfo[]::new)).contains("a cloud can have"));
    }

    @Test
    void aClashIsRefusedWithTheNameOfTheOwner() {
        assertTrue(refusal(0, role("blog", "web", "Example.COM/")).contains("role 'web' of deployment 'shop'"));
        assertTrue(refusal(0, role("blog", "web", "shop.apps.example.com/api")).contains("role 'api' of deployment 'shop'"));
        assertTrue(refusal(0, role("api-shop", "web")).contains("role 'api' of deployment 'shop'"));
        assertTrue(refusal(0, role("blog", "a", "/x"), role("blog", "b", "/x")).contains("role 'a' of deployment 'blog'"));
    }

    @Test
    void deploymentsShareAHostNameByPrefixes() {
        assertEquals("", refusal(0, role("blog", "web", "example.com/blog")));
    }

    @Test
    void aDeployThatIsUnderWayHoldsItsRoutesUntilItEndsOrIsAbandoned() {
        assertEquals("", refusal(0, role("one", "web", "new.example.com")));
        assertEquals("", refusal(0, role("one", "web", "new.example.com")));
        assertTrue(refusal(1, role("two", "web", "new.example.com")).contains("deployment 'one'"));
        assertEquals("", refusal(LIFETIME_NANOS, role("two", "web", "new.example.com")));
        claims.release("two");
        assertEquals("", refusal(LIFETIME_NANOS, role("three", "web", "new.example.com")));
    }

    @Test
    void aPortStaysClaimedUntilItsDeploymentHasIt() {
        Exposure ssh = new Exposure("team", false,
                new NetworkOptions(Map.of("ssh", 22), List.of(new PublicPort("ssh", 2222, 0, "", List.of())), false, List.of()));
        assertEquals("", refusal(0, role("one", "git").withExposure(ssh)));
        claims.onChanged("one", List.of());
        assertTrue(refusal(0, role("two", "git").withExposure(ssh)).contains("deployment 'one'"));
        claims.onChanged("one", List.of(2222));
        assertEquals("", refusal(0, role("two", "git").withExposure(ssh)));
    }

    @Test
    void theRoutesOfACloudAreBounded() {
        WebRoleInfo[] many = IntStream.range(0, RouteClaims.MAX_ROUTES).mapToObj(number -> role("many", "r" + number))
                .toArray(WebRoleInfo[]::new);
        assertTrue(refusal(0, many).contains("2000 web roles and routes"));
    }

    @Test
    void aRoleThatIsBeingUpdatedCountsOnce() {
        List<WebRoleInfo> version = IntStream.range(0, 1_500).mapToObj(number -> role("many", "r" + number)).toList();
        List<WebRoleInfo> updating = Stream.concat(version.stream(), version.stream()).toList();
        assertEquals(Optional.empty(), claims.claim("many", version, updating, 0));
        assertEquals(Optional.empty(), claims.claim("blog", List.of(role("blog", "web")), updating, 0));
        assertEquals(Map.of("many", 1_500, "blog", 1), claims.sizeByDeployment(updating, 0));
    }

    @Test
    void anEndpointClaimsItsNamesAndRoutesAsARoleDoes() {
        assertTrue(refusal(0, withConsole("example.com")).contains("role 'web' of deployment 'shop'"));
        assertTrue(refusal(0, withConsole("/")).contains("role 'web' of deployment 'blog'"));

        assertEquals("", refusal(0, withConsole("console.example.com")));
        assertEquals(3, claims.sizeByDeployment(DEPLOYED, 0).get("blog"));
        assertTrue(refusal(0, role("console-blog", "web")).contains("'console' of deployment 'blog'"));
        assertTrue(refusal(0, role("wiki", "web", "console.example.com")).contains("'console' of deployment 'blog'"));
    }

    private static WebRoleInfo withConsole(String route) {
        return role("blog", "web").withExposure(new Exposure("default", true, new NetworkOptions(Map.of(), List.of(), false,
                List.of(), Map.of("console", 9001), Map.of("console", List.of(Route.parse(route))))));
    }

    private String refusal(long nowNanos, WebRoleInfo... wanted) {
        return claims.claim(wanted[0].deployment(), List.of(wanted), DEPLOYED, nowNanos)
                .map(ControllerReply.Refused::message).orElse("");
    }

    private static WebRoleInfo role(String deployment, String role, String... routes) {
        return new WebRoleInfo(deployment, role, Stream.of(routes).map(Route::parse).toList(), "");
    }
}
