package io.lazuli.spec.conf;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.spec.role.HealthStatuses;
import io.lazuli.spec.role.RoleOptions;
import io.lazuli.spec.role.WebOptions;
import io.lazuli.testsupport.TestSeed;
import java.util.BitSet;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.StringJoiner;
import org.junit.jupiter.api.Test;

/** The keys of web roles, in a package and set by hand. */
class RoleKeysTest {

    private static final String PROGRAM = "command = [node, app.js]";

    private static RoleOptions options(String conf, Map<String, String> keys) throws InvalidPackageException {
        return new PackageDescription("roles.web { kind = web, " + conf + " }", Optional.empty(), false)
                .manifest(keys.isEmpty() ? Map.of() : Map.of("web", keys)).roles().getFirst().options();
    }

    private static void assertRefused(String cause, String conf, Map<String, String> keys) {
        String message = assertThrows(InvalidPackageException.class, () -> options(conf, keys)).getMessage();
        assertTrue(message.contains(cause), message);
    }

    @Test
    void theDefaultsOfTheseKeysAreNoOptions() throws InvalidPackageException {
        assertEquals(WebOptions.NONE, options(PROGRAM + ", health = /up, affinity = none", Map.of()).web());
    }

    @Test
    void aNewKeyWaitsForAllNodesEvenWithItsDefault() {
        assertEquals(Optional.of("roles.web.affinity"),
                RoleQuantities.of("roles.web { kind = web, " + PROGRAM + ", affinity = none }").newForm());
    }

    @Test
    void aWarHasAffinityUnlessItSaysOtherwise() throws InvalidPackageException {
        assertEquals(new WebOptions(0, 0, "", true, false, "target/shop.war", false, "", ""),
                options("war = \"./target/shop.war\"", Map.of()).web());
        assertFalse(options("war = \".\"", Map.of("affinity", "none")).web().cookieAffinity());
    }

    @Test
    void keysSetByHandMeanWhatTheyMeanInThePackage() throws InvalidPackageException {
        assertEquals(
                options(PROGRAM + ", health = /up, health-timeout = 5 s, health-statuses = [200, 401], request-target = raw",
                        Map.of()),
                options(PROGRAM + ", health = /old",
                        Map.of("health", "/up", "health-timeout", "5s", "health-statuses", "401 200", "request-target", "raw")));
        assertEquals("200-299,401",
                options(PROGRAM + ", health = /up", Map.of("health-statuses", "[\"2xx\", 401]")).web().healthStatuses());
    }

    @Test
    void aKeyOfOneRoleLeavesTheOthersAsTheyAre() throws InvalidPackageException {
        PackageDescription workers =
                new PackageDescription("roles { a.kind = worker, b.kind = worker }", Optional.of("Worker"), false);
        assertEquals(workers.manifest().role("b"), workers.manifest(Map.of("a", Map.of("start-timeout", "9s"))).role("b"));
    }

    @Test
    void aValueSetByHandStaysText() throws InvalidPackageException {
        assertEquals("/up,command=x", options(PROGRAM, Map.of("health", "/up,command=x")).healthPath());
    }

    @Test
    void aKeyThatDoesNotFitIsRefusedWithItsCause() {
        assertRefused("did you mean 'affinity'", PROGRAM, Map.of("afinity", "cookie"));
        assertRefused("only its service.conf", PROGRAM, Map.of("command", "sh"));
        assertRefused("only its service.conf", "class = Handler", Map.of("heartbeat", "9s"));
        assertRefused("a static site cannot give one", "site = public, heartbeat = 9s", Map.of());
        assertRefused("--memory", PROGRAM, Map.of("memory", "1G"));
        assertRefused("only for a WAR", PROGRAM, Map.of("sessions", "stored"));
        assertRefused("--unset-key", PROGRAM, Map.of("schedule", "@daily"));
        assertRefused("needs a path in 'health'", PROGRAM, Map.of("health-statuses", "401"));
        assertRefused("inside the package", "site = \"../etc\"", Map.of());
        assertRefused("either a 'command' or a 'site'", PROGRAM + ", site = public", Map.of());
    }

    @Test
    void statusesMeanTheSameInEveryNotation() {
        Random random = new Random(TestSeed.get());
        for (int trial = 0; trial < 500; trial++) {
            BitSet wanted = new BitSet();
            StringJoiner text = new StringJoiner(new String[] {",", " , ", " ", "; "}[random.nextInt(4)]);
            for (int item = random.nextInt(4); item >= 0; item--) {
                int first = random.nextInt(200, 600);
                int last = random.nextBoolean() ? first : random.nextInt(first, 600);
                if (random.nextInt(4) == 0) {
                    wanted.set(first / 100 * 100, first / 100 * 100 + 100);
                    text.add(first / 100 + (random.nextBoolean() ? "xx" : "XX"));
                } else {
                    wanted.set(first, last + 1);
                    text.add(first == last ? "" + first : first + new String[] {"-", " - ", ".."}[random.nextInt(3)] + last);
                }
            }
            HealthStatuses stored = HealthStatuses.parse(HealthStatuses.parse(text.toString()).toString());
            for (int status = 100; status < 700; status++) {
                assertEquals(wanted.get(status), stored.contains(status), text::toString);
            }
        }
        for (String wrong : new String[] {"", "ok", "20", "200,", "299-200", "100", "2000"}) {
            assertThrows(IllegalArgumentException.class, () -> HealthStatuses.parse(wrong), wrong);
        }
    }
}
