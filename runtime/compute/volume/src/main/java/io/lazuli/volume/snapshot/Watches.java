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
    private static final FairPool INSTANCES = new FairPool(Inotify.MAX_INSTANCES);
    private static final FairPool WATCHES = new FairPool(0);
    /** A growing tree asks for its share again after so many new watches. */
    private static final int WATCHES_PER_REQUEST = 256;
    private static final String NO_INSTANCE = "no inotify instance is left for its project";
    private static final String NO_WATCH = "no watch is left for its project; raise fs.inotify.max_user_watches";

    private final Path data;
    private final FileSystemKind kind;
    private final Map<Integer, Directory> directories = new HashMap<>();
    private final FairPool.Claim instanceClaim;
    private final FairPool.Claim watchClaim;
    private Inotify inotify;
    private int requestedWatches;
    private boolean hasWarned;

    Watches(Path data, FileSystemKind kind, String project) {
        this.data = data;
        this.kind = kind;
        instanceClaim = INSTANCES.claim(project);
        watchClaim = WATCHES.claim(project);
    }

    /** A walk must follow. If another tree must give its instance back first, a later call gets that. */
    void start(int knownDirectories) {
        // An administrator may have raised the limit.
        WATCHES.resize(Inotify.maxWatches());
        if (inotify == null && keepShare(knownDirectories)) {
            Inotify.open().ifPresentOrElse(opened -> inotify = opened, () -> giveUp(NO_INSTANCE));
        }
    }

    /** Ends the events if its instance or its watches are beyond its project's share. */
    void giveWay() {
        if (inotify != null) {
            keepShare(directories.size());
        }
    }

    /** Gives up unless both are granted. The claims stay then, so that others make room when it is this tree's turn. */
    private boolean keepShare(int watches) {
        requestedWatches = watches;
        if (!watchClaim.request(watches)) {
            instanceClaim.close();
            giveUp(NO_WATCH);
            return false;
        }
        if (!instanceClaim.request(1)) {
            giveUp(NO_INSTANCE);
            return false;
        }
        return true;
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
                if (directories.size() >= requestedWatches + WATCHES_PER_REQUEST) {
                    giveWay();
                }
            }
        } catch (SystemCallException e) {
            if (e.isDenied() || e.isGone()) {
                throw e;
            }
            directory.needsListing = true;
            giveUp(NO_WATCH);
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
        stop();
    }

    @Override
    public void close() {
        stop();
        instanceClaim.close();
        watchClaim.close();
    }

    private void stop() {
        if (inotify != null) {
            inotify.close();
            inotify = null;
        }
        directories.clear();
    }
}
