package io.lazuli.volume.snapshot;

import io.lazuli.kernel.files.DurableFiles;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Packs on the node's disk, by number: the tree packs of the last snapshot, and for a while the spool and what is compacted.
 * They are checked before use, so nothing here is synced.
 */
final class LocalPacks implements PageCache.Ranges {

    private static final int MAX_DOWNLOADS = 4;

    private record Download(Pack pack, byte[] bytes) {}

    private final Path directory;

    LocalPacks(Path directory) {
        this.directory = directory;
    }

    /** Fetches the tree packs that are missing or wrong. Returns false if one is wrong in the store too. */
    boolean fetchTrees(PackStore store, Manifest manifest) throws IOException {
        boolean areSound = true;
        try (Tasks<Download> downloads = new Tasks<>()) {
            for (Pack pack : manifest.packs().values()) {
                if (pack.isTree() && pack.lengthBytes() > 0 && !has(pack)) {
                    downloads.start(() -> new Download(pack, store.read(pack.name(), 0, pack.lengthBytes())));
                }
                if (downloads.size() == MAX_DOWNLOADS) {
                    areSound &= keep(downloads.takeOldest());
                }
            }
            while (downloads.size() > 0) {
                areSound &= keep(downloads.takeOldest());
            }
        }
        return areSound;
    }

    void write(Pack pack, byte[] bytes) throws IOException {
        if (Files.notExists(directory)) {
            Files.createDirectory(directory);
        }
        try (RandomAccessFile file = new RandomAccessFile(fileOf(pack).toFile(), "rw")) {
            file.write(bytes, 0, pack.lengthBytes());
            file.setLength(pack.lengthBytes());
        }
    }

    @Override
    public byte[] read(Pack pack, int offset, int lengthBytes) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(fileOf(pack).toFile(), "r")) {
            byte[] bytes = new byte[lengthBytes];
            file.seek(offset);
            file.readFully(bytes);
            return bytes;
        }
    }

    void delete(Pack pack) throws IOException {
        Files.deleteIfExists(fileOf(pack));
    }

    /** Deletes all but the tree packs among these. */
    void retainTrees(Collection<Pack> packs) throws IOException {
        Set<Path> kept = packs.stream().filter(Pack::isTree).map(this::fileOf).collect(Collectors.toSet());
        for (Path file : Files.exists(directory) ? DurableFiles.list(directory) : List.<Path>of()) {
            if (!kept.contains(file)) {
                Files.delete(file);
            }
        }
    }

    private boolean keep(Download download) throws IOException {
        write(download.pack, download.bytes);
        return Pack.hashOf(download.bytes, download.bytes.length) == download.pack.hash();
    }

    private boolean has(Pack pack) throws IOException {
        return fileOf(pack).toFile().length() == pack.lengthBytes()
                && Pack.hashOf(read(pack, 0, pack.lengthBytes()), pack.lengthBytes()) == pack.hash();
    }

    private Path fileOf(Pack pack) {
        return directory.resolve(Integer.toString(pack.number()));
    }
}
