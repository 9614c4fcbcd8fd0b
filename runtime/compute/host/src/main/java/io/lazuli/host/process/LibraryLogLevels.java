package io.lazuli.host.process;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.slf4j.LoggerFactory;

/** Sets the levels that a package names for the SLF4J loggers of its role host. For one thread. */
final class LibraryLogLevels {

    static final String PATH = "META-INF/lazuli/log-levels.properties";

    private static final int MAX_BYTES = 16 << 10;

    private final PrintStream problems;
    /** The levels before, which are null for most loggers. They return when another package runs. */
    private final Map<Logger, Level> replaced = new HashMap<>();
    private Path applied;

    LibraryLogLevels(PrintStream problems) {
        this.problems = problems;
    }

    /** A faulty file is told, and keeps no role from running. */
    void apply(Path packageJar) {
        if (packageJar.equals(applied) || Files.isDirectory(packageJar)) {
            return;
        }
        applied = packageJar;
        replaced.forEach(Logger::setLevel);
        replaced.clear();
        try {
            Properties levels = read(packageJar);
            levels.stringPropertyNames().forEach(name -> set(name, levels.getProperty(name).strip()));
        } catch (IOException | IllegalArgumentException e) {
            problems.println(PATH + " is ignored: " + e.getMessage());
        }
    }

    private void set(String name, String word) {
        Level level = Level.toLevel(word, null);
        if (level == null) {
            problems.println(PATH + ": the level of " + name + " is trace, debug, info, warn, error or off, not '" + word + "'");
        } else if (LoggerFactory.getLogger(name) instanceof Logger logger) {
            replaced.putIfAbsent(logger, logger.getLevel());
            logger.setLevel(level);
        }
    }

    private static Properties read(Path packageJar) throws IOException {
        Properties levels = new Properties();
        try (ZipFile zip = new ZipFile(packageJar.toFile())) {
            ZipEntry entry = zip.getEntry(PATH);
            if (entry == null) {
                return levels;
            }
            try (InputStream in = zip.getInputStream(entry)) {
                byte[] bytes = in.readNBytes(MAX_BYTES + 1);
                if (bytes.length > MAX_BYTES) {
                    throw new IOException("it may have at most " + MAX_BYTES + " bytes");
                }
                levels.load(new StringReader(new String(bytes, StandardCharsets.UTF_8)));
            }
        }
        return levels;
    }
}
