package io.lazuli.spec.conf;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.spec.role.GatewayPolicy;
import io.lazuli.spec.role.HttpProtocol;
import io.lazuli.spec.role.RequestLimits;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.WebOptions;
import io.lazuli.testsupport.TestSeed;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class GatewayConfTest {

    private static final List<String> KEYS = RoleKeyTable.ROWS.stream()
            .filter(key -> key.feature().equals(RoleFeature.GATEWAY) && !key.name().isEmpty()).map(RoleKey::name).toList();
    private static final String PROGRAM = "kind = web, command = [node, app.js]\n";

    @Test
    void keysMeanTheSameInThePackageAndByHand() throws InvalidPackageException {
        WebOptions web = read(PROGRAM + """
                protocol = grpc, health-service = shop.Cart, compression = on, canonical-host = WWW.Example.org
                silence-timeout = 2 min, stream-silence-timeout = 3h, max-body-size = 1M, rate-limit = 30/m
                error-page = ./pages/error.html
                response-headers { Server = "", X-XSS-Protection = 0, Content-Security-Policy = ""\"
                    default-src 'self';
                    img-src https://*.example.org ""\" }
                """, Map.of());
        Map<String, String> headers = Map.of("Server", "", "X-XSS-Protection", "0",
                "Content-Security-Policy", "default-src 'self'; img-src https://*.example.org");
        assertEquals(new WebOptions(0, 0, "", false, false, "", false, "", "", HttpProtocol.GRPC, "shop.Cart",
                new GatewayPolicy(true, "www.example.org", headers,
                        new RequestLimits(120_000, 10_800_000, 1 << 20, 30, 60_000, 30), "pages/error.html", "")), web);
        Map<String, String> shown = RoleComparison.values(RoleKey.DEFAULTS.withOptions(RoleOptions.NONE.with("web", web)));
        shown.keySet().removeAll(RoleComparison.values(RoleKey.DEFAULTS).keySet());
        assertEquals("\"\"", shown.put("response-headers.Server", ""));
        assertEquals(web, read(PROGRAM, shown));
    }

    @Test
    void keysSetByHandTurnThoseOfThePackageOff() throws InvalidPackageException {
        assertEquals(WebOptions.NONE, read(PROGRAM + "rate-limit = 1r/s, rate-burst = 9, error-page = a, canonical-host = b",
                Map.of("rate-limit", "off", "error-page", "", "canonical-host", "")));
    }

    @Test
    void aHeaderSetByHandReplacesItsNamesakeInAnyCase() throws InvalidPackageException {
        assertEquals(Map.of("x-a", "new", "X-B", "kept"), read(PROGRAM + "response-headers { X-A = old, X-B = kept }",
                Map.of("response-headers.x-a", "new")).policy().responseHeaders());
    }

    @Test
    void aWrongKeyIsRefusedWithItsCause() {
        Map.of("rate-limit = 100", "as in 100/s", "rate-burst = 5", "needs a 'rate-limit'", "health-service = a", "grpc",
                "canonical-host = \"*.a.org\"", "one host name", "error-page = ../a", "inside the package",
                "response-headers.content-length = 1", "cannot change", "response-headers { a = 1, A = 2 }", "twice",
                "response-headers.A = " + "x".repeat(9_000), "at most", "response-headers.A = é", "ASCII",
                "response-headers = 1", "object").forEach((key, cause) -> assertRefused(cause, PROGRAM + key));
        assertRefused("programs and images", "kind = web, war = a.war, protocol = http2");
        assertRefused("take no requests", "kind = worker, class = A, compression = on");
    }

    @Test
    void noTextPutsAControlCharacterIntoAHeader() {
        Random random = new Random(TestSeed.get());
        String alphabet = "aA1/s.\"${}: \r\n\0Ċ";
        for (int round = 0; round < 200; round++) {
            String text = random.ints(random.nextInt(6), 0, alphabet.length()).mapToObj(at -> alphabet.substring(at, at + 1))
                    .collect(Collectors.joining());
            Map<String, String> keys = List.of(Map.of("response-headers.A", text), Map.of("response-headers." + text, "a"),
                    Map.of(KEYS.get(random.nextInt(KEYS.size())), text)).get(round % 3);
            try {
                read(PROGRAM, keys).policy().responseHeaders()
                        .forEach((name, value) -> assertTrue(name.matches("\\w+") && value.matches("\\p{Print}*"), text));
            } catch (InvalidPackageException refused) {
                assertFalse(refused.getMessage().isBlank());
            }
        }
    }

    private static WebOptions read(String conf, Map<String, String> keys) throws InvalidPackageException {
        return new PackageDescription("roles.web { " + conf + " }", Optional.empty(), false)
                .manifest(Map.of("web", keys)).roles().getFirst().options().web();
    }

    private static void assertRefused(String cause, String conf) {
        String message = assertThrows(InvalidPackageException.class, () -> read(conf, Map.of())).getMessage();
        assertTrue(message.contains(cause), message);
    }
}
