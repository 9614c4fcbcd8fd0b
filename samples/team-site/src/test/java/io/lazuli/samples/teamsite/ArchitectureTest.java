package io.lazuli.samples.teamsite;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Who may import whom. It reads the sources, so it also sees constants, which leave no trace in a class file. */
class ArchitectureTest {

    private static final Path SOURCES = Path.of("src/main/java");
    private static final String SITE = ArchitectureTest.class.getPackageName();
    /** The package in the full name of a class. */
    private static final Pattern PACKAGE_OF_CLASS = Pattern.compile("\\b(io\\.lazuli(?:\\.[a-z]\\w*)*)\\.[A-Z*]");

    @Test
    void theSiteKnowsNothingOfLazuliButTheRoleApi() throws IOException {
        List<String> all = imports().values().stream().flatMap(Set::stream).distinct().toList();

        assertTrue(all.contains("io.lazuli.role"), all.toString());
        assertEquals(List.of(), all.stream().filter(name -> !isIn(name, SITE) && !isIn(name, "io.lazuli.role")).toList());
    }

    @Test
    void itsPackagesFormNoCycles() throws IOException {
        Map<String, Set<String>> left = imports();
        int before;
        do {
            before = left.size();
            left.keySet().retainAll(left.values().stream().flatMap(Set::stream).toList());
            left.values().forEach(imported -> imported.retainAll(left.keySet()));
            left.values().removeIf(Set::isEmpty);
        } while (left.size() < before);

        assertEquals(Map.of(), left, "these packages are in a cycle");
    }

    private static boolean isIn(String name, String outer) {
        return (name + ".").startsWith(outer + ".");
    }

    /** For each package of the site, the others of Lazuli that it names. */
    private static Map<String, Set<String>> imports() throws IOException {
        Map<String, Set<String>> imports = new TreeMap<>();
        try (Stream<Path> files = Files.walk(SOURCES)) {
            for (Path file : files.filter(path -> path.toString().endsWith(".java")).toList()) {
                String own = SOURCES.relativize(file.getParent()).toString().replace(file.getFileSystem().getSeparator(), ".");
                PACKAGE_OF_CLASS.matcher(Files.readString(file)).results().map(found -> found.group(1))
                        .filter(name -> !name.equals(own)).forEach(imports.computeIfAbsent(own, any -> new TreeSet<>())::add);
            }
        }
        return imports;
    }
}
