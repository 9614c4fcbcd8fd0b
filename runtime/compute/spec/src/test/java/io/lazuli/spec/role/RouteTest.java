package io.lazuli.spec.role;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.testsupport.TestSeed;
import java.net.URI;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RouteTest {

    private static final List<String> PIECES = List.of(
            "a", "Shop", "api", "0", ".", ".", "/", "/", "-", "_", "~", "..", " ", "\n", ":", "*", "*.", "a.b", "%2f", "?", "#",
            "@", "\\", "ü", "İ", "ß", "。", "／", "xn--", "\u00ad", "\ud800", "\0", "x".repeat(63));

    @ParameterizedTest
    @CsvSource({
        "Shop.Example.COM., shop.example.com, /", "shop.example.com/Api/v2/, shop.example.com, /Api/v2", "' /api ', '', /api",
        "/, '', /", "bücher.example, xn--bcher-kva.example, /"})
    void aRouteIsReadAsBrowsersSendIt(String text, String host, String prefix) {
        assertEquals(new Route(host, prefix), Route.parse(text));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ".", "http://a.b", "a.b:80", "a.*.b", "a..b", "-a.b", "//", "/a//b", "/a/../b", "/a?b", "maß.de"})
    void whatIsNoRouteIsRefused(String text) {
        assertThrows(IllegalArgumentException.class, () -> Route.parse(text));
    }

    @Test
    void aWildcardHasOneStarBeforeADomain() {
        assertEquals(new Route("*.xn--bcher-kva.example", "/api"), Route.parse("*.Bücher.example./api"));
        for (String text : List.of("*", "*.", "*..", "*.org", "*.localhost", "*.0.0.1", "*a.b.c", "*.*.b.c", "＊.a.b", "*./a")) {
            assertThrows(IllegalArgumentException.class, () -> Route.parse(text), text);
        }
    }

    @Test
    void anyTextIsRefusedWithASentenceOrGivesARouteInNormalForm() {
        Random random = new Random(TestSeed.get());
        int accepted = 0;
        for (int i = 0; i < 10_000; i++) {
            String text = random.ints(random.nextInt(7), 0, PIECES.size()).mapToObj(PIECES::get).collect(Collectors.joining());
            Route route;
            try {
                route = Route.parse(text);
            } catch (IllegalArgumentException e) {
                assertTrue(e.getMessage().startsWith("'" + text + "' is no route: "), e.getMessage());
                continue;
            }
            accepted++;
            assertEquals(route, Route.parse(route.toString()), text);
            assertTrue(route.host().matches("((\\*\\.)?[a-z0-9-]{1,63}(\\.[a-z0-9-]{1,63})*)?"), text);
            assertEquals(route.pathPrefix(), URI.create("http://host" + route.pathPrefix()).normalize().getPath(), text);
        }
        assertTrue(accepted > 100, "accepted " + accepted);
    }
}
