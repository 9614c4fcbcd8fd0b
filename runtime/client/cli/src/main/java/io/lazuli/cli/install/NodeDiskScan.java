package io.lazuli.cli.install;

import io.lazuli.api.cluster.NodeDisk;
import io.lazuli.api.cluster.NodeDisk.DiskEntry;
import io.lazuli.kernel.files.FormatLevelFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/** Lists a node's data directory for its cloud. It follows no link in there, because root must not trust the node's files. */
final class NodeDiskScan {

    private static final int MAX_ENTRIES = 50_000;
    private static final int MAX_MARKER_BYTES = 4_096;
    /** It shows a later version of the cloud whether the node has data of a kind that this version does not know. */
    private static final int MAX_DEPTH = 2;
    /** That of {@code volumes/ID/data}. */
    private static final int MAX_DEPTH_OF_VOLUMES = 3;

    private NodeDiskScan() {}

    /** An entry that cannot be read is listed as such. It fails if the directory itself or its format level cannot be read. */
    static NodeDisk of(Path data) throws IOException {
        List<DiskEntry> entries = new ArrayList<>();
        if (!Files.notExists(data)) {
            addChildren(data, data, entries);
        }
        return new NodeDisk(data.toString(), FormatLevelFile.read(data).orElse(0), entries);
    }

    private static void addChildren(Path data, Path directory, List<DiskEntry> entries) throws IOException {
        try (DirectoryStream<Path> children = Files.newDirectoryStream(directory)) {
            boolean whole = directory.equals(data) || data.relativize(directory).startsWith(NodeDisk.VOLUMES);
            int end = whole ? Integer.MAX_VALUE : entries.size() + NodeDisk.MAX_SAMPLED_ENTRIES;
            for (Iterator<Path> next = children.iterator(); next.hasNext() && entries.size() < end;) {
                Path child = next.next();
                try {
                    add(data, child, entries);
                } catch (NoSuchFileException deletedMeanwhile) {
                    // A node that runs deletes what it has stored.
                    continue;
                }
            }
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
    }

    private static void add(Path data, Path file, List<DiskEntry> entries) throws IOException {
        if (entries.size() == MAX_ENTRIES) {
            throw new IOException(data + " has more than " + MAX_ENTRIES + " entries near its top");
        }
        Path relative = data.relativize(file);
        DiskEntry entry = describe(file, relative.toString());
        entries.add(entry);
        if (entry.kind().equals(DiskEntry.DIRECTORY)
                && relative.getNameCount() < (relative.startsWith(NodeDisk.VOLUMES) ? MAX_DEPTH_OF_VOLUMES : MAX_DEPTH)) {
            addChildren(data, file, entries);
        }
    }

    private static DiskEntry describe(Path file, String path) throws NoSuchFileException {
        try {
            BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            if (attributes.isDirectory()) {
                try (DirectoryStream<Path> children = Files.newDirectoryStream(file)) {
                    return new DiskEntry(
                            path, children.iterator().hasNext() ? DiskEntry.DIRECTORY : DiskEntry.EMPTY_DIRECTORY, "");
                }
            }
            if (attributes.isRegularFile() && file.endsWith(NodeDisk.MARKER)) {
                try (InputStream in = Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS)) {
                    return new DiskEntry(
                            path, DiskEntry.FILE, new String(in.readNBytes(MAX_MARKER_BYTES), StandardCharsets.UTF_8));
                }
            }
            return new DiskEntry(path, attributes.isSymbolicLink() ? DiskEntry.LINK : DiskEntry.FILE, "");
        } catch (NoSuchFileException e) {
            throw e;
        } catch (IOException | DirectoryIteratorException e) {
            return new DiskEntry(path, DiskEntry.UNREADABLE, "");
        }
    }
}
