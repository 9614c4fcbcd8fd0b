package io.lazuli.node;

import io.lazuli.node.RoleKeysAdapter.Source;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A line of the golden files in {@code role-keys}, whose {@code README.md} has the syntax.
 *
 * @param role the name of a sample role, or of the one that the line defines
 * @param beside further keys of that role
 * @param top further text at the top of {@code service.conf}
 * @param byHand keys that are set by hand already, as {@code KEY=VALUE} with semicolons between
 * @param subject the key and its values; for a sample role, its keys
 */
record RoleKeyCase(String verb, String role, String beside, String top, String byHand, String subject) {

    static final String ROLE_NAME = "app";

    private static final Pattern LINE = Pattern.compile("(\\w+) ([\\w-]+)(?: \\+ (.*?))?(?: \\^ (.*?))?(?: ~ (.*?))? :: ?(.*)");
    private static final Pattern REPEATED = Pattern.compile("<<(\\d+)\\*(.*?)>>");
    private static final String IMAGE = "{ digest = \"sha256:" + "1".repeat(64) + "\", manifests { amd64 = \"sha256:"
            + "2".repeat(64) + "\" }, ";
    private static final Map<String, String> LOCKED = Map.of(
            "nginx", IMAGE + "volumes = [], ports = [80] }",
            "postgres", IMAGE + "volumes = [\"/var/lib/data\"], ports = [] }",
            "built in java", IMAGE + "volumes = [], ports = [] }");

    static RoleKeyCase parse(String line) {
        Matcher parts = LINE.matcher(line);
        if (!parts.matches()) {
            throw new IllegalArgumentException("this is no case: " + line);
        }
        List<String> texts = IntStream.rangeClosed(1, 6).mapToObj(i -> parts.group(i) == null ? "" : parts.group(i)).toList();
        return new RoleKeyCase(texts.get(0), texts.get(1), texts.get(2), texts.get(3), texts.get(4), texts.get(5));
    }

    /** A key at the top begins with {@code ^}. */
    String key() {
        return subject.split(" = ", 2)[0];
    }

    List<String> values() {
        return List.of(subject.split(" = ", 2)[1].split(" \\| "));
    }

    RoleKeyCase on(String otherRole) {
        return new RoleKeyCase(verb, otherRole, beside, top, byHand, subject);
    }

    /** The package of this sample role alone. */
    Source sample() {
        return source(this, "", "");
    }

    /** @param assignment {@code KEY = VALUE}, or empty for the package without the key */
    Source source(RoleKeyCase sample, String assignment) {
        return assignment.startsWith("^") ? source(sample, beside, top + "\n" + assignment.substring(1))
                : source(sample, beside + "\n" + assignment, top);
    }

    /** For a sample role, {@code beside} names the package's own code. */
    private static Source source(RoleKeyCase sample, String keys, String top) {
        String role = sample.subject().isEmpty() ? "" : "roles." + ROLE_NAME + " { " + sample.subject() + "\n" + keys + "\n}\n";
        String text = expanded(role + sample.top() + "\n" + top + "\n");
        String lock = LOCKED.keySet().stream().sorted().filter(name -> text.contains("image = " + name))
                .map(name -> "image-lock.\"" + name + "\" " + LOCKED.get(name) + "\n").collect(Collectors.joining());
        return new Source(text + lock, sample.beside());
    }

    /** The keys that are set by hand, by their stored names: those of the case, and these. */
    Map<String, String> keys(String... assignments) {
        Map<String, String> keys = new HashMap<>();
        Stream.concat(Stream.of(byHand.split("; ")), Stream.of(assignments)).filter(text -> !text.isEmpty())
                .map(text -> text.split("=", 2)).forEach(parts -> keys.put(storedName(parts[0]), typed(parts[1])));
        return keys;
    }

    private static String storedName(String key) {
        String name = key.replace("^", "");
        return (key.startsWith("^") ? "*" : ROLE_NAME) + (name.startsWith("@") ? "." + name.substring(1) : ".keys." + name);
    }

    /** A value as it arrives from a command line, which has taken its quotes away. */
    static String typed(String value) {
        return expanded(value).replaceFirst("^\"([^\"]*)\"$", "$1");
    }

    private static String expanded(String text) {
        return REPEATED.matcher(text).replaceAll(found -> Matcher.quoteReplacement(
                IntStream.rangeClosed(1, Integer.parseInt(found.group(1)))
                        .mapToObj(i -> found.group(2).replace("#", Integer.toString(i))).collect(Collectors.joining())));
    }
}
