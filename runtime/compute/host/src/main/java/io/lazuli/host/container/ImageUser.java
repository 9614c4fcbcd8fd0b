package io.lazuli.host.container;

import io.lazuli.host.StartFailure;
import io.lazuli.host.ids.IdSpace;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * As whom an image runs, in its own ids.
 *
 * @param groups the supplementary ones, with the primary one first
 */
record ImageUser(int uid, int gid, List<Integer> groups, String home) {

    /** Columns of passwd(5) and group(5). */
    private static final int NAME = 0;
    private static final int ID = 2;
    private static final int PRIMARY_GROUP = 3;
    private static final int MEMBERS = 3;
    private static final int HOME = 5;
    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,18}");

    /**
     * Follows Docker: a number needs no entry, and a given group replaces all groups of the user.
     *
     * @param wanted {@code USER} or {@code USER:GROUP}; empty for root
     */
    static ImageUser of(String wanted, String passwdFile, String groupFile) {
        String[] parts = wanted.split(":", 2);
        String name = parts[0].isEmpty() ? "0" : parts[0];
        Optional<String[]> entry = find(passwdFile, name);
        int uid = id(entry.map(found -> found[ID]).orElse(name), "user");
        String home = entry.filter(found -> found.length > HOME && !found[HOME].isEmpty()).map(found -> found[HOME]).orElse("/");
        if (parts.length > 1 && !parts[1].isEmpty()) {
            int gid = id(find(groupFile, parts[1]).map(found -> found[ID]).orElse(parts[1]), "group");
            return new ImageUser(uid, gid, List.of(gid), home);
        }
        int gid = id(entry.map(found -> found[PRIMARY_GROUP]).orElse("0"), "group");
        Stream<Integer> further = entries(groupFile)
                .filter(group -> entry.isPresent() && List.of(group[MEMBERS].split(",")).contains(entry.get()[NAME]))
                .map(group -> Long.parseLong(group[ID])).filter(id -> id < IdSpace.IMAGE_IDS).map(Long::intValue);
        return new ImageUser(uid, gid, Stream.concat(Stream.of(gid), further).distinct().toList(), home);
    }

    private static Optional<String[]> find(String file, String name) {
        int column = NUMBER.matcher(name).matches() ? ID : NAME;
        return entries(file).filter(entry -> entry[column].equals(name)).findFirst();
    }

    private static Stream<String[]> entries(String file) {
        return file.lines().map(String::strip).filter(line -> !line.startsWith("#")).map(line -> (line + ":").split(":", -1))
                .filter(entry -> entry.length > MEMBERS && NUMBER.matcher(entry[ID]).matches());
    }

    private static int id(String text, String kind) {
        if (text.equals("root")) {
            return 0;
        }
        if (!NUMBER.matcher(text).matches()) {
            throw new StartFailure(StartFailure.Kind.LASTING, "the image has no " + kind + " '" + ContainerShell.printable(text)
                    + "'; set 'user' to one that it has, or to a number");
        }
        if (Long.parseLong(text) >= IdSpace.IMAGE_IDS) {
            throw new StartFailure(StartFailure.Kind.LASTING,
                    "its " + kind + " has the id " + text + "; set 'user' to ids below " + IdSpace.IMAGE_IDS);
        }
        return Integer.parseInt(text);
    }
}
