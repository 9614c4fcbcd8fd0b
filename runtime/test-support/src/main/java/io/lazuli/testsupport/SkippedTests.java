package io.lazuli.testsupport;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Records the tests that lack a prerequisite, in one file for each prerequisite. All JVMs of a build write to the same files, and
 * the pom of {@code runtime/system-tests} prints them at the end.
 */
final class SkippedTests {

    static final SkippedTests OF_BUILD = new SkippedTests("true".equals(System.getenv("CI")),
            Optional.ofNullable(System.getProperty("lazuli.test.skipped")).map(Path::of));

    private final boolean isForbidden;
    private final Optional<Path> directory;
    private final Set<String> recorded = new HashSet<>();

    /** @param directory empty outside of Maven */
    SkippedTests(boolean isForbidden, Optional<Path> directory) {
        this.isForbidden = isForbidden;
        this.directory = directory;
    }

    /** The name without its package. A nested class keeps that of its outer one. */
    static String nameOf(Class<?> test) {
        return test.getName().substring(test.getPackageName().length() + 1);
    }

    /** @throws IllegalStateException if no test may be skipped */
    synchronized void add(String test, Prerequisite missing) {
        if (isForbidden) {
            throw new IllegalStateException("CI=true skips no test, and " + test + " cannot run. " + missing.remedy());
        }
        if (recorded.add(missing + " " + test)) {
            System.out.println(test + " is skipped. " + missing.remedy());
            directory.ifPresent(files -> append(files.resolve(missing + ".txt"), "Skipped. " + missing.remedy(), test));
        }
    }

    private static void append(Path file, String heading, String test) {
        try {
            Files.createDirectories(file.getParent());
            try (FileChannel channel = FileChannel.open(file, CREATE, APPEND)) {
                // Closing the channel releases the lock.
                channel.lock();
                channel.write(StandardCharsets.UTF_8.encode((channel.size() == 0 ? heading + "\n" : "") + "    " + test + "\n"));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
