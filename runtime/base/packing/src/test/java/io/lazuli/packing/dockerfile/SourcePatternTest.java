package io.lazuli.packing.dockerfile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.testsupport.TestSeed;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class SourcePatternTest {

    @Test
    void onlyALocalSourceWithAWildcardMayMatchNothing() {
        assertEquals(List.of("a", ".npmr[c]"), SourcePattern.of("", "./a//.npmr[c]").orElseThrow().names());
        for (String source : List.of("a/b", "a\\*", "https://files.invalid/a?b")) {
            assertEquals(Optional.empty(), SourcePattern.of("", source));
        }
    }

    @Test
    void theUsualPatternsAreRuledOutWithoutBuildah() {
        for (String pattern : List.of(".npmrc*", "yarn.loc[k]", "*.lock", "package?lock.json", "src")) {
            assertFalse(SourcePattern.mayMatch(pattern, "package.json"), pattern);
        }
    }

    @Test
    void noNameThatMatchesIsRuledOut() {
        Random random = new Random(TestSeed.get());
        for (int round = 0; round < 5_000; round++) {
            String pattern = textOf(random, List.of("a", "b", ".", "*", "?", "[ab]", "[a-c]", "[*]", "\\*"));
            String name = textOf(random, List.of("a", "b", ".", "*"));
            boolean matches = FileSystems.getDefault().getPathMatcher("glob:" + pattern).matches(Path.of(name));
            assertTrue(!matches || SourcePattern.mayMatch(pattern, name), pattern + " " + name);
        }
    }

    private static String textOf(Random random, List<String> parts) {
        return random.ints(1 + random.nextInt(4), 0, parts.size()).mapToObj(parts::get).collect(Collectors.joining());
    }
}
