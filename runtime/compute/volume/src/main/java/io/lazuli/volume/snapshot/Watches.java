package io.lazuli.volume.snapshot;

import io.lazuli.volume.snapshot.linux.Descriptor;
import io.lazuli.volume.snapshot.linux.FileSystemKind;
import io.lazuli.volume.snapshot.linux.Inotify;
import io.lazuli.volume.snapshot.linux.SystemCallException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Turns the kernel's events into suspects in a tree. Without an inotify instance or enough watches it has no events. */
final class Watches implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Watches.class);

    private final Path data;
    private final FileSystemKind kind;
    private final Map<Integer, Directory> directories = new HashMap<>();
    private Inotify inotify;
    private boolean hasWarned;

    Watches(Path data, FileSystemKind kind) {
        this.data = data;
        this.kind = kind;
    }

    /** A walk must follow. */
    void start() {
        if (inotify == null) {
            Inotify.open().ifPresentOrElse(opened -> inotify = opened, () -> giveUp("no inotify instance is left"));
        }
    }

    boolean isActive() {
        return inotify != null;
    }

    /** A directory that was not watched until now needs a listing. It may be a new one with the number of a deleted one. */
    void add(Directory directory, Descriptor opened) throws IOException {
        if (inotify == null) {
            directory.needsListing |= directory.watch != 0;
            directory.watch = 0;
            return;
        }
        try {
            int watch = inotify.watch(opened);
            if (directories.get(watch) != directory) {
                remove(directory);
                directories.put(watch, directory);
                directory.watch = watch;
                directory.needsListing = true;
            }
        } catch (SystemCallException e) {
            if (e.isDenied() || e.isGone()) {
                throw e;
            }
            directory.needsListing = true;
            giveUp("no watch is left; raise fs.inotify.max_user_watches");
        }
    }

    void remove(Directory directory) {
        if (directories.remove(directory.watch, directory)) {
            inotify.unwatch(directory.watch);
        }
    }

    /** Returns false if changes may have been missed. */
    boolean drain() {
        return inotify != null && inotify.drain((watch, name, isClose) -> {
            Directory directory = directories.get(watch);
            if (directory == null) {
                return;
            }
            directory.suspect();
            if (name.length > 0) {
                directory.addSuspect(name);
            }
            if (isClose && kind != FileSystemKind.WRITE_PROTECTING && directory.children.containsKey(name)) {
                // A mapping may have ended.
                directory.children.get(name).doubtContent();
            }
        });
    }

    /** Drops the events of the node's own changes. */
    void discard() {
        if (inotify != null) {
            inotify.drain((watch, name, isClose) -> {});
        }
    }

    private void giveUp(String reason) {
        if (!hasWarned) {
            LOG.warn("Changes in {} are found by walks, which make pauses longer: {}", data, reason);
        }
        hasWarned = true;
        close();
    }

    @Override
    public void close() {
        if (inotify != null) {
            inotify.close();
            inotify = null;
        }
        directories.clear();
    }
}
