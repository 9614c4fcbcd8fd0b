package io.lazuli.cli.distribution;

import io.lazuli.kernel.FormatLevel;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import picocli.CommandLine.IVersionProvider;

/** What {@code lazuli --version} prints. Version and commit are in a file beside the jars, so a new commit changes no jar. */
public final class BuildVersion implements IVersionProvider {

    private static final String UNKNOWN = "unknown";
    private static final String VERSION_LABEL = "version: ";

    @Override
    public String[] getVersion() throws IOException {
        return of(Path.of(System.getProperty("lazuli.home", "."))).toArray(String[]::new);
    }

    /** That of this program, such as {@code 0.1.0}. */
    public static String number() throws IOException {
        return new BuildVersion().getVersion()[1].substring(VERSION_LABEL.length());
    }

    /** The first line has only the first two numbers of the version. */
    static List<String> of(Path distribution) throws IOException {
        Properties build = new Properties();
        Path file = distribution.resolve("build.properties");
        if (Files.exists(file)) {
            try (Reader text = Files.newBufferedReader(file)) {
                build.load(text);
            }
        }
        String version = build.getProperty("version", UNKNOWN);
        return List.of(
                "lazuli " + version.replaceFirst("^(\\d+\\.\\d+).*", "$1"),
                VERSION_LABEL + version,
                "commit: " + build.getProperty("commit", UNKNOWN),
                "format levels: " + FormatLevel.UNDERSTOOD.lowest() + " to " + FormatLevel.UNDERSTOOD.highest());
    }
}
