package io.lazuli.node;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A module that the root pom names, by its path in the repository. */
record MavenModule(String path) {

    private static final Path ROOT = Path.of("../..");
    private static final Pattern DECLARATION = Pattern.compile("<module>(.+)</module>");

    static List<MavenModule> all() {
        try {
            return DECLARATION.matcher(Files.readString(ROOT.resolve("pom.xml"))).results()
                    .map(declaration -> new MavenModule(declaration.group(1))).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    boolean isIn(String folder) {
        return Path.of(path).startsWith(folder);
    }

    Path directory() {
        return ROOT.resolve(path);
    }

    Path classesDirectory() {
        return directory().resolve("target/classes");
    }

    /** The binary names of the main classes. The module must be compiled. */
    List<String> classNames() {
        try (Stream<Path> files = Files.walk(classesDirectory())) {
            return files.map(file -> classesDirectory().relativize(file).toString()).filter(name -> name.endsWith(".class"))
                    .map(name -> name.substring(0, name.lastIndexOf('.')).replace(File.separatorChar, '.')).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
