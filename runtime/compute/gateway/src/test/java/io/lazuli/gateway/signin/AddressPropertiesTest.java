package io.lazuli.gateway.signin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.gateway.http.RequestTarget;
import io.lazuli.gateway.routing.RouteTable;
import io.lazuli.spec.role.SignInRule;
import io.lazuli.spec.web.WebRoleInfo;
import io.lazuli.testsupport.TestSeed;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AddressPropertiesTest {

    private static final int ROUNDS = 5_000;
    private static final List<String> PIECES = List.of("/", "/", ".", "..", "%2e", "%2F", "%5c", "\\", "%25", "2e", "a", ";", "%",
            "@", ":", "%09", "\u00e4", "other.test", "&", "=", "+", " ");

    private final Random random = new Random(TestSeed.get());

    private String odd() {
        return Stream.generate(() -> PIECES.get(random.nextInt(PIECES.size()))).limit(random.nextInt(7))
                .collect(Collectors.joining());
    }

    private static boolean isExempt(String path) {
        return Rules.at(path, List.of(new SignInRule(SignInRule.Mode.REQUIRED, List.of(), List.of("/public"), 0))).isEmpty();
    }

    @Test
    void noWayToReadAnExemptPathLeavesItsPrefix() {
        for (int round = 0; round < ROUNDS; round++) {
            String path = "/public" + odd();
            String read = Escapes.decode(Escapes.decode(path)).replace('\\', '/').replaceAll(";[^/]*|\\s", "") + "/";
            assertTrue(!isExempt(path) || (read.startsWith("/public/") && !read.contains("/../")), path);
        }
    }

    @Test
    void dotsAndSlashesInOtherEncodingsAreNotExempt() {
        List.of("%c0%ae%c0%ae/x", "%u002e%u002e/x", "%EF%BC%8E%EF%BC%8E/x", "a%EF%BC%8Fb", "%252e%252e/x", "..;/x", "a%00")
                .forEach(rest -> assertFalse(isExempt("/public/" + rest), rest));
        List.of("", "/", "/caf%C3%A9.min.js", "/a;b").forEach(rest -> assertTrue(isExempt("/public" + rest), rest));
    }

    @Test
    void inProductionBrowsersNeedHttpsIfItIsRequiredAndUseLocalhostOnlyOnTheMachine() {
        RouteTable table = new RouteTable("", List.of())
                .update(List.of(new WebRoleInfo("shop", "web", List.of(), "")), List.of(), 0);
        RequestTarget target = new RequestTarget("shop.localhost", "shop.localhost", "", "/", "", "");
        Origins origins = new Origins(Set.of(), true, false);
        assertTrue(origins.of(target, table, true, true).takesBrowsers());
        assertFalse(origins.of(target, table, false, true).takesBrowsers());
        assertFalse(origins.of(target, table, true, false).takesBrowsers());
    }

    @Test
    void aParameterComesBackAsItWasGiven() {
        for (int round = 0; round < ROUNDS; round++) {
            String value = "/" + odd();
            assertEquals(Optional.of(value), Escapes.parameter("?xa=1&a=" + Escapes.asParameter(value) + "&b", "a"));
        }
    }

    @Test
    void noAddressToReturnToLeavesTheOrigin() {
        Origins.Origin origin = new Origins.Origin(true, "shop.test", "", "");
        for (int round = 0; round < ROUNDS; round++) {
            String address = (random.nextBoolean() ? origin.text() : "") + odd();
            origin.pathOf(address).ifPresent(path -> assertEquals("shop.test",
                    URI.create(origin.text() + path.replace("%", "%25")).getRawAuthority(), address));
        }
    }
}
