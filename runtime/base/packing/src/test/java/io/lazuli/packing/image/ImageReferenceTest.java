package io.lazuli.packing.image;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.lazuli.testsupport.TestSeed;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class ImageReferenceTest {

    private static final String DIGEST = "sha256:" + "a".repeat(64);

    @Test
    void namesAreCompletedAsDockerDoes() throws ImageException {
        for (Map.Entry<String, String> example : Map.of(
                "nginx", "docker.io/library/nginx:latest",
                "gitea/gitea:1.25", "docker.io/gitea/gitea:1.25",
                "index.docker.io:443/redis@" + DIGEST, "docker.io/library/redis@" + DIGEST,
                "localhost:5000", "docker.io/library/localhost:5000",
                "localhost/a__b/c---d.e", "localhost/a__b/c---d.e:latest",
                "Registry.Example:5000/shop:V_1@" + DIGEST, "registry.example:5000/shop:V_1@" + DIGEST,
                "[::1]:5000/shop", "[::1]:5000/shop:latest").entrySet()) {
            assertEquals(example.getValue(), ImageReference.parse(example.getKey()).toString());
        }
    }

    @Test
    void whatNamesNoImageIsRefused() {
        for (String text : List.of("", "Shop", "Team/shop", "a:", "a:-b", "a//b", "/a", "a.b/../c", "a___b",
                "a?b", "a\n", "a@md5:00",
                "http://a.b/c", "a.b:65536/c", "1.2/c", "[:]/c", DIGEST, "x".repeat(100_000), "a.".repeat(50_000) + "a/b")) {
            assertThrows(ImageException.class, () -> ImageReference.parse(text), text);
        }
    }

    @Test
    void anyTextIsRefusedOrHasOneNormalForm() throws ImageException {
        Random random = new Random(TestSeed.get());
        List<String> parts =
                List.of("a", "b1", "C", ".", "/", "/", ":", "-", "_", ":443", "docker.io", "[::1]", "@" + DIGEST, "\033");
        for (int i = 0; i < 5_000; i++) {
            String text = random.ints(random.nextInt(7), 0, parts.size()).mapToObj(parts::get).collect(Collectors.joining());
            ImageReference reference;
            try {
                reference = ImageReference.parse(text);
            } catch (ImageException e) {
                assertFalse(e.getMessage().contains("\033"));
                continue;
            }
            assertEquals(reference, ImageReference.parse(reference.toString()), text);
        }
    }
}
