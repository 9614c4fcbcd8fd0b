package io.lazuli.cli.deployment;

import io.lazuli.cli.terminal.CliException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The packages of the samples that come with Lazuli. */
final class SampleFiles {

    private static final List<String> ENDINGS = List.of(".jar", ".war");
    /** It needs many libraries, so the launcher of a checkout builds it only when it is asked for. */
    private static final String BUILT_LATE = "team-site";

    private SampleFiles() {}

    static Optional<Path> find(String name) {
        if (isBuiltLate(name)) {
            build();
        }
        return built(name);
    }

    /** Whether there is such a sample, and it gets rights without a question. Builds nothing. */
    static boolean hasSetup(String name) {
        return isBuiltLate(name) || built(name).flatMap(SetupConf::of).isPresent();
    }

    private static boolean isBuiltLate(String name) {
        return name.equals(BUILT_LATE) && isInCheckout();
    }

    private static Optional<Path> built(String name) {
        return ENDINGS.stream().filter(any -> name.matches("[a-z0-9-]+")).map(ending -> folder().resolve(name + ending))
                .filter(Files::isRegularFile).findFirst();
    }

    static String names() {
        try (Stream<Path> files = Files.list(folder())) {
            Stream<String> built = files.map(file -> file.getFileName().toString())
                    .filter(name -> ENDINGS.stream().anyMatch(name::endsWith))
                    .map(name -> name.substring(0, name.lastIndexOf('.')));
            return Stream.concat(built, isInCheckout() ? Stream.of(BUILT_LATE) : Stream.empty()).distinct().sorted()
                    .collect(Collectors.joining(", "));
        } catch (IOException e) {
            return "none";
        }
    }

    private static Path folder() {
        return Path.of(System.getProperty("lazuli.home", "."), "samples");
    }

    private static boolean isInCheckout() {
        return !System.getProperty("lazuli.checkout", "").isEmpty();
    }

    /** The launcher tells its progress and its failures on standard error. */
    private static void build() {
        try {
            Process launcher = new ProcessBuilder(System.getProperty("lazuli.launcher"), "build", BUILT_LATE, "--if-missing")
                    .inheritIO().start();
            if (launcher.waitFor() != 0) {
                throw new CliException("the sample " + BUILT_LATE + " is not built, so nothing was deployed");
            }
        } catch (IOException e) {
            throw new CliException("cannot build the sample " + BUILT_LATE + ": " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CliException("interrupted");
        }
    }
}
