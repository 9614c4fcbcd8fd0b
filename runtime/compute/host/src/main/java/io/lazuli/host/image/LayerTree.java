package io.lazuli.host.image;

import io.lazuli.host.image.LayerEntry.Attributes;
import io.lazuli.host.image.LayerEntry.Kind;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Turns the entries of a layer into those of an overlay's lower directory. It resolves names as if the layer were the root, so
 * each name that it gives is relative, and leads only through directories that it has given before. It touches no file.
 */
final class LayerTree {

    private static final String WHITEOUT = ".wh.";
    private static final String OPAQUE = ".wh..wh..opq";
    /** These three are the limits of Linux. */
    private static final int MAX_NAME_BYTES = 255;
    private static final int MAX_PATH_BYTES = 4_094;
    private static final int MAX_LINKS = 40;
    /** It is enough for about 400,000 files. */
    private static final long MAX_HEAP_BYTES = 48 << 20;
    private static final int ENTRY_HEAP_BYTES = 88;
    private static final int DIRECTORY_HEAP_BYTES = 280;

    interface Sink {
        void accept(LayerEntry entry) throws IOException;
    }

    private sealed interface Node {}

    private enum Leaf implements Node { FILE, SKIPPED, WHITEOUT }

    private record Link(String target) implements Node {}

    private static final class Directory implements Node {

        /** Empty for the root; else it ends with a slash. */
        final String path;
        final Map<String, Node> children = new HashMap<>();
        Attributes attributes = Attributes.IMPLICIT;
        boolean opaque;

        Directory(String path) {
            this.path = path;
        }
    }

    /** @param name empty for the directory itself */
    private record Location(Directory parent, String name) {

        String path() {
            return parent.path + name;
        }

        /** Null if there is none. */
        Node node() {
            return name.isEmpty() ? parent : parent.children.get(name);
        }
    }

    private final Sink sink;
    private final Directory root = new Directory("");
    private long heapBytes;

    LayerTree(Sink sink) {
        this.sink = sink;
    }

    void add(LayerEntry entry) throws IOException {
        Location location = locate(entry.name());
        charge(ENTRY_HEAP_BYTES + location.name().length() + entry.target().length());
        if (location.name().equals(OPAQUE)) {
            location.parent().opaque = true;
        } else if (location.name().startsWith(WHITEOUT)) {
            hideLower(new Location(location.parent(), location.name().substring(WHITEOUT.length())));
        } else {
            switch (entry.kind()) {
                case DIRECTORY -> directoryAt(location).attributes = entry.attributes();
                case FILE, PIPE -> put(location, Leaf.FILE, entry, "");
                case SYMBOLIC_LINK -> put(location, new Link(checked(entry.target())), entry, entry.target());
                case HARD_LINK -> link(location, entry);
                case DEVICE, WHITEOUT, OPAQUE_DIRECTORY -> skip(location);
            }
        }
    }

    /**
     * Gives the whiteouts, and each directory once more, now that nothing changes its time.
     *
     * @return whether the layer hides all below it, which an overlay cannot express
     */
    boolean finish() throws IOException {
        List<Directory> directories = new ArrayList<>(List.of(root));
        for (int i = 0; i < directories.size(); i++) {
            Directory directory = directories.get(i);
            for (Map.Entry<String, Node> child : directory.children.entrySet()) {
                if (child.getValue() instanceof Directory below) {
                    directories.add(below);
                } else if (child.getValue() == Leaf.WHITEOUT && !directory.opaque) {
                    sink.accept(new LayerEntry(directory.path + child.getKey(), Kind.WHITEOUT, "", 0, Attributes.IMPLICIT));
                }
            }
        }
        for (Directory directory : directories.subList(1, directories.size())) {
            Kind kind = directory.opaque ? Kind.OPAQUE_DIRECTORY : Kind.DIRECTORY;
            sink.accept(new LayerEntry(directory.path, kind, "", 0, directory.attributes));
        }
        return root.opaque;
    }

