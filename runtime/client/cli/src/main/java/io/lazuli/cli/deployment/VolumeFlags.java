package io.lazuli.cli.deployment;

import io.lazuli.api.Name;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.packing.image.ImageLock;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Turns the values of {@code --volume} and {@code --no-volume} into keys. The cloud checks paths and sizes. Pure. */
final class VolumeFlags {

    private static final String FORM = "write --volume [ROLE.]NAME[=PATH][,size=SIZE][,shared][,ro] or --volume PATH";
    private static final Pattern NAMED = Pattern.compile("((?<role>" + Name.ROLE.pattern() + ")\\.)?(?<name>"
            + Name.ROLE.pattern() + ")([=:](?<path>.*))?", Pattern.DOTALL);
    /** A comma between digits belongs to a size. */
    private static final Pattern SEPARATOR = Pattern.compile("(?<!\\d),|,(?!\\d)");
    private static final Pattern OPTION = Pattern.compile("\\s*(size|path)\\s*=(.*)", Pattern.DOTALL);
    private static final Pattern SWITCH =
            Pattern.compile("\\s*(shared|ro|read-only)\\s*(?:=\\s*(on|off|true|false)\\s*)?");
    private static final Pattern LIKE_A_SIZE = Pattern.compile("(?i)[0-9][0-9.,]* ?[kmgt]i?b?");
    private static final int MAX_NAME_CHARS = 63;

    private VolumeFlags() {}

    /**
     * Each result is {@code role.key=value}.
     *
     * @param home of the user, which a shell puts in the place of a tilde
     */
    static List<String> keys(List<String> added, List<String> removed, String home) {
        Map<String, String> keys = new TreeMap<>();
        added.forEach(text -> add(keys, text, home));
        for (String text : removed) {
            Matcher named = NAMED.matcher(text);
            put(keys, named.matches() ? entry(named) : entryOfPath(text), "off");
        }
        return keys.entrySet().stream().map(key -> key.getKey() + "=" + key.getValue()).toList();
    }

    private static void add(Map<String, String> keys, String text, String home) {
        String[] parts = SEPARATOR.split(text, -1);
        Matcher named = NAMED.matcher(parts[0].strip());
        String entry = named.matches() ? entry(named) : entryOfPath(parts[0]);
        String path = named.matches() ? named.group("path") : parts[0];
        put(keys, entry, "on");
        if (path != null) {
            checkPath(path, home);
            put(keys, entry + ".path", path);
        }
        for (String part : List.of(parts).subList(1, parts.length)) {
            Matcher option = OPTION.matcher(part);
            Matcher flag = SWITCH.matcher(part.toLowerCase(Locale.ROOT));
            if (flag.matches()) {
                put(keys, entry + (flag.group(1).equals("shared") ? ".shared" : ".read-only"),
                        Objects.requireNonNullElse(flag.group(2), "on"));
                continue;
            }
            if (!option.matches()) {
                throw new CliException("'" + part + "' is no option of a volume; " + FORM + ", once for each volume");
            }
            put(keys, entry + "." + option.group(1), option.group(2));
        }
    }

    private static void checkPath(String path, String home) {
        if (LIKE_A_SIZE.matcher(path).matches()) {
            throw new CliException("'" + path + "' would be the volume's path; for its size write --volume NAME,size=" + path);
        }
        if (path.equals("off")) {
            throw new CliException("'off' would be the volume's path; --no-volume NAME takes a volume away");
        }
        if (path.contains(":") || path.contains("=")) {
            throw new CliException("'" + path + "' is not one path; " + FORM);
        }
        if (!home.isEmpty() && path.startsWith(home + "/")) {
            throw new CliException(path + " lies in your own home, but a volume needs the path that the program sees. Write it "
                    + "relative to the package, or in quotes as '~" + path.substring(home.length()) + "' for the program's home; "
                    + "--volume NAME,path=" + path + " takes it as it is");
        }
    }

    private static String entry(Matcher named) {
        return Objects.requireNonNullElse(named.group("role"), Overrides.ALL_ROLES) + ".volumes." + named.group("name");
    }

    /** The name has all parts of the path, so that {@code a/data} and {@code b/data} are two volumes. */
    private static String entryOfPath(String path) {
        String words = wordsOf(path);
        if (path.matches("[./]+")) {
            throw new CliException("'" + path + "' cannot be a volume; name a directory within the package, such as data");
        }
        if (words.isEmpty() || words.length() > MAX_NAME_CHARS || path.contains("=")) {
            throw new CliException("'" + path + "' gives no name for a volume; write --volume NAME=PATH with a NAME of 1 to "
                    + MAX_NAME_CHARS + " characters: a-z, 0-9 and inner hyphens");
        }
        return Overrides.ALL_ROLES + ".volumes." + words;
    }

    private static String wordsOf(String path) {
        return path.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-").replaceAll("^-|-$", "");
    }

    /** Lets {@code --no-volume PATH} find the volume of an image's {@code VOLUME}, whose name may end with a checksum. */
    static String forImageVolume(String key, String path) {
        String block = Overrides.ALL_ROLES + ".volumes.";
        return key.equals(block + wordsOf(path) + "=off") ? block + ImageLock.volumeName(path) + "=off" : key;
    }

    private static void put(Map<String, String> keys, String key, String value) {
        String other = keys.put(key, value);
        if (other != null && !other.equals(value)) {
            throw new CliException(key.substring(key.indexOf('.') + 1) + " cannot be both '" + other + "' and '" + value
                    + "'; give each volume once, with a name of its own");
        }
    }
}
