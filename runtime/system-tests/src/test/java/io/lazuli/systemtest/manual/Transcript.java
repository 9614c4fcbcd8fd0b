package io.lazuli.systemtest.manual;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reads what a page of the manual tells its reader to do. A code block below a line such as {@code `src/A.java`:} is a file.
 * A code block in the language {@code console} has commands behind {@code $}, each with some lines of its output.
 */
final class Transcript {

    private static final Pattern BLOCK = Pattern.compile("(?ms)^(?:`([^`\\n]+)`:\\n\\n)?```(\\w*)\\n(.*?)^```$");
    private static final String ANYTHING = "…";

    sealed interface Step {}

    record WriteFile(String path, String content) implements Step {}

    /** @param shown whole lines of its output, in which {@code …} stands for any text */
    record Command(String line, List<String> shown) implements Step {

        boolean isShownIn(String output) {
            return shown.stream()
                    .map(text -> Arrays.stream(text.split(ANYTHING, -1)).map(Pattern::quote).collect(Collectors.joining(".*")))
                    .allMatch(pattern -> output.lines().anyMatch(printed -> printed.strip().matches(pattern)));
        }
    }

    private Transcript() {}

    /** The text of the first code block in that language. */
    static String block(String markdown, String language) {
        return BLOCK.matcher(markdown).results().filter(block -> block.group(2).equals(language)).findFirst()
                .orElseThrow(() -> new AssertionError("the page has no block of " + language)).group(3);
    }

    static List<Step> of(String markdown) {
        List<Step> steps = new ArrayList<>();
        for (Matcher block = BLOCK.matcher(markdown); block.find(); ) {
            if (block.group(1) != null) {
                steps.add(new WriteFile(block.group(1), block.group(3)));
            } else if (block.group(2).equals("console")) {
                Arrays.stream(block.group(3).split("(?m)^\\$ ")).filter(part -> !part.isEmpty())
                        .map(part -> part.lines().toList())
                        .forEach(lines -> steps.add(new Command(lines.getFirst(), lines.subList(1, lines.size()))));
            }
        }
        return steps;
    }
}
