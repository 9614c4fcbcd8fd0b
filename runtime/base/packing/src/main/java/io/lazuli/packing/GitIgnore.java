package io.lazuli.packing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Shows a folder without what Git ignores. It matches the patterns itself, so it works without git and in archives. */
final class GitIgnore {

    private static final String FILE = ".gitignore";
    /** Only a pattern that ignores everything matches this name. */
    private static final String ANY_NAME = "\0";
    /** Marks a virtual environment of Python, which works only where it was made. Newer ones ignore themselves. */
    private static final String VIRTUAL_ENVIRONMENT = "pyvenv.cfg";
    private static final int MAX_NAMED = 5;
    /** Of the patterns of all files above an item. Each character is an object in the heap. */
    private static final int MAX_RULE_CHARS = 300_000;
    private static final Repository NO_REPOSITORY = new Repository(Collections.emptyNavigableMap(), false);

    private final Optional<Path> disk;
    private final Map<String, String> environment;
    private final NavigableSet<String> wanted;
    private final IgnoreBudget budget = new IgnoreBudget(FILE);
    private final Set<String> leftOut = new TreeSet<>();
    private final Set<String> warnings = new TreeSet<>();
    private final Set<String> trackedFiles = new TreeSet<>();

    /** @param tracked as {@link GitCheckout#tracked} */
    private record Repository(NavigableMap<String, Boolean> tracked, boolean ignoresCase) {

        String folded(String text) {
            return ignoresCase ? text.toLowerCase(Locale.ROOT) : text;
        }
    }

    /**
     * A path as its repository sees it.
     *
     * @param ignored whether a pattern names it or a folder above it
     */
    private record Position(Repository repository, List<String> names, List<IgnoreRule> rules, boolean ignored) {

        static Position topOf(Repository repository) {
            return new Position(repository, List.of(), List.of(), false);
        }

        Position with(Item patterns, IgnoreBudget budget) throws IOException, PackingException {
            if (!(patterns instanceof Item.File file)) {
                return this;
            }
            List<String> lines = repository.folded(Tree.text(FILE, file)).lines()
                    .filter(line -> !line.isEmpty() && !line.startsWith("#")).toList();
            if (Stream.concat(rules.stream().map(IgnoreRule::text), lines.stream()).mapToInt(line -> line.length() + 1).sum()
                    > MAX_RULE_CHARS) {
                throw PackingException.tooLarge("the patterns of Git in '" + String.join("/", names) + "/' and above it have more"
                        + " than " + MAX_RULE_CHARS + " characters");
            }
            Stream<IgnoreRule> own =
                    lines.stream().flatMap(line -> IgnoreRule.parse(line, names.size(), budget.steps()).stream());
            return new Position(repository, names, Stream.concat(rules.stream(), own).toList(), ignored);
        }

        Position with(Path patterns, IgnoreBudget budget) throws IOException, PackingException {
            return Files.isReadable(patterns) ? with(DiskFolder.itemAt(patterns), budget) : this;
        }

        Position child(String name, boolean folder) {
            List<String> path = Stream.concat(names.stream(), Stream.of(name)).toList();
            List<String> folded = path.stream().map(repository::folded).toList();
            return new Position(repository, path, rules, ignored || rules.reversed().stream()
                    .filter(rule -> rule.matches(folded, folder)).limit(1).anyMatch(rule -> !rule.negated()));
        }

        boolean ignoresAll(Map<String, Item> items) {
            return child(ANY_NAME, false).ignored() && items.entrySet().stream()
                    .allMatch(item -> child(item.getKey(), item.getValue() instanceof Item.Folder).ignored());
        }

        boolean isTracked() {
            return hasAtOrBelow(repository.tracked().navigableKeySet(), String.join("/", names));
        }

        boolean isSubmodule() {
            return repository.tracked().getOrDefault(String.join("/", names), false);
        }
    }

    /**
     * @param disk the real path of the folder; empty for an archive
     * @param wanted paths that stay although Git ignores them
     */
    GitIgnore(Optional<Path> disk, Map<String, String> environment, Collection<String> wanted) {
        this.disk = disk;
        this.environment = environment;
        this.wanted = new TreeSet<>(wanted);
    }

    Item.Folder filter(Item.Folder top) throws IOException, PackingException {
        return filter(top, "", start("", top.listing().list()));
    }

