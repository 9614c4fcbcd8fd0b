package io.lazuli.volume.snapshot;

import io.lazuli.fabric.volume.SnapshotRoot;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Reads one snapshot, on any node. It blocks, and checks all that it reads. A path has slashes, is empty for the top, and leads
 * through no link. In a name, {@code %XX} stands for a percent sign, a control character, and each byte that is not UTF-8.
 */
public final class SnapshotReader {

    /** What an entry is. */
    public enum Type { FILE, DIRECTORY, LINK, PIPE }

    /** @param linkTarget written as names are; empty unless it is a link */
    public record Entry(String name, Type type, int mode, long lengthBytes, long modifiedAtMillis, String linkTarget) {}

    public SnapshotReader(PackStore packs, SnapshotRoot root) {
        throw new UnsupportedOperationException();
    }

    public Optional<Entry> find(String path) throws IOException {
        throw new UnsupportedOperationException();
    }

    /** A page of a directory. @param afterName empty for the first */
    public List<Entry> list(String path, String afterName, int maxEntries) throws IOException {
        throw new UnsupportedOperationException();
    }

    public void copyFile(String path, OutputStream out) throws IOException {
        throw new UnsupportedOperationException();
    }

    /** Writes a POSIX tar of what a directory has, or of any other entry alone. The same snapshot gives the same bytes. */
    public void writeTar(String path, OutputStream out) throws IOException {
        throw new UnsupportedOperationException();
    }

    /** The names of all packs that it needs. It reads no content of files. */
    public Set<String> packs() throws IOException {
        throw new UnsupportedOperationException();
    }

    /** Reads all of it. */
    public void verify() throws IOException {
        throw new UnsupportedOperationException();
    }
}
