package io.lazuli.sync;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Remembers the folders below the synced one at which another file system is mounted. */
final class MountPoints {

    private static final System.Logger LOG = System.getLogger(MountPoints.class.getName());
    private static final Path TABLE = Path.of("/proc/self/mountinfo");
    private static final int PATH_FIELD = 4;

    private final LocalFolder folder;
    private final Database database;
    private Set<String> listed = Set.of();

    MountPoints(LocalFolder folder, Database database) {
        this.folder = folder;
        this.database = database;
    }

    /** Reads the table of Linux, which alone shows a bind mount within one file system. */
    void refresh() {
        try {
            listed = !Files.exists(TABLE) ? Set.of() : new String(Files.readAllBytes(TABLE), UTF_8).lines()
                    .map(line -> line.split(" ")).filter(fields -> fields.length > PATH_FIELD).map(fields -> fields[PATH_FIELD])
                    .collect(Collectors.toSet());
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "cannot read " + TABLE, e);
        }
    }

    /** @param prefix a folder that a scan has met, with its slash */
    void note(String prefix) {
        if (!prefix.isEmpty() && isMounted(prefix)) {
            database.run("insert or ignore into mounts values (?)", prefix);
        }
    }

    void forget(String prefix) {
        database.run("delete from mounts where name = ?", prefix);
    }

    List<String> all() {
        return database.all("select name from mounts", row -> row.getString(1));
    }

    /** Those at which nothing is mounted now. One that cannot be seen is not among them, and nothing below it is absent. */
    List<String> gone() {
        List<String> all = all();
        if (!all.isEmpty()) {
            refresh();
        }
        return all.stream()
                .filter(prefix -> !isMounted(prefix) && !(folder.look(SyncPaths.bare(prefix)) instanceof Local.Blocked))
                .toList();
    }

    private boolean isMounted(String prefix) {
        Path path = folder.path(prefix);
        String escaped = path.toString().replace("\\", "\\134").replace(" ", "\\040").replace("\t", "\\011")
                .replace("\n", "\\012");
        try {
            return listed.contains(escaped) || (FolderTraits.isUnix(path) && !device(path).equals(device(path.getParent())));
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "cannot tell the device of " + path, e);
            return false;
        }
    }

    private static Object device(Path path) throws IOException {
        return Files.getAttribute(path, "unix:dev", NOFOLLOW_LINKS);
    }
}
