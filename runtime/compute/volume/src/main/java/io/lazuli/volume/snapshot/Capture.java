package io.lazuli.volume.snapshot;

import io.lazuli.fabric.volume.SnapshotRoot;
import io.lazuli.host.volume.VolumeWriter;
import io.lazuli.volume.snapshot.linux.OpenFiles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Finds one instant for several directories, in short pauses. */
final class Capture implements AutoCloseable {

    /** After so many, a pause reads all that is left. */
    private static final int MAX_READS_AHEAD = 3;
    /** More are needed only if a pause does not hold, or fills the spool. */
    private static final int MAX_PAUSES = 7;
    private static final int MAX_BROKEN_PAUSES = 2;

    private interface PausedWork {

        boolean run(VolumeWriter.Pause pause) throws IOException;
    }

    private final List<DirectoryCapture> directories;
    private final VolumeWriter writers;
    private final String project;
    private int brokenPauses;

    Capture(List<DirectoryCapture> directories, VolumeWriter writers, String project) {
        this.project = project;
        this.directories = directories;
        this.writers = writers;
    }

    List<SnapshotRoot> run() throws IOException {
        boolean isHead = directories.getFirst().isHead;
        // A snapshot after a stop may be the last on this node, so it does not rest on events.
        boolean walks = !isHead && writers.pids().isEmpty();
        long estimatedBytes = 0;
        for (DirectoryCapture directory : directories) {
            if (directory.scan(walks)) {
                inPause(pause -> {
                    directory.scanPaused();
                    return true;
                });
            }
            estimatedBytes = Math.min(estimatedBytes + directory.estimateBytes(), Limits.MAX_LENGTH_BYTES);
        }
        try (ProjectPermits.Permit _ = isHead ? TransferLane.forHead(project, estimatedBytes, directories.size())
                : TransferLane.forCapture(project, estimatedBytes, directories.size())) {
            return readAndStore();
        }
    }

    private List<SnapshotRoot> readAndStore() throws IOException {
        for (DirectoryCapture directory : directories) {
            directory.bind();
        }
        for (int pauses = 1; !tryInstant(pauses > MAX_READS_AHEAD); pauses++) {
            if (pauses == MAX_PAUSES) {
                throw new IOException("the volume changes more than one pause can read, " + MAX_PAUSES + " times in a row");
            }
            for (DirectoryCapture directory : directories) {
                directory.readAhead();
            }
        }
        List<SnapshotRoot> roots = new ArrayList<>();
        for (DirectoryCapture directory : directories) {
            roots.add(directory.store());
        }
        return List.copyOf(roots);
    }

    private boolean tryInstant(boolean readsAll) throws IOException {
        for (DirectoryCapture directory : directories) {
            directory.prepareForPause();
        }
        return inPause(pause -> {
            OpenFiles open = OpenFiles.of(writers.pids());
            for (DirectoryCapture directory : directories) {
                directory.note(pause, open);
            }
            boolean isWhole = readsAll || directories.stream().allMatch(DirectoryCapture::hasLittleToRead);
            for (DirectoryCapture directory : directories) {
                isWhole = isWhole && pause.hasHeld() && directory.readPaused(pause);
            }
            return isWhole;
        });
    }

    /** Returns whether the work has succeeded and the pause has held. */
    private boolean inPause(PausedWork work) throws IOException {
        try (VolumeWriter.Pause pause = writers.pause()) {
            boolean hasSucceeded = work.run(pause);
            directories.forEach(directory -> directory.endPause(pause));
            boolean hasHeld = pause.hasHeld();
            if (!hasHeld && ++brokenPauses == MAX_BROKEN_PAUSES) {
                throw new IOException("the program ran on before its changes were read, in " + MAX_BROKEN_PAUSES + " pauses");
            }
            return hasSucceeded && hasHeld;
        }
    }

    @Override
    public void close() {
        directories.forEach(DirectoryCapture::close);
    }
}
