package io.lazuli.gateway.routing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.spec.role.Route;
import io.lazuli.spec.web.WebRoleInfo;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WildcardMatchTest {

    private final RouteTable table = new RouteTable("cloud.test", List.of("node.example.org"), "login.example.org"::equals)
            .update(List.of(role("shop", "web", "*.example.org", "*.cloud.test"), role("shop", "api", "*.example.org/api"),
                    role("blog", "posts", "www.example.org/posts")), List.of(), 0);

    private static WebRoleInfo role(String deployment, String name, String... routes) {
        return new WebRoleInfo(deployment, name, Stream.of(routes).map(Route::parse).toList(), "");
    }

    @ParameterizedTest
    @CsvSource({
        "a.example.org, /, web", "a.example.org, /api/x, api", "a.example.org, /.lazuli/roles/blog/posts/, web",
        "example.org, /,", ".example.org, /,", "a.b.example.org, /,", "aexample.org, /,", "'', /,",
        "www.example.org, /posts, posts", "www.example.org, /api,", "login.example.org, /,", "node.example.org, /ready,",
        "a.cloud.test, /, web", "posts-blog.cloud.test, /, posts", "blog.cloud.test, /,", "posts-staging-blog.cloud.test, /,"})
    void aWildcardTakesOneLabelThatNobodyElseHas(String host, String path, String role) {
        RouteTable.Match match = table.match(host, path);

        assertEquals(role, match == null ? null : match.role().info().role());
    }

    @Test
    void aHostOfAWildcardBelongsToItsDeployment() {
        assertFalse(table.namesGateway("a.example.org"));
        assertTrue(table.namesGateway("login.example.org"));
        assertEquals(Set.of("shop"), table.deploymentsAt("A.example.org"));
        assertTrue(table.hosts().contains("*.example.org"));
    }
}
