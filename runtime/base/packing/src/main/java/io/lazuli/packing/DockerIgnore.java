package io.lazuli.packing;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Shows a folder without what a {@code .dockerignore} names. Unlike Git's, each pattern starts at the top, and one with
 * {@code !} also brings back what lies in a folder that is left out.
 */
final class DockerIgnore {

    static final String FILE = ".dockerignore";

    private final IgnoreBudget budget = new IgnoreBudget(FILE);
    private final List<Line> lines;

    /** @param names of the pattern */
    private record Line(boolean negated, List<String> names, IgnoreRule rule) {

        /** A pattern also names all that is below what it matches. */
        boolean covers(List<String> path) {
            return IntStream.rangeClosed(1, path.size()).anyMatch(size -> rule.matches(path.subList(0, size), true));
        }

        boolean mayMatchBelow(List<String> folder) {
            for (int i = 0; i < folder.size() && i < names.size(); i++) {
                Optional<Predicate<String>> segment = rule.segments().get(i);
                if (segment.isEmpty() || !segment.get().test(folder.get(i))) {
                    return segment.isEmpty();
                }
            }
            return names.size() > folder.size();
        }
    }

    DockerIgnore(String text) {
        lines = text.lines().filter(line -> !line.startsWith("#")).flatMap(line -> parse(line.strip()).stream()).toList();
    }

    private Optional<Line> parse(String line) {
        boolean negated = line.startsWith("!");
        // For Docker, "**.log" matches in every folder, and only ^ inverts a bracket.
        String pattern = line.substring(negated ? 1 : 0).strip().replaceFirst("^\\*\\*(?=[^/*])", "**/*")
                .replaceAll("(?<!\\\\)\\[!", "[\\\\!");
        return Links.resolve("./" + pattern, any -> null).filter(clean -> !clean.isEmpty()).flatMap(clean ->
                IgnoreRule.parse("/" + clean, 0, budget.steps()).map(rule -> new Line(negated, Tree.names(clean), rule)));
    }

    boolean excludes(List<String> path) {
        return lines.reversed().stream().filter(line -> line.covers(path)).limit(1).anyMatch(line -> !line.negated());
    }

    Item.Folder filter(Item.Folder top) {
        return new Item.Folder(() -> kept(top, List.of()));
    }

    private void checkBudget() throws IOException {
        try {
            budget.check();
        } catch (PackingException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private SortedMap<String, Item> kept(Item.Folder folder, List<String> above) throws IOException {
        SortedMap<String, Item> items = folder.listing().list();
        if (Selection.isDataOfCloud(items)) {
            return items;
        }
        SortedMap<String, Item> kept = new TreeMap<>();
        for (Map.Entry<String, Item> entry : items.entrySet()) {
            checkBudget();
            String name = entry.getKey();
            List<String> path = Stream.concat(above.stream(), Stream.of(name)).toList();
            if (!excludes(path) || name.equals(Selection.IGNORE_FILE)) {
                kept.put(name, entry.getValue() instanceof Item.Folder inner
                        ? new Item.Folder(() -> kept(inner, path)) : entry.getValue());
            } else if (entry.getValue() instanceof Item.Folder inner
                    && lines.stream().anyMatch(line -> line.negated() && line.mayMatchBelow(path))) {
                Optional.of(kept(inner, path)).filter(back -> !back.isEmpty())
                        .ifPresent(back -> kept.put(name, Item.Folder.of(back)));
            }
        }
        return kept;
    }
}
