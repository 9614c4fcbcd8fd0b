package io.lazuli.packing;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The items of a folder that go into its package, and what stays out. A folder that stays out is not read. */
final class Selection {

    static final String IGNORE_FILE = ".lazuliignore";

    private static final String ENV = ".env";
    /** Of the patterns of all files above an item. Each character is an object in the heap. */
    private static final int MAX_RULE_CHARS = 64 << 10;
    private static final int MAX_NAMED = 5;

    private final Tree tree = new Tree();
    private final Predicate<List<String>> entered;
    private final Predicate<String> tracked;
    private final List<String> leftOut = new ArrayList<>();
    private final IgnoreBudget budget = new IgnoreBudget(IGNORE_FILE);
    private int ignored;
    private boolean leftOutEnv;

    private Selection(Predicate<List<String>> entered, Predicate<String> tracked) {
        this.entered = entered;
        this.tracked = tracked;
    }

    /** @param entered whether the items of the folder with these names are wanted */
    static Selection of(Item.Folder top, Predicate<List<String>> entered) throws IOException, PackingException {
        return of(top, entered, any -> false);
    }

    /** @param tracked whether every clone has this path, so that it is kept although its name begins with {@code .env} */
    static Selection of(Item.Folder top, Predicate<List<String>> entered, Predicate<String> tracked)
            throws IOException, PackingException {
        Selection selection = new Selection(entered, tracked);
        selection.add(top, List.of(), List.of());
        return selection;
    }

    /** What macOS adds to folders and archives. */
    static boolean isOfFinder(String name) {
        return name.equals("__MACOSX") || name.equals(".DS_Store") || name.startsWith("._");
    }

    /** Whether a folder with these items has the keys and data of a cloud. */
    static boolean isDataOfCloud(Map<String, Item> items) {
        return items.containsKey("cloud.lock") && items.keySet().stream().anyMatch(name -> name.startsWith("node-"));
    }

    private void add(Item.Folder folder, List<String> above, List<IgnoreRule> inherited) throws IOException, PackingException {
        SortedMap<String, Item> items = folder.listing().list();
        if (isDataOfCloud(items)) {
            leftOut.add("the data of the cloud in " + FileNameDecoder.join(String.join("/", above), "").replaceFirst("^$", "./"));
            return;
        }
        List<IgnoreRule> rules = rules(items.get(IGNORE_FILE), above, inherited);
        for (Map.Entry<String, Item> entry : items.entrySet()) {
            List<String> names = new ArrayList<>(above);
            names.add(entry.getKey());
            budget.check();
            if (isKept(names, entry.getValue(), rules)) {
                tree.add(String.join("/", names), entry.getValue());
                if (entry.getValue() instanceof Item.Folder inner && entered.test(names)) {
                    add(inner, names, rules);
                }
            }
        }
    }

    private List<IgnoreRule> rules(Item ignoreFile, List<String> folder, List<IgnoreRule> inherited)
            throws IOException, PackingException {
        if (ignoreFile == null) {
            return inherited;
        }
        String path = FileNameDecoder.join(String.join("/", folder), IGNORE_FILE);
        if (!(ignoreFile instanceof Item.File file)) {
            throw new PackingException("'" + path + "' must be a file, not a link or a folder");
        }
        List<String> lines = Tree.text(path, file).lines().filter(line -> !line.startsWith("#")).toList();
        if (Stream.concat(inherited.stream().map(IgnoreRule::text), lines.stream()).mapToInt(String::length).sum()
                > MAX_RULE_CHARS) {
            throw PackingException.tooLarge("the patterns in '" + path + "' and above it have more than " + MAX_RULE_CHARS
                    + " characters");
        }
        return Stream.concat(inherited.stream(),
                lines.stream().flatMap(line -> IgnoreRule.parse(line, folder.size(), budget.steps()).stream())).toList();
    }

    private boolean isKept(List<String> names, Item item, List<IgnoreRule> rules) {
        String name = names.getLast();
        if (isOfFinder(name) || name.equals(IGNORE_FILE)) {
            return false;
        }
        Optional<IgnoreRule> deciding =
                rules.reversed().stream().filter(rule -> rule.matches(names, item instanceof Item.Folder)).findFirst();
        if (deciding.isPresent() && !deciding.get().negated()) {
            ignored++;
            return false;
        }
        // A pattern such as !* must not bring secrets back.
        boolean env = name.startsWith(ENV) && deciding.filter(rule -> rule.text().contains(ENV)).isEmpty()
                && !tracked.test(String.join("/", names));
        if (env || name.equals(".git") || item instanceof Item.Special) {
            leftOut.add(String.join("/", names));
            leftOutEnv |= env && item instanceof Item.File && !names.contains(NodeProject.MODULES);
            return false;
        }
        return true;
    }

    Tree tree() {
        return tree;
    }

    boolean leftOutEnv() {
        return leftOutEnv;
    }

    /** A sentence, if anything stays out. */
    Optional<String> note() {
        List<String> parts = new ArrayList<>(leftOut.stream()
                .sorted(Comparator.comparingInt(path -> Tree.names(path).size())).limit(MAX_NAMED).toList());
        if (leftOut.size() > MAX_NAMED) {
            parts.add((leftOut.size() - MAX_NAMED) + " more like these");
        }
        if (ignored > 0) {
            parts.add(ignored + (ignored == 1 ? " path" : " paths") + " that " + IGNORE_FILE + " names");
        }
        return parts.isEmpty() ? Optional.empty() : Optional.of("Left out: " + String.join(", ", parts) + ".");
    }
}
