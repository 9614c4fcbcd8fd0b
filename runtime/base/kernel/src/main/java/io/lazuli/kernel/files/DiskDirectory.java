package io.lazuli.kernel.files;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The files on a further disk of a storage node. Every method blocks for as long as the disk hangs.
 *
 * <pre>
 * lazuli-disk, lazuli-disk.copy   the {@link DiskMarker}, twice
 * chunks-DISK/                    the chunks; the id keeps late writes off another disk that is mounted at the same path
 * emptying, emptied               the operator's order, which the node renames when it is done
 * </pre>
 */
public record DiskDirectory(Path root) {

    private static final String MARKER = "lazuli-disk";
    private static final String CHUNKS_PREFIX = "chunks-";
    private static final String EMPTYING = "emptying";
    private static final String EMPTIED = "emptied";

    /** Whether there is a marker, sound or not. */
    public boolean isMarked() {
        return markerFiles().stream().anyMatch(Files::exists);
    }

    /** The result is empty if both copies are missing or damaged. One that cannot be read is passed over for a sound one. */
    public Optional<DiskMarker> marker() throws IOException {
        Optional<DiskMarker> first;
        try {
            first = read(markerFiles().getFirst());
        } catch (IOException e) {
            return Optional.of(read(markerFiles().getLast()).orElseThrow(() -> e));
        }
        return first.isPresent() ? first : read(markerFiles().getLast());
    }

    /** Whether both copies can be read and say this. */
    public boolean hasMarker(DiskMarker marker) {
        try {
            return read(markerFiles().getFirst()).equals(Optional.of(marker))
                    && read(markerFiles().getLast()).equals(Optional.of(marker));
        } catch (IOException unreadable) {
            return false;
        }
    }

    public void write(DiskMarker marker) throws IOException {
        for (Path file : markerFiles()) {
            CheckedLine.write(file, marker.text());
        }
    }

    public Path chunks(UUID diskId) {
        return root.resolve(CHUNKS_PREFIX + diskId);
    }

    /** Finds the chunks without the marker. */
    public List<Path> chunkDirectories() throws IOException {
        return DurableFiles.list(root).stream()
                .filter(entry -> entry.getFileName().toString().matches(CHUNKS_PREFIX + "[0-9a-f-]{36}")).sorted().toList();
    }

    /** Returns the names of all entries but the marker and {@code lost+found}. */
    public List<String> content() throws IOException {
        return DurableFiles.list(root).stream().map(entry -> entry.getFileName().toString())
                .filter(name -> !name.equals("lost+found") && !name.matches(MARKER + "(\\.copy)?(\\.new)?")).sorted().toList();
    }

    /** Returns the further disk or data directory that this directory lies in. */
    public Optional<Path> enclosingDirectory() throws IOException {
        return Stream.iterate(root.toRealPath().getParent(), Objects::nonNull, Path::getParent)
                .filter(outer -> Files.isRegularFile(outer.resolve(MARKER)) || Files.exists(outer.resolve("node.id")))
                .findFirst();
    }

    /** Whether a node has the chunks open. That node's own process must not ask, because closing the file would drop its lock. */
    public boolean isOpen() throws IOException {
        for (Path chunks : chunkDirectories()) {
            if (isLocked(chunks.resolve("lock"))) {
                return true;
            }
        }
        return false;
    }

    public boolean isEmptying() {
        return Files.exists(root.resolve(EMPTYING));
    }

    /** Whether the node has moved all chunks away and closed its files. */
    public boolean isEmptied() {
        return Files.exists(root.resolve(EMPTIED));
    }

    public void orderEmptying() throws IOException {
        if (!isEmptying() && !isEmptied()) {
            DurableFiles.replace(root.resolve(EMPTYING), "");
        }
    }

    /** It fails if the order has been cancelled. */
    public void finishEmptying() throws IOException {
        Files.move(root.resolve(EMPTYING), root.resolve(EMPTIED), StandardCopyOption.ATOMIC_MOVE);
        DurableFiles.sync(root);
    }

    public void cancelEmptying() throws IOException {
        Files.deleteIfExists(root.resolve(EMPTYING));
        Files.deleteIfExists(root.resolve(EMPTIED));
        DurableFiles.sync(root);
    }

    private List<Path> markerFiles() {
        return List.of(root.resolve(MARKER), MirroredFile.copyOf(root.resolve(MARKER)));
    }

    private static Optional<DiskMarker> read(Path file) throws IOException {
        return CheckedLine.read(file).flatMap(DiskMarker::parse);
    }

    private static boolean isLocked(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            return channel.tryLock(0, Long.MAX_VALUE, true) == null;
        } catch (OverlappingFileLockException inThisProcess) {
            return true;
        } catch (NoSuchFileException neverOpened) {
            return false;
        }
    }
}
