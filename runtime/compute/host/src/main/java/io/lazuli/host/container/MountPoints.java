package io.lazuli.host.container;

import static io.lazuli.host.container.ContainerShell.quote;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Makes the mount points that lie in other mounts of a container. runc cannot write in a read-only one, and would give the
 * directories on the way to root. For one thread; blocks.
 */
final class MountPoints {

    /** What a mount is, as far as the mounts within it are concerned. */
    enum Kind {
        /** A folder of the package, which all runs share. */
        FOLDER,
        /** Programs may be changing it, so no link in it is followed. */
        VOLUME,
        TMPFS,
        /** It is writable until its mount points are made. */
        READ_ONLY_TMPFS
    }

    private final ContainerShell shell;
    private final Map<String, String> binds;
    /** By their sources in the stage. */
    private final Map<String, Kind> kinds = new TreeMap<>();

    /** @param binds the sources by their paths inside; its owner goes on adding to it */
    MountPoints(ContainerShell shell, Map<String, String> binds) {
        this.shell = shell;
        this.binds = binds;
    }

    void note(String source, Kind kind) {
        kinds.put(source, kind);
    }

    /** The path of the nearest mount around this one. */
    Optional<String> around(String path) {
        return binds.keySet().stream().filter(outer -> path.startsWith(outer + "/")).max(Comparator.comparing(String::length));
    }

    /** To be called once, after the last mount. */
    void make() throws IOException {
        for (Map.Entry<String, Kind> outer : kinds.entrySet()) {
            String source = outer.getKey();
            Map<String, String> inner = new TreeMap<>();
            binds.forEach((path, own) -> around(path).filter(found -> binds.get(found).equals(source))
                    .ifPresent(found -> inner.put(path.substring(found.length()), own)));
            switch (outer.getValue()) {
                case FOLDER -> addToFolder(source, inner);
                case VOLUME, TMPFS -> makeParents(source, inner);
                case READ_ONLY_TMPFS -> {
                    makePoints(source, inner);
                    shell.run("a tmpfs cannot be made read-only", "mount -n -o remount,bind,ro " + source);
                }
            }
        }
    }

    /** An overlay shows the points that the folder lacks, so the package's tree stays as it is. */
    private void addToFolder(String folder, Map<String, String> inner) throws IOException {
        ImageRoot files = new ImageRoot(shell, folder);
        Map<String, String> missing = new TreeMap<>();
        for (Map.Entry<String, String> mount : inner.entrySet()) {
            if (!files.exists(mount.getKey())) {
                missing.put(files.resolve(mount.getKey()), mount.getValue());
            }
        }
        if (!missing.isEmpty()) {
            String points = folder + ".points";
            makePoints(points, missing);
            shell.run("a mounted folder cannot get its mount points",
                    "mount -n -t overlay -o ro,userxattr,lowerdir=" + points + ":" + folder + " overlay " + folder);
        }
    }

    /** No program has seen the directory yet. */
    private void makePoints(String directory, Map<String, String> inner) throws IOException {
        for (Map.Entry<String, String> mount : inner.entrySet()) {
            String point = directory + mount.getKey();
            shell.run("a mount point cannot be made", "mkdir -p " + quote(point.substring(0, point.lastIndexOf('/'))),
                    "if [ -d " + mount.getValue() + " ]; then mkdir -p " + quote(point) + "; else true >" + quote(point)
                            + "; fi");
        }
    }

    /**
     * A new directory gets the owner and the mode of the one above. The shell enters each and checks where it is before it
     * changes anything. It leaves a path with a link to runc, which resolves that inside the container.
     */
    private void makeParents(String directory, Map<String, String> inner) throws IOException {
        for (String path : inner.keySet()) {
            List<String> names = List.of(path.substring(1).split("/"));
            if (names.size() > 1) {
                shell.run("the directories above a mount point cannot be made", "(cd -P " + directory + " && for name in "
                        + names.stream().limit(names.size() - 1).map(ContainerShell::quote).collect(Collectors.joining(" "))
                        + "; do wanted=$PWD/$name; made=false; mkdir \"./$name\" 2>/dev/null && made=true;"
                        + " cd -P \"./$name\" 2>/dev/null && [ \"$PWD\" = \"$wanted\" ] || exit 0;"
                        + " if $made; then chown --reference=.. . && chmod --reference=.. . || exit; fi; done)");
            }
        }
    }
}
