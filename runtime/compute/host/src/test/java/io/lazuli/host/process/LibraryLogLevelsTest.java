package io.lazuli.host.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

class LibraryLogLevelsTest {

    @TempDir
    private Path files;

    @Test
    void thePackageThatRunsDecidesHowMuchItsLibrariesLog() throws IOException {
        ByteArrayOutputStream problems = new ByteArrayOutputStream();
        LibraryLogLevels levels = new LibraryLogLevels(new PrintStream(problems, true, UTF_8));

        levels.apply(jar("first", LibraryLogLevels.PATH,
                "org.example.loud = off\norg.example.shy = DEBUG \norg.example.odd = much"));
        assertFalse(LoggerFactory.getLogger("org.example.loud.Client").isErrorEnabled());
        assertTrue(LoggerFactory.getLogger("org.example.shy.Client").isDebugEnabled());
        assertTrue(problems.toString(UTF_8).contains("not 'much'"), problems.toString(UTF_8));

        levels.apply(jar("second", "other.txt", ""));
        assertTrue(LoggerFactory.getLogger("org.example.loud.Client").isErrorEnabled());
    }

    private Path jar(String name, String entry, String text) throws IOException {
        Path jar = files.resolve(name + ".jar");
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new ZipEntry(entry));
            out.write(text.getBytes(UTF_8));
        }
        return jar;
    }
}
