package io.lazuli.packing;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A line of a {@code .lazuliignore}, with the meaning that gitignore(5) gives it. Pure. It is no regular expression, because a
 * node matches the lines of strangers: the time is at most the product of the lengths.
 *
 * @param depth of the folder that has the file; 0 for the top
 * @param segments a test of each name in a path
 * @param steps counts the comparisons of all matches
 */
public record IgnoreRule(String text, int depth, boolean negated, boolean onlyFolders, List<Optional<Predicate<String>>> segments,
        LongAdder steps) {

    private static final Pattern NAMED_CLASS = Pattern.compile("\\[:([a-z]+):]");
    private static final List<String> CLASSES = List.of(
            "Alnum", "Alpha", "Blank", "Cntrl", "Digit", "Graph", "Lower", "Print", "Punct", "Space", "Upper", "XDigit");

    /** Empty for a comment or a blank line. */
    public static Optional<IgnoreRule> parse(String line, int depth, LongAdder steps) {
        String text = withoutTrailingSpaces(line);
        boolean negated = text.startsWith("!");
        boolean onlyFolders = text.endsWith("/");
        String pattern = text.substring(negated ? 1 : 0, text.length() - (onlyFolders ? 1 : 0));
        if (pattern.isEmpty() || text.startsWith("#")) {
            return Optional.empty();
        }
        List<String> names = new ArrayList<>(List.of(
                (pattern.contains("/") ? pattern.replaceFirst("^/", "") : "**/" + pattern).split("/", -1)));
        if (isAnyDepth(names.getLast())) {
            names.add("*");
        }
        return Optional.of(new IgnoreRule(text, depth, negated, onlyFolders,
                names.stream().map(name -> isAnyDepth(name) ? Optional.<Predicate<String>>empty() : glob(name, steps)).toList(),
                steps));
    }

    /** @param path the names from the top of the package */
    public boolean matches(List<String> path, boolean folder) {
        steps.increment();
        // Most paths fail at their last name.
        return (folder || !onlyFolders) && segments.getLast().orElseThrow().test(path.getLast())
                && matches(segments, path.subList(depth, path.size()), steps);
    }

    /** An empty part of the pattern is a star. Only the last star has to try again after a mismatch. */
    private static <T> boolean matches(List<Optional<Predicate<T>>> pattern, List<T> text, LongAdder steps) {
        steps.add(pattern.size() + text.size());
        int at = 0;
        int star = -1;
        int afterStar = 0;
        for (int next = 0; next < text.size(); ) {
            if (at < pattern.size() && pattern.get(at).isEmpty()) {
                star = at++;
                afterStar = next;
            } else if (at < pattern.size() && pattern.get(at).get().test(text.get(next))) {
                at++;
                next++;
            } else if (star >= 0) {
                steps.add(at - star);
                at = star + 1;
                next = ++afterStar;
            } else {
                return false;
            }
        }
        while (at < pattern.size() && pattern.get(at).isEmpty()) {
            at++;
        }
        return at == pattern.size();
    }

    private static boolean isAnyDepth(String name) {
        return name.matches("\\*{2,}");
    }

    private static String withoutTrailingSpaces(String line) {
        int end = 0;
        for (int i = 0; i < line.length(); i++) {
            if (line.charAt(i) != ' ') {
                i += line.charAt(i) == '\\' ? 1 : 0;
                end = Math.min(i + 1, line.length());
            }
        }
        return line.substring(0, end);
    }

    private static Optional<Predicate<String>> glob(String name, LongAdder steps) {
        if (name.chars().noneMatch(c -> "*?[\\".indexOf(c) >= 0)) {
            return Optional.of(name::equals);
        }
        Deque<Integer> rest = new ArrayDeque<>(codePoints(name));
        List<Optional<Predicate<Integer>>> parts = new ArrayList<>();
        while (!rest.isEmpty()) {
            Integer first = rest.removeFirst();
            parts.add(switch (first.intValue()) {
                case '*' -> Optional.empty();
                case '?' -> Optional.of(any -> true);
                case '[' -> Optional.of(bracket(rest, steps));
                case '\\' -> Optional.of(Predicate.isEqual(rest.pollFirst()));
                default -> Optional.of(first::equals);
            });
        }
        return Optional.of(text -> matches(parts, codePoints(text), steps));
    }

    /** Takes what follows an opening bracket. One that is not closed matches nothing. */
    private static Predicate<Integer> bracket(Deque<Integer> rest, LongAdder steps) {
        boolean inverse = take(rest, '!') || take(rest, '^');
        List<IntPredicate> members = new ArrayList<>();
        while (!rest.isEmpty()) {
            if (!members.isEmpty() && take(rest, ']')) {
                return c -> {
                    steps.add(members.size());
                    return members.stream().anyMatch(member -> member.test(c)) != inverse;
                };
            }
            members.add(member(rest));
        }
        return any -> false;
    }

    private static IntPredicate member(Deque<Integer> rest) {
        String ahead = rest.stream().limit("[:xdigit:]".length()).map(Character::toString).collect(Collectors.joining());
        Matcher named = NAMED_CLASS.matcher(ahead);
        if (named.lookingAt()) {
            named.group().chars().forEach(each -> rest.removeFirst());
            Predicate<String> test = CLASSES.stream().filter(named.group(1)::equalsIgnoreCase).findFirst()
                    .map(name -> Pattern.compile("\\p{" + name + "}").asMatchPredicate()).orElse(any -> false);
            return c -> test.test(Character.toString(c));
        }
        int low = literal(rest);
        boolean range = rest.size() > 1 && rest.stream().skip(1).findFirst().orElseThrow() != ']' && take(rest, '-');
        int high = range ? literal(rest) : low;
        return c -> c == low || (c > low && c <= high);
    }

    private static int literal(Deque<Integer> rest) {
        int first = rest.removeFirst();
        return first == '\\' && !rest.isEmpty() ? rest.removeFirst() : first;
    }

    private static boolean take(Deque<Integer> rest, char wanted) {
        return !rest.isEmpty() && rest.getFirst() == wanted && rest.removeFirst() == wanted;
    }

    private static List<Integer> codePoints(String text) {
        List<Integer> all = new ArrayList<>(text.length());
        for (int i = 0; i < text.length(); i += Character.charCount(all.getLast())) {
            all.add(text.codePointAt(i));
        }
        return all;
    }
}
