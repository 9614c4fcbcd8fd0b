package io.lazuli.packing.recipe;

import io.lazuli.packing.PackingException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs {@code mvn package} without tests. */
final class MavenRecipe {

    private static final String FILE = "pom.xml";
    private static final String HEROKU_FILE = "system.properties";
    /** It takes {@code 21}, {@code 1.8} and {@code temurin-21.0.2}. */
    private static final Pattern RELEASE = Pattern.compile("(?:^|-)(?:1\\.)?([0-9]+)");

    private MavenRecipe() {}

    static boolean fits(SourceFiles source) {
        return source.hasAny(FILE);
    }

    static Recipe of(SourceFiles source) throws IOException, PackingException {
        return new Recipe("maven", "Maven", List.of(need(source)), Map.of(), Recipe.Start.PROGRAM, "");
    }

    /** A JDK builds and runs the programs of earlier releases, so each version is a minimum. */
    static ToolchainNeed need(SourceFiles source) throws IOException, PackingException {
        Optional<SourceFiles.Pin> pin = Stream.of(
                source.find(HEROKU_FILE, "(?m)^java\\.runtime\\.version *[=:](.*)")
                        .map(version -> new SourceFiles.Pin(version, HEROKU_FILE)),
                source.pin("java", ".java-version"),
                source.element(FILE, "maven.compiler.release", "java.version", "maven.compiler.target")
                        .map(version -> new SourceFiles.Pin(version, FILE)))
                .flatMap(Optional::stream).findFirst();
        Matcher release = RELEASE.matcher(pin.map(SourceFiles.Pin::version).orElse(""));
        return !release.find() ? ToolchainNeed.any(Language.JAVA) : ToolchainNeed.of(
                Language.JAVA, ">=" + release.group(1), release.group(1) + " or newer", pin.orElseThrow().file());
    }
}
