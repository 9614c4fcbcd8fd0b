package io.lazuli.testsupport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SkippedTestsTest {

    @Test
    void theTestsOfAllJvmsAreListedOnceBelowTheirRemedy(@TempDir Path target) throws IOException {
        Path directory = target.resolve("skipped");
        SkippedTests one = new SkippedTests(false, Optional.of(directory));
        one.add("AnExampleTest", Prerequisite.GIT);
        one.add("AnExampleTest", Prerequisite.GIT);
        one.add("AnExampleTest", Prerequisite.CURL);
        new SkippedTests(false, Optional.of(directory)).add("AnotherExampleTest", Prerequisite.GIT);

        assertEquals("Skipped. Install the package git.\n    AnExampleTest\n    AnotherExampleTest\n",
                Files.readString(directory.resolve("GIT.txt")));
        assertEquals("Skipped. Install the package curl.\n    AnExampleTest\n", Files.readString(directory.resolve("CURL.txt")));
    }

    @Test
    void inCiAMissingToolFailsItsTestAndNamesTheRemedy() {
        SkippedTests inCi = new SkippedTests(true, Optional.empty());

        assertEquals("CI=true skips no test, and ConsoleIT cannot run. Install the package chromium.",
                assertThrows(IllegalStateException.class, () -> inCi.add("ConsoleIT", Prerequisite.CHROMIUM)).getMessage());
    }
}
