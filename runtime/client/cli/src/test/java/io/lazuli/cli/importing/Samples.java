package io.lazuli.cli.importing;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.cli.terminal.CliException;
import io.lazuli.testsupport.TestSeed;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.function.Executable;

/** What the tests of imports share. */
final class Samples {

    private Samples() {}

    static Random seeded() {
        return new Random(TestSeed.get());
    }

    static <T> T any(Random random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    static String text(Random random, int maxParts, String... parts) {
        return Stream.generate(() -> any(random, List.of(parts))).limit(random.nextInt(maxParts + 1))
                .collect(Collectors.joining());
    }

    static void assertRefused(String reason, Executable work) {
        String message = assertThrows(CliException.class, work, reason).getMessage();
        assertTrue(message.contains(reason), message);
    }
}