    /** A whiteout never hides what its own layer has. */
    private void hideLower(Location location) throws IOException {
        if (List.of("", ".", "..").contains(location.name())) {
            throw new IOException("a whiteout in " + LayerEntry.shown("/" + location.parent().path) + " names no file");
        }
        if (location.node() instanceof Directory directory) {
            directory.opaque = true;
        } else if (location.node() == null || location.node() == Leaf.SKIPPED) {
            location.parent().children.put(location.name(), Leaf.WHITEOUT);
        }
    }

    private void link(Location location, LayerEntry entry) throws IOException {
        Location target = locate(entry.target());
        if (target.node() == Leaf.SKIPPED) {
            skip(location);
        } else if (target.node() != Leaf.FILE && !(target.node() instanceof Link)) {
            throw new IOException("the hard link " + LayerEntry.shown(entry.name()) + " leads to no file of its layer");
        } else if (!target.equals(location)) {
            put(location, target.node(), entry, target.path());
        }
    }

    private static void skip(Location location) {
        location.parent().children.putIfAbsent(location.name(), Leaf.SKIPPED);
    }

    private void put(Location location, Node node, LayerEntry entry, String target) throws IOException {
        if (location.node() instanceof Directory) {
            throw new IOException(LayerEntry.shown(entry.name()) + " is both a directory and a file");
        }
        location.parent().children.put(location.name(), node);
        sink.accept(new LayerEntry(location.path(), entry.kind(), target, entry.kind() == Kind.FILE ? entry.sizeBytes() : 0,
                entry.attributes()));
    }

    private Directory directoryAt(Location location) throws IOException {
        if (location.node() instanceof Directory known) {
            return known;
        }
        Directory made = new Directory(location.path() + "/");
        charge(DIRECTORY_HEAP_BYTES + made.path.length() + location.name().length());
        made.opaque = location.parent().children.put(location.name(), made) != null;
        sink.accept(new LayerEntry(made.path, Kind.DIRECTORY, "", 0, Attributes.IMPLICIT));
        return made;
    }

    /** Follows links but for the last name, and makes the directories on the way. */
    private Location locate(String path) throws IOException {
        Deque<String> names = new ArrayDeque<>(namesOf(checked(path)));
        List<Directory> parents = new ArrayList<>(List.of(root));
        int links = 0;
        while (!names.isEmpty()) {
            Location next = new Location(parents.getLast(), names.pop());
            if (next.name().length() > MAX_NAME_BYTES + WHITEOUT.length() || links > MAX_LINKS
                    || next.parent().path.length() + next.name().length() > MAX_PATH_BYTES) {
                throw new IOException(LayerEntry.shown(path) + " is too long, or leads through too many links");
            } else if (next.name().equals("..")) {
                parents.subList(Math.max(1, parents.size() - 1), parents.size()).clear();
            } else if (names.isEmpty()) {
                return next;
            } else if (next.node() instanceof Link(String target)) {
                links++;
                namesOf(target).reversed().forEach(names::push);
                parents.subList(target.startsWith("/") ? 1 : parents.size(), parents.size()).clear();
            } else {
                parents.add(directoryAt(next));
            }
        }
        return new Location(parents.getLast(), "");
    }

    private static List<String> namesOf(String path) {
        return Stream.of(path.split("/")).filter(name -> !name.isEmpty() && !name.equals(".")).toList();
    }

    private static String checked(String path) throws IOException {
        if (path.length() > MAX_PATH_BYTES || path.chars().anyMatch(c -> c == 0 || c > 0xff)) {
            throw new IOException(LayerEntry.shown(path) + " is too long, or no valid path");
        }
        return path;
    }

    private void charge(long bytes) throws IOException {
        heapBytes += bytes;
        if (heapBytes > MAX_HEAP_BYTES) {
            throw new IOException("it has too many files; spread them over several layers");
        }
    }
}
