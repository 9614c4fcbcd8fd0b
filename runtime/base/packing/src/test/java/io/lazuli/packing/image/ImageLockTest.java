package io.lazuli.packing.image;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.packing.PackingException;
import io.lazuli.testsupport.TestSeed;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ImageLockTest {

    private static final String DIGEST = "sha256:" + "a".repeat(64);
    private static final String ODD = "aZ09/-_.:@ \"\\${}#,\nü";

    private final Random random = new Random(TestSeed.get());

    @Test
    void aLockIsReadAsItWasWrittenAndReplacesAnEarlierOne() throws PackingException {
        for (String conf : List.of("roles.web.image = \"a:1\" # end",
                "// JSON\n{\"roles\": {\"web\": {\"image\": \"a:1\"}}}\n")) {
            assertEquals(ImageLock.NONE, ImageLock.read(conf));
            for (int round = 0; round < 20; round++) {
                ImageLock lock = oddLock();
                String locked = lock.addedTo(oddLock().addedTo(conf));
                assertEquals(lock, ImageLock.read(locked), locked);
                assertEquals(List.of("a:1"), ImageLock.references(locked));
            }
        }
    }

    @Test
    void aDigestOfAnotherFormAndAnIncludeAreRefused() {
        assertThrows(PackingException.class, () -> ImageLock.read(oddLock().addedTo("").replace(DIGEST, "../other")));
        assertThrows(PackingException.class, () -> ImageLock.references("include \"other.conf\""));
    }

    @Test
    void everyPathHasAValidNameThatNeverChanges() {
        assertEquals(List.of("data", "var-lib-mysql", "a-b", "a-b-9bf8"),
                Stream.of("/data/", "/var//lib/mysql", "/a/b", "/a-b").map(ImageLock::volumeName).toList());
        for (int round = 0; round < 200; round++) {
            String name = ImageLock.volumeName(odd(200));
            assertTrue(name.matches("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?"), name);
        }
    }

    private ImageLock oddLock() {
        return new ImageLock(
                Map.of(odd(20), new ImageLock.Entry(DIGEST, Map.of("amd64", DIGEST), List.of(odd(20)), List.of(80, 22))));
    }

    private String odd(int maxChars) {
        return random.ints(random.nextInt(maxChars), 0, ODD.length()).mapToObj(at -> ODD.substring(at, at + 1))
                .collect(Collectors.joining());
    }
}
