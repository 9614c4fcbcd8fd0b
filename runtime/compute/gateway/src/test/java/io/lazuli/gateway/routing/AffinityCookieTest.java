package io.lazuli.gateway.routing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceState;
import io.lazuli.spec.web.WebInstance;
import io.lazuli.spec.web.WebRoleInfo;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AffinityCookieTest {

    private static final WebRoleInfo SHOP = new WebRoleInfo("shop", "web", List.of(), "");

    /** As a gateway of its own knows the role. */
    private static ServedRole role(int firstPort, int... indexes) {
        List<WebInstance> instances = IntStream.of(indexes).mapToObj(index -> new WebInstance(
                new InstanceKey("shop", "web", index), "node", firstPort + index, InstanceState.READY, "", 0, true, false, false,
                false)).toList();
        return new RouteTable("", List.of()).update(List.of(SHOP), instances, 0).role(SHOP);
    }

    private static String cookie(ServedRole role, int random) {
        HttpHeaders answer = new DefaultHttpHeaders();
        new Affinity(role.cookieName(), new DefaultHttpHeaders(), false, () -> random).addTo(answer, role.ready().getFirst());
        return answer.get("Set-Cookie").split(";")[0];
    }

    private static Upstream chosen(ServedRole role, String cookie) {
        return new Affinity(role.cookieName(), new DefaultHttpHeaders().add("Cookie", cookie), false, () -> 0)
                .choose(role, List.of());
    }

    @Test
    void allGatewaysAgreeOnTheInstanceAndOnItsSubstituteAndSubstitutesShareTheBrowsers() {
        Set<String> substitutes = new HashSet<>();
        for (int random = 0; random < 32; random++) {
            String cookie = cookie(role(100, 2), random);
            assertEquals("web/2", chosen(role(200, 3, 2, 1, 0), cookie).name());
            String substitute = chosen(role(100, 0, 1, 3), cookie).name();
            assertEquals(substitute, chosen(role(100, 3, 1, 0), cookie).name());
            substitutes.add(substitute);
        }
        assertEquals(Set.of("web/0", "web/1", "web/3"), substitutes);
    }

    @Test
    void rolesAndStagedVersionsUnderOneHostHaveCookiesOfTheirOwn() {
        assertEquals(4, Stream.of(SHOP, SHOP.asStaged(), new WebRoleInfo("shop", "api", List.of(), ""),
                new WebRoleInfo("blog", "web", List.of(), "")).map(Affinity::cookieName).distinct().count());
    }

    @Test
    void aDamagedCookieCountsAsNone() {
        ServedRole role = role(100, 0);
        String cookie = cookie(role, 0);
        for (String damaged : List.of(cookie + "0", cookie.substring(0, cookie.length() - 1), "x" + cookie, "=;;")) {
            assertNull(chosen(role, damaged), damaged);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                                          | false | 1 | private
            public, max-age=0             | false | 1 | private, max-age=0
            no-store                      | false | 1 | no-store
            private, max-age=60           | false | 1 | private, max-age=60
            public, max-age=60            | false | 0 | public, max-age=60
            s-maxage=60                   | false | 0 | s-maxage=60
            Public, s-maxage=9, max-age=6 | true  | 2 | private, max-age=6
            """)
    void noSharedCacheMayKeepTheCookie(String cacheControl, boolean beginsSession, int cookies, String passed) {
        ServedRole role = role(100, 0);
        HttpHeaders answer = new DefaultHttpHeaders();
        Stream.ofNullable(cacheControl).forEach(value -> answer.add("Cache-Control", value));
        if (beginsSession) {
            answer.add("Set-Cookie", "JSESSIONID=1");
        }
        new Affinity(role.cookieName(), new DefaultHttpHeaders(), false, () -> 0).addTo(answer, role.ready().getFirst());
        assertEquals(cookies, answer.getAll("Set-Cookie").size());
        assertEquals(passed, answer.get("Cache-Control"));
    }
}
