package io.lazuli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every test runs in {@code mvn verify} or in {@code mvn verify -Plong}. This reads the sources and poms of all modules. */
class EveryTestRunsTest {

    private static final Path ROOT = Path.of("../..");
    /** It tests a cloud that a person names. */
    private static final String OF_GIVEN_ENDPOINT = "GivenEndpointConformanceTest.java";
    private static final Pattern HAS_TESTS = annotation("Test|ParameterizedTest|RepeatedTest|TestFactory|ArchTest|Nested");
    /** A condition on the operating system is allowed: it says what a test needs. */
    private static final Pattern GATE =
            annotation("Disabled|ArchIgnore|(En|Dis)abledIf(SystemPropert(y|ies)|EnvironmentVariables?)?");
    private static final Pattern ASSUMED_PROPERTY =
            Pattern.compile("\\bassum\\w+\\([^;]*(\"lazuli\\.|Boolean\\.getBoolean|System\\.getenv\\(\"LAZULI)");
    private static final Pattern ABSTRACT = Pattern.compile("^(public )?(abstract class|interface) ", Pattern.MULTILINE);
    private static final Pattern LEAVES_OUT = Pattern.compile("<(exclude>[^<]*(Test|IT)\\b|skipTests>|skipITs>|excludesFile>)");

    private static Pattern annotation(String names) {
        return Pattern.compile("^\\s*@([a-z.]+\\.)?(" + names + ")\\b", Pattern.MULTILINE);
    }

    @Test
    void noTestIsLeftOutOfBothForms() throws IOException {
        String rootPom = Files.readString(ROOT.resolve("pom.xml"));
        List<String> problems = new ArrayList<>();
        List<Path> modules = modulesWithTests();
        for (Path module : modules) {
            String pom = Files.readString(module.resolve("pom.xml"));
            if (!rootPom.contains("<module>" + ROOT.relativize(module) + "</module>")) {
                problems.add(module + " is not a module of the build");
            }
            if (LEAVES_OUT.matcher(rootPom + pom).find()) {
                problems.add(module + " leaves tests out by its pom; give them the tag 'long' instead");
            }
            for (Path source : sources(module)) {
                String name = source.getFileName().toString();
                if (!name.equals(OF_GIVEN_ENDPOINT) && !runs(name, Files.readString(source), pom)) {
                    problems.add(source + " is switched off, or the build does not look for a class of its name there");
                }
            }
        }
        assertFalse(modules.isEmpty());
        assertEquals(List.of(), problems);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ATest.java  | true  | @Test
            ATest.java  | true  | @EnabledOnOs(OS.LINUX)
            ATest.java  | false | @Disabled
            ATest.java  | false | @EnabledIfSystemProperty(named = "a", matches = "b")
            AIT.java    | false | @Test
            ACheck.java | false | @Test
            """)
    void whatWouldNotRunIsNoticed(String name, boolean runs, String source) {
        assertEquals(runs, runs(name, source, "<project/>"));
    }

    private static boolean runs(String name, String source, String pom) {
        if (GATE.matcher(source).find() || ASSUMED_PROPERTY.matcher(source).find()) {
            return false;
        }
        return !HAS_TESTS.matcher(source).find() || ABSTRACT.matcher(source).find() || name.endsWith("Test.java")
                || (name.endsWith("IT.java") && pom.contains("maven-failsafe-plugin"));
    }

    private static List<Path> modulesWithTests() throws IOException {
        try (Stream<Path> directories = Files.find(ROOT, 2, (path, attributes) -> Files.isDirectory(tests(path)))) {
            return directories.toList();
        }
    }

    private static List<Path> sources(Path module) throws IOException {
        try (Stream<Path> files = Files.walk(tests(module))) {
            return files.filter(file -> file.toString().endsWith(".java")).toList();
        }
    }

    private static Path tests(Path module) {
        return module.resolve("src/test/java");
    }
}
