package io.lazuli.spec.conf;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.FormatLevel;
import io.lazuli.spec.role.IdentityOptions;
import io.lazuli.spec.role.SignInRule;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The keys {@code identity} and {@code sign-in}, in a package and set by hand. */
class IdentityConfTest {

    private static final String WEB = "kind = web, command = [node, app.js]";
    private static final String GUARDED = WEB + ", sign-in = required";

    private static IdentityOptions options(String conf, Map<String, String> keys) throws InvalidPackageException {
        return new PackageDescription("roles.web { " + conf + " }", Optional.empty(), false)
                .manifest(keys.isEmpty() ? Map.of() : Map.of("web", keys)).roles().getFirst().options().identity();
    }

    private static void assertRefused(String cause, String conf, Map<String, String> keys) {
        String message = assertThrows(InvalidPackageException.class, () -> options(conf, keys)).getMessage();
        assertTrue(message.contains(cause), message);
    }

    @Test
    void originsAreKeptAsBrowsersWriteThem() throws Exception {
        assertEquals(List.of("https://app.example.org", "http://localhost:3000"), options(GUARDED,
                Map.of("sign-in-origins", "HTTPS://App.example.org:443/, http://localhost:3000")).signIn().origins());
        for (String origin : List.of("*", "null", "app.example.org", "https://*.example.org", "https://example.org/app")) {
            assertRefused("must be an origin", GUARDED, Map.of("sign-in-origins", origin));
        }
    }

    @Test
    void keysSetByHandMeanWhatTheyMeanInThePackage() throws InvalidPackageException {
        IdentityOptions wanted = new IdentityOptions(true, new SignInRule(
                SignInRule.Mode.REQUIRED, List.of("staff", "corp:CN=Sales, O=Corp"), List.of("/health", "/a/b"), 0));
        assertEquals(wanted, options(GUARDED + ", identity = on, sign-in-groups = [staff, \"corp:CN=Sales, O=Corp\"],"
                + " sign-in-exempt = [\"/health\", \"/a/b/\"]", Map.of()));
        assertEquals(wanted, options(WEB, Map.of("identity", "on", "sign-in", "required",
                "sign-in-groups", "[staff, \"corp:CN=Sales, O=Corp\"]", "sign-in-exempt", "/health, /a/b")));
    }

    @Test
    void whatIsSwitchedOffIsNoOption() throws InvalidPackageException {
        assertEquals(IdentityOptions.NONE,
                options(GUARDED + ", identity = on, sign-in-groups = [staff]", Map.of("identity", "off", "sign-in", "off")));
        assertEquals(List.of(), options(GUARDED + ", sign-in-groups = [staff]", Map.of("sign-in-groups", "")).signIn().groups());
    }

    @Test
    void everythingThatTheGatewayServesCanHaveASignIn() throws InvalidPackageException {
        for (String role : List.of("kind = web, site = public", "kind = web, war = a.war", "kind = web, class = A",
                "kind = entity, class = A, http = [Add]")) {
            assertEquals(SignInRule.Mode.OPTIONAL, options(role + ", sign-in = optional", Map.of()).signIn().mode());
        }
    }

    @Test
    void keysThatCouldNotWorkAreRefusedWithTheirCause() {
        assertRefused("use isolation = service", "kind = worker, class = A, isolation = node, identity = on", Map.of());
        assertRefused("one of on, off", WEB, Map.of("identity", "managed"));
        assertRefused("one of off, optional, required", WEB, Map.of("sign-in", "on"));
        assertRefused("take no requests", "kind = worker, class = A, sign-in = required", Map.of());
        assertRefused("take no requests", "kind = entity, class = A, sign-in = required", Map.of());
        assertRefused("add sign-in = required", WEB, Map.of("sign-in-groups", "staff"));
        assertRefused("at most 512", GUARDED, Map.of("sign-in-groups", "a".repeat(513)));
        assertRefused("use sign-in = optional", GUARDED, Map.of("sign-in-exempt", "/"));
        for (String group : List.of("Staff", "corp:", ":Sales", "a b", "[\"\"]", "corp:a\tb")) {
            assertRefused("PROVIDER:VALUE", GUARDED, Map.of("sign-in-groups", group));
        }
        for (String path : List.of(
                "health", "/a/../b", "/..", "/./a", "/a%2Fb", "//", "/a//b", "/a;b", "/a\\b", "/a/*", "/a?b")) {
            assertRefused("plain path", GUARDED, Map.of("sign-in-exempt", path));
        }
    }

    @Test
    void anAcceptedPathIsItsOwnNormalForm() {
        Random random = new Random(36);
        List<String> parts = List.of("/", "/", "/", "a", "b", ".", "..", "%2f", ";", "\\", ",", "\"", " ", "?", "é");
        int accepted = 0;
        for (int round = 0; round < 600; round++) {
            String text = "/" + random.ints(1 + random.nextInt(4), 0, parts.size()).mapToObj(parts::get)
                    .collect(Collectors.joining());
            try {
                for (String path : options(GUARDED, Map.of("sign-in-exempt", text)).signIn().exempt()) {
                    assertEquals(path, URI.create(path).normalize().getPath(), text);
                    assertFalse(path.endsWith("/") || path.endsWith("/.."), text);
                    accepted++;
                }
            } catch (InvalidPackageException refused) {
                assertTrue(refused.getMessage().contains("sign-in-exempt"), refused.getMessage());
            }
        }
        assertTrue(accepted > 0);
    }

    @Test
    void aKeyWaitsForAllNodesEvenWithItsDefault() {
        assertTrue(hasIdentity("roles.web { " + WEB + ", sign-in = off }"));
        assertFalse(hasIdentity("roles.web { " + WEB + " }"));
    }

    private static boolean hasIdentity(String serviceConf) {
        return RoleLevels.ofText(serviceConf).stream().anyMatch(feature -> feature.level() == FormatLevel.IDENTITIES);
    }
}
