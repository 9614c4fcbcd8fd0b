package io.lazuli.gateway.policy;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.testsupport.TestSeed;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.Random;
import org.junit.jupiter.api.Test;

class BasicCredentialsTest {

    private static final int ROUNDS = 2_000;

    private final Random random = new Random(TestSeed.get());

    private String text(String alphabet) {
        int[] points = alphabet.codePoints().toArray();
        return new String(random.ints(random.nextLong(12), 0, points.length).map(at -> points[at]).collect(
                StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append));
    }

    @Test
    void thePasswordIsAllThatFollowsTheFirstColon() {
        for (int round = 0; round < ROUNDS; round++) {
            String password = text("a: ?>ä€😀");
            String pair = Base64.getEncoder().encodeToString((text("b ü😀") + ":" + password).getBytes(StandardCharsets.UTF_8));
            assertArrayEquals(password.getBytes(StandardCharsets.UTF_8),
                    BasicCredentials.password((random.nextBoolean() ? "Basic " : "bASIC  ") + pair).orElseThrow());
        }
    }

    @Test
    void malformedValuesHaveNoPasswordAndThrowNothing() {
        for (String value : Arrays.asList(null, "", "Basic", "Basic ", "Basic YQ==", "Basic a:b", "Bearer YTpi", "BasicYTpi")) {
            assertTrue(BasicCredentials.password(value).isEmpty(), value);
        }
        for (int round = 0; round < ROUNDS; round++) {
            String value = "Basic " + text("YTpi=/ -\t\0ÿ€");
            assertDoesNotThrow(() -> BasicCredentials.password(value), value);
        }
    }
}
