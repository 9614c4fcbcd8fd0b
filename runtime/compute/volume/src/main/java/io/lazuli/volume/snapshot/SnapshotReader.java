package io.lazuli.volume.snapshot;

import io.lazuli.fabric.volume.SnapshotRoot;
import io.lazuli.volume.snapshot.linux.Modes;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Reads one snapshot, on any node. It blocks, and checks all that it reads. A path has slashes, is empty for the top, and leads
 * through no link. In a name, {@code %XX} stands for a percent sign, a control character, and each byte that is not UTF-8.
 * One thread at a time may use it. A path that is missing or of the wrong type gives a {@link NoSuchFileException}.
 */
public final class SnapshotReader {

    /** What an entry is. */
    public enum Type { FILE, DIRECTORY, LINK, PIPE }

    /** @param linkTarget written as names are; empty unless it is a link */
    public record Entry(String name, Type type, int mode, long lengthBytes, long modifiedAtMillis, String linkTarget) {}

    private final PackStore packs;
    private final SnapshotRoot root;
    private Manifest manifest;
    private Chunk.Source source;

    public SnapshotReader(PackStore packs, SnapshotRoot root) {
        this.packs = packs;
        this.root = root;
    }

    public Optional<Entry> find(String path) throws IOException {
        return resolve(path).map(SnapshotReader::describe);
    }

    /** A page of a directory. @param afterName empty for the first */
    public List<Entry> list(String path, String afterName, int maxEntries) throws IOException {
        StoredEntry directory = resolve(path).filter(entry -> entry.type() == Modes.DIRECTORY)
                .orElseThrow(() -> new NoSuchFileException(path, null, "the snapshot has no such directory"));
        Listing listing = new Listing(source, directory, Names.unescape(afterName + "\0"));
        List<Entry> page = new ArrayList<>();
        for (StoredEntry entry = listing.next(); entry != null && page.size() < maxEntries; entry = listing.next()) {
            page.add(describe(entry));
        }
        return page;
    }

    public void copyFile(String path, OutputStream out) throws IOException {
        StoredEntry file = resolve(path).filter(entry -> entry.type() == Modes.FILE)
                .orElseThrow(() -> new NoSuchFileException(path, null, "the snapshot has no such file"));
        ContentStream stream = new ContentStream(source, new BlockFetcher(packs, manifest), out);
        try (ProjectPermits.Permit _ = TransferLane.forClient(file.lengthBytes())) {
            stream.writeFile(file);
            stream.flush();
        }
    }

    /** Writes a POSIX tar of what a directory has, or of any other entry alone. The same snapshot gives the same bytes. */
    public void writeTar(String path, OutputStream out) throws IOException {
        StoredEntry top = resolve(path).orElseThrow(() -> new NoSuchFileException(path, null, "the snapshot has no such entry"));
        try (ProjectPermits.Permit _ = TransferLane.forClient(TransferLane.bytesOf(root.lengthBytes(), root.entries()))) {
            new TarExport(source, new ContentStream(source, new BlockFetcher(packs, manifest), out)).write(top);
        }
    }

    /** Whether a file has extended attributes or an ACL, which needs format level 31. It reads nothing. */
    public static boolean hasAttributes(SnapshotRoot root) {
        return Manifest.hasAttributes(root);
    }

    /** Whether a file belongs to an id of an image, or has one in an ACL. */
    public boolean hasOwners() throws IOException {
        load();
        return manifest.hasOwners();
    }

    /** The names of all packs that it needs. It reads no content of files. */
    public Set<String> packs() throws IOException {
        load();
        return manifest.packs().values().stream().map(Pack::name).collect(Collectors.toSet());
    }

    /** As {@link #verify}, for callers of which many may run at once. It takes turns with the node's restores. */
    public void verifyInTurn(String project) throws IOException {
        try (ProjectPermits.Permit _ =
                TransferLane.forRestore(project, TransferLane.bytesOf(root.lengthBytes(), root.entries()))) {
            verify();
        }
    }

    /** Reads all of it. */
    public void verify() throws IOException {
        load();
        BlockFetcher fetcher = new BlockFetcher(packs, manifest);
        Decoder.require(verify(manifest.top(), 0, fetcher, new HashSet<>()) == root.entries(), "the count of entries is wrong");
        fetcher.flush();
    }

    /** Returns the count of the entries below. */
    private long verify(StoredEntry directory, int depth, BlockFetcher fetcher, Set<Long> linkGroups) throws IOException {
        long entries = 0;
        Listing listing = Listing.of(source, directory, depth);
        for (StoredEntry entry = listing.next(); entry != null; entry = listing.next()) {
            if (entry.type() == Modes.DIRECTORY) {
                entries += verify(entry, depth + 1, fetcher, linkGroups);
            } else if (entry.linkGroup() == 0 || linkGroups.add(entry.linkGroup())) {
                BlockMaps.visit(source, entry.content(), 0, entry.lengthBytes(),
                        (position, block) -> fetcher.want(block, (at, bytes, offset, lengthBytes) -> {}, position));
            }
            Limits.checkEntries(++entries);
        }
        return entries;
    }

    private void load() throws IOException {
        if (manifest == null) {
            manifest = Manifest.read(packs, root);
            source = new PageCache(manifest.packs(), (pack, offset, lengthBytes) -> packs.read(pack.name(), offset, lengthBytes));
        }
    }

    private Optional<StoredEntry> resolve(String path) throws IOException {
        load();
        StoredEntry entry = manifest.top();
        for (byte[] name : Names.split(Names.unescape(path))) {
            entry = entry.type() == Modes.DIRECTORY ? new Listing(source, entry, name).next() : null;
            if (entry == null || !Arrays.equals(entry.name(), name)) {
                return Optional.empty();
            }
        }
        return Optional.of(entry);
    }

    private static Entry describe(StoredEntry entry) {
        Type type = switch (entry.type()) {
            case Modes.FILE -> Type.FILE;
            case Modes.DIRECTORY -> Type.DIRECTORY;
            case Modes.LINK -> Type.LINK;
            default -> Type.PIPE;
        };
        return new Entry(Names.escape(entry.name()), type, entry.mode() & Modes.PERMISSIONS, entry.lengthBytes(),
                TimeUnit.NANOSECONDS.toMillis(entry.mtimeNanos()), Names.escape(entry.target()));
    }
}
