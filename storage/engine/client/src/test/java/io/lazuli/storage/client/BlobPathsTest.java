package io.lazuli.storage.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.lazuli.security.PercentCoding;
import io.lazuli.testsupport.TestSeed;
import java.net.URI;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class BlobPathsTest {

    private static final List<String> PIECES = List.of(".", "..", "/", "/", "\\", "%2e", "%2F", "a", " ", "?", "#", "ü", "\t");

    @Test
    void ordinaryNamesStayReadable() {
        assertEquals("2026/.hidden/a..b/c%20d.txt", BlobPaths.encode("2026/.hidden/a..b/c d.txt"));
        assertEquals(".%2Fdotted", BlobPaths.encode("./dotted"));
    }

    @Test
    void anAddressNamesItsBlobAfterAClientHasNormalizedItOrIsRefused() {
        long seed = TestSeed.get();
        Random random = new Random(seed);
        for (int i = 0; i < 5_000; i++) {
            String name =
                    random.ints(1 + random.nextInt(5), 0, PIECES.size()).mapToObj(PIECES::get).collect(Collectors.joining());
            String path = URI.create("/box/" + BlobPaths.encode(name)).normalize().getRawPath();
            String why = "'" + name + "' with -Dlazuli.seed=" + seed;
            assertEquals(BlobPaths.obstacle(name).isEmpty(), PercentCoding.decode(path).equals("/box/" + name), why);
            assertFalse(path.matches("(?i).*(%2e|\\\\).*"), why);
        }
    }
}
