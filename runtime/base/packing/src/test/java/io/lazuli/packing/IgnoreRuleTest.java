package io.lazuli.packing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.testsupport.Needs;
import io.lazuli.testsupport.Prerequisite;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IgnoreRuleTest {

    private static final List<String> FILES =
            List.of("a", "ab", "b/a", "b/b/a", "b/b/ab", "b/c.d", "ba/b", "#a", "!a", "a ", "[a", "1");
    private static final List<String> PARTS = List.of(
            "a", "b", "a", "b", "/", "/", "*", "*", "?", "/**/", "[a-b]", "[!a]", "[]a]", "[[:digit:]]", ".d",
            "\\!", "\\#", "#", " ",
            "\\ ", "\\[");

    @TempDir
    Path root;

    /** Each case is a folder with its own rules, below a top that has some too. */
    @Test
    @Needs(Prerequisite.GIT)
    void theSameFilesStayOutAsWithGit() throws Exception {
        Random random = Folders.seeded();
        List<String> items = new ArrayList<>(List.of(".lazuliignore=c.d\n"));
        for (int i = 0; i < 150; i++) {
            String folder = "x" + i + "x/";
            FILES.forEach(file -> items.add(folder + file + "="));
            items.add(folder + ".lazuliignore="
                    + Stream.generate(() -> pattern(random)).limit(4).collect(Collectors.joining("\n")));
        }
        Path top = Folders.write(root, items.toArray(String[]::new));
        git(top, "init", "-q");
        Set<String> byGit =
                new TreeSet<>(List.of(git(top, "ls-files", "-oz", "--exclude-per-directory=.lazuliignore").split("\0")));
        Tree tree = Selection.of(DiskFolder.of(top), any -> true).tree();
        for (String item : items) {
            String path = item.split("=", 2)[0];
            if (!path.endsWith(".lazuliignore")) {
                String rules = Files.readString(top.resolve(path.split("/")[0]).resolve(".lazuliignore"));
                assertEquals(byGit.contains(path), tree.at(path) != null, path + " with\n" + rules);
            }
        }
    }

    @Test
    void manyStarsTakeNoExponentialTime() {
        LongAdder steps = new LongAdder();
        IgnoreRule rule = IgnoreRule.parse("**/".repeat(50) + "*a".repeat(100) + "b/*", 0, steps).orElseThrow();
        assertFalse(rule.matches(Collections.nCopies(50, "a".repeat(200)), false));
        assertTrue(steps.sum() > 50 * 200 && steps.sum() < 50 * 200 * 200, steps + " steps");
    }

    /** It has two stars only between slashes or at an end. Elsewhere Git's versions differ. */
    private static String pattern(Random random) {
        String middle = random.ints(1 + random.nextInt(3), 0, PARTS.size()).mapToObj(PARTS::get).collect(Collectors.joining());
        return List.of("", "", "", "!", "!", "**/").get(random.nextInt(6)) + middle.replaceAll("(?<!/)\\*{2,}", "*")
                + (random.nextInt(8) == 0 ? "/**" : "");
    }

    private static String git(Path folder, String... arguments) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(Stream.concat(Stream.of("git"), Stream.of(arguments)).toList());
        builder.environment().keySet().removeIf(name -> name.startsWith("GIT_"));
        Process git = builder.directory(folder.toFile()).start();
        String output = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, git.waitFor());
        return output;
    }
}
