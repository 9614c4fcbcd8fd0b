package io.lazuli.volume.snapshot;

import io.lazuli.volume.snapshot.linux.Descriptor;
import io.lazuli.volume.snapshot.linux.Modes;
import io.lazuli.volume.snapshot.linux.Stat;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Deletes trees of any size, depth and mode, and follows no link. */
final class Eraser {

    /** A deeper directory is moved up first, which bounds the stack and the open descriptors. */
    private static final int MAX_DEPTH = 32;

    private final Descriptor start;
    private final Deque<byte[]> waiting = new ArrayDeque<>();

    private Eraser(Descriptor start) {
        this.start = start;
    }

    static void erase(Descriptor directory, byte[] name) throws IOException {
        Eraser eraser = new Eraser(directory);
        for (byte[] next = name; next != null; next = eraser.waiting.poll()) {
            eraser.erase(directory, next, 0);
        }
    }

    static void empty(Descriptor paths, byte[] path) throws IOException {
        paths.setMode(path, Modes.OWNER_ALL);
        try (Descriptor directory = paths.openDirectory(path)) {
            for (List<byte[]> names = directory.nextNames(); !names.isEmpty(); names = directory.nextNames()) {
                for (byte[] name : names) {
                    erase(directory, name);
                }
            }
        }
    }

    private void erase(Descriptor parent, byte[] name, int depth) throws IOException {
        Tasks.checkInterrupt();
        Optional<Stat> stat = parent.stat(name);
        if (stat.isEmpty()) {
            return;
        }
        if (stat.get().type() != Modes.DIRECTORY) {
            parent.delete(name, false);
            return;
        }
        if (Modes.denies(stat.get().mode(), Modes.OWNER_ALL)) {
            parent.setMode(name, Modes.OWNER_ALL);
        }
        if (depth == MAX_DEPTH) {
            waiting.add(Names.unescape(UUID.randomUUID().toString()));
            parent.move(name, start, waiting.getLast());
            return;
        }
        try (Descriptor directory = parent.openDirectory(name)) {
            for (List<byte[]> names = directory.nextNames(); !names.isEmpty(); names = directory.nextNames()) {
                for (byte[] child : names) {
                    erase(directory, child, depth + 1);
                }
            }
        }
        parent.delete(name, true);
    }
}
