package io.lazuli.builder.docker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.packing.dockerfile.SourcePattern;
import io.lazuli.testsupport.TestSeed;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class UnmatchedErrorTest {

    private static String error(String flags, String reason) {
        return "Error: building at STEP \"COPY " + flags + "$A /b/\": checking on sources under \"/c\": copier: stat: " + reason;
    }

    @Test
    void thePatternsAreReadInTheWordingOfEveryVersion() {
        List<String> parts = List.of("a", "/b", "*", "[c]", " d", "\\*", "\"e");
        Random random = new Random(TestSeed.get());
        for (int round = 0; round < 1_000; round++) {
            String from = random.nextBoolean() ? "" : "build.0";
            String flags = (random.nextBoolean() ? "" : "--chown=1 ") + (from.isEmpty() ? "" : "--from=" + from + " ");
            List<String> globs = Stream.generate(() -> random.ints(3, 0, parts.size()).mapToObj(parts::get)
                    .collect(Collectors.joining("", "/", "*"))).limit(1L + random.nextInt(3)).toList();
            String quoted = globs.stream().map(glob -> glob.replace("\\", "\\\\").replace("\"", "\\\""))
                    .collect(Collectors.joining("\" \"", "[\"", "\"]: no such file or directory"));
            for (String reason : List.of(quoted, "globs [" + String.join(" ", globs) + "] matched nothing")) {
                assertEquals(globs.stream().map(glob -> new SourcePattern(from, glob)).toList(),
                        UnmatchedError.parse(error(flags, reason)).orElseThrow().patterns(), reason);
            }
        }
    }

    @Test
    void aMissingSourceWithoutAWildcardStaysAnError() {
        assertEquals(Optional.empty(), UnmatchedError.parse(error("", "\"/absent\": no such file or directory")));
    }
}
