package io.lazuli.admin.proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.ApiException;
import io.lazuli.security.PercentCoding;
import io.lazuli.testsupport.TestSeed;
import java.net.URI;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class StorageTargetTest {

    private static final List<String> PARTS = List.of("a", "/", "..", ".", "%", "%2F", "%25", "?", "#", "&", "=", "+", " ",
            "\r\n", "\"", "\\", "$", "[", "|", "ä", "😀", "\u202e", "\0", "lazuli-path=");
    private static final String PATH = StorageTarget.PREFIX + "shop/blob/";

    private final long seed = TestSeed.get();
    private final Random random = new Random(seed);

    @Test
    void anyNameArrivesUnchangedAndFitsIntoAHeader() {
        for (int i = 0; i < 1_000; i++) {
            String name = text();
            String rest = "c/" + PercentCoding.encode(name);
            StorageTarget target = StorageTarget.parse(PATH, "lazuli-path=" + PercentCoding.encode(rest));
            assertEquals(StorageTarget.parse(PATH + rest, null), target, "seed " + seed);
            assertEquals("/shop/c/" + name, URI.create(target.uri()).getPath(), "seed " + seed);
            assertTrue(StorageHeaders.disposition(target, null)
                    .matches("attachment; filename=\"[\\w .()-]+\"; filename\\*=UTF-8''[\\w%.~-]+"), "seed " + seed);
        }
    }

    @Test
    void anyRequestIsRefusedOrBecomesAUriWithinTheAccount() {
        for (int i = 0; i < 5_000; i++) {
            try {
                URI uri = URI.create(StorageTarget.parse(PATH + text(), text()).uri());
                assertTrue(uri.getRawPath().startsWith("/shop/") && uri.getRawFragment() == null, "seed " + seed);
            } catch (ApiException refused) {
                assertEquals(400, refused.status(), "seed " + seed);
            } catch (IllegalArgumentException e) {
                throw new AssertionError("seed " + seed, e);
            }
        }
    }

    private String text() {
        return random.ints(random.nextInt(6), 0, PARTS.size()).mapToObj(PARTS::get).collect(Collectors.joining());
    }
}