    private Position start(String path, Map<String, Item> items) throws IOException, PackingException {
        GitCheckout git = disk.flatMap(top -> GitCheckout.around(top.resolve(GitCheckout.pathOf(path)), environment))
                .orElse(null);
        if (git == null) {
            return Position.topOf(NO_REPOSITORY);
        }
        Optional<NavigableMap<String, Boolean>> tracked = git.tracked();
        if (tracked.isEmpty()) {
            warnings.add("git is missing or cannot read " + git.top() + ", so its patterns leave out tracked files too.");
        }
        Position position = Position.topOf(new Repository(tracked.orElseGet(TreeMap::new), git.ignoresCase()));
        for (Path file : git.excludeFiles()) {
            position = position.with(file, budget);
        }
        for (Path above = git.top(); !above.equals(git.folder()); ) {
            Path name = git.folder().getName(above.getNameCount());
            position = position.with(above.resolve(FILE), budget).child(FileNameDecoder.of(name), true);
            above = above.resolve(name);
        }
        // A folder that a repository ignores as a whole is no part of it.
        return position.repository().tracked().isEmpty() && !git.top().equals(git.folder()) && position.ignoresAll(items)
                ? Position.topOf(NO_REPOSITORY) : position;
    }

    private Item.Folder filter(Item.Folder folder, String path, Position position) {
        return new Item.Folder(() -> {
            try {
                SortedMap<String, Item> items = folder.listing().list();
                return Selection.isDataOfCloud(items) ? items : kept(items, path, position);
            } catch (PackingException e) {
                throw new IOException(e.getMessage(), e);
            }
        });
    }

    private SortedMap<String, Item> kept(SortedMap<String, Item> items, String path, Position outer)
            throws IOException, PackingException {
        if (items.isEmpty() && outer.isSubmodule()) {
            warnings.add("The submodule " + path + " is empty; 'git submodule update --init --recursive' fetches it.");
        }
        if (!path.isEmpty() && items.containsKey(VIRTUAL_ENVIRONMENT)) {
            warnings.add("The virtual environment " + path + " is not sent.");
            return new TreeMap<>();
        }
        Position here = positionIn(items, path, outer).with(items.get(FILE), budget);
        SortedMap<String, Item> kept = new TreeMap<>();
        for (Map.Entry<String, Item> entry : items.entrySet()) {
            budget.check();
            String name = entry.getKey();
            Item item = entry.getValue();
            String inner = FileNameDecoder.join(path, name);
            Position child = here.child(name, item instanceof Item.Folder);
            if (!(item instanceof Item.Folder) && child.isTracked()) {
                trackedFiles.add(inner);
            }
            if (name.equals(Selection.IGNORE_FILE) || (child.ignored() && wanted.contains(inner))) {
                kept.put(name, item);
            } else if (child.ignored() && !child.isTracked() && !hasAtOrBelow(wanted, inner)) {
                leftOut.add(inner);
            } else if (!name.equals(GitCheckout.DIRECTORY)) {
                kept.put(name, item instanceof Item.Folder below ? filter(below, inner, child) : item);
            }
        }
        return kept;
    }

    /** The patterns of an outer repository do not reach into an inner one. */
    private Position positionIn(Map<String, Item> items, String path, Position outer) throws IOException, PackingException {
        return !path.isEmpty() && items.containsKey(GitCheckout.DIRECTORY) && (outer.isSubmodule() || !outer.ignored())
                ? start(path, items) : outer;
    }

    private static boolean hasAtOrBelow(NavigableSet<String> paths, String path) {
        return paths.contains(path) || Objects.toString(paths.ceiling(path + "/"), "").startsWith(path + "/");
    }

    /** For a file or link in a folder that has been listed. */
    boolean tracks(String path) {
        return trackedFiles.contains(path);
    }

    /** Sentences about the folders that have been listed. */
    List<String> notes() {
        List<String> notes = new ArrayList<>(warnings);
        if (!leftOut.isEmpty()) {
            notes.add("Not sent, because Git ignores it: " + leftOut.stream()
                    .sorted(Comparator.comparingInt(path -> Tree.names(path).size())).limit(MAX_NAMED)
                    .collect(Collectors.joining(", "))
                    + (leftOut.size() > MAX_NAMED ? " and " + (leftOut.size() - MAX_NAMED) + " more." : "."));
        }
        return notes;
    }
}
