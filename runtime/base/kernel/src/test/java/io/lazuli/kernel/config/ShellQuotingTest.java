package io.lazuli.kernel.config;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.testsupport.TestSeed;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class ShellQuotingTest {

    private static final String CHARACTERS = "a0_@%+=:,./- \t\n'\"\\$`!#&()*;<>?[]^{|}~\u00e9";

    @Test
    void aPlainWordStaysAsItIs() {
        assertEquals("web.data=/srv/a-b,size=1", ShellQuoting.quoteIfNeeded("web.data=/srv/a-b,size=1"));
        assertEquals("''", ShellQuoting.quoteIfNeeded(""));
        assertEquals("'if'", ShellQuoting.quote("if"));
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void aShellReadsEachWordAsItsText(@TempDir Path dir) throws Exception {
        Random random = new Random(TestSeed.get());
        List<String> texts = Stream.generate(() -> random.ints(random.nextInt(5), 0, CHARACTERS.length())
                .mapToObj(at -> CHARACTERS.substring(at, at + 1)).collect(Collectors.joining())).limit(2_000).toList();
        Path script = Files.writeString(dir.resolve("script"), texts.stream()
                .map(text -> "printf '%s\\0' " + ShellQuoting.quote(text) + " " + ShellQuoting.quoteIfNeeded(text) + "\n")
                .collect(Collectors.joining()));

        Process shell = new ProcessBuilder("sh", script.toString()).directory(dir.toFile()).redirectErrorStream(true).start();

        assertEquals(texts.stream().map(text -> text + "\0" + text + "\0").collect(Collectors.joining()),
                new String(shell.getInputStream().readAllBytes(), UTF_8));
        assertEquals(0, shell.waitFor());
    }
}
