package io.lazuli.systemtest.sync;

import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * What a folder or a container holds.
 *
 * @param files the hash of each path
 */
record Tree(SortedMap<String, String> files, SortedSet<String> folders) {

    /** The paths in which the trees differ. Those of folders end with a slash. */
    SortedSet<String> differences(Tree other) {
        SortedSet<String> paths = new TreeSet<>();
        Stream.concat(files.keySet().stream(), other.files.keySet().stream())
                .filter(path -> !files.getOrDefault(path, "").equals(other.files.get(path))).forEach(paths::add);
        Stream.concat(folders.stream(), other.folders.stream())
                .filter(path -> folders.contains(path) != other.folders.contains(path)).forEach(path -> paths.add(path + "/"));
        return paths;
    }
}
