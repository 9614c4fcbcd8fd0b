package io.lazuli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.testsupport.Area;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each key of {@code service.conf} keeps what it does. The {@code README.md} of {@code role-keys} explains the golden files. */
class RoleKeysGoldenTest {

    private static final Path GOLDEN = Path.of("src/test/resources/role-keys");
    private static final Path ACTUAL = Path.of("target/role-keys");
    private static final String INDENT = "  ";
    private static final int MAX_SHOWN_CASES = 5;

    private static final List<RoleKeyCase> CASES = new ArrayList<>();
    private static RoleKeysAdapter product;
    private static RoleKeyOutcomes outcomes;

    @BeforeAll
    static void readCases(@TempDir Path directory) throws Exception {
        for (String file : files()) {
            Files.readAllLines(GOLDEN.resolve(file)).stream().filter(RoleKeysGoldenTest::isCase).map(RoleKeyCase::parse)
                    .forEach(CASES::add);
        }
        Files.createDirectories(ACTUAL);
        product = new RoleKeysAdapter(directory);
        outcomes = new RoleKeyOutcomes(product, CASES);
    }

    @AfterAll
    static void writeDetails() throws IOException {
        product.close();
        Files.writeString(ACTUAL.resolve("details.log"), outcomes.details());
    }

    static List<String> files() throws IOException {
        try (Stream<Path> files = Files.list(GOLDEN)) {
            return files.map(file -> file.getFileName().toString()).filter(name -> name.endsWith(".txt")).sorted().toList();
        }
    }

    @Tag(Area.ROLES)
    @ParameterizedTest
    @MethodSource("files")
    void eachCaseHasItsPinnedOutcome(String file) throws Exception {
        List<String> lines = Files.readAllLines(GOLDEN.resolve(file));
        List<String> actual = new ArrayList<>();
        List<String> changes = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            if (!line.startsWith(INDENT)) {
                actual.add(line);
            }
            if (isCase(line)) {
                List<String> pinned = lines.stream().skip(i + 1).takeWhile(next -> next.startsWith(INDENT))
                        .map(next -> next.substring(INDENT.length())).toList();
                List<String> present = outcomes.of(RoleKeyCase.parse(line), pinned);
                present.forEach(next -> actual.add(INDENT + next));
                if (!present.equals(pinned)) {
                    changes.add("\n" + file + ":" + (i + 1) + " " + line + onlyIn(pinned, present, "was")
                            + onlyIn(present, pinned, "now"));
                }
            }
        }
        boolean write = System.getProperty("lazuli.golden", "").equals("write");
        Files.write((write ? GOLDEN : ACTUAL).resolve(file), actual);
        assertTrue(write || changes.isEmpty(), () -> changes.size() + " cases have another outcome; see " + ACTUAL.resolve(file)
                + ". If that is intended, run the test with -Dlazuli.golden=write."
                + changes.stream().limit(MAX_SHOWN_CASES).collect(Collectors.joining()));
    }

    @Test
    void eachKeyHasACase() throws Exception {
        Set<String> pinned = CASES.stream().filter(one -> one.verb().equals("key")).map(RoleKeyCase::key)
                .flatMap(key -> Stream.of(key, key.replaceFirst("\\.[^.]+$", ".NAME"), key.split("\\.")[0]))
                .collect(Collectors.toSet());
        assertEquals(List.of(), Stream.concat(product.roleKeys().stream(), product.settableKeys().stream())
                .filter(key -> !pinned.contains(key)).distinct().toList(), "each needs a line 'key' in a file of " + GOLDEN);
    }

    private static boolean isCase(String line) {
        return !line.isEmpty() && !line.startsWith("#") && !line.startsWith(INDENT);
    }

    private static String onlyIn(List<String> lines, List<String> others, String label) {
        return lines.stream().filter(line -> !others.contains(line)).map(line -> "\n  " + label + " " + line)
                .collect(Collectors.joining());
    }
}
