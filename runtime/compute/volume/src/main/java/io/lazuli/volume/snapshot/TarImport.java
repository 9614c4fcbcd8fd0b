package io.lazuli.volume.snapshot;

import io.lazuli.fabric.volume.SnapshotRoot;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.volume.snapshot.linux.Descriptor;
import io.lazuli.volume.snapshot.linux.Modes;
import io.lazuli.volume.snapshot.tar.TarEntry;
import io.lazuli.volume.snapshot.tar.TarReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Makes a snapshot of a tar stream, on any node and without unpacking it. */
public final class TarImport {

    private static final int IMPLIED_DIRECTORY_MODE = Modes.DIRECTORY | 0755;
    private static final int LINK_MODE = Modes.LINK | 0777;
    private static final int ACL_MODE_BITS = 0777;
    private static final int MAX_QUOTED_BYTES = 200;
    private static final int MAX_PATH_BYTES = 64 << 10;

    private final Directory top = new Directory(IMPLIED_DIRECTORY_MODE);
    private final HeapShare heap;
    private final AttributeSpool spool;
    private final BlockMapWriter maps;
    private final TarReader tar;
    private final byte[] prefix;
    private final long maxBytes;
    private final boolean keepsOwners;
    private final FormatLevel level;
    /** They go to root only if the archive also names another owner. Many tools write root for all. */
    private final Set<Inode> entriesOfRoot = new HashSet<>();
    private boolean namesOwners;
    private long readBytes;

    private TarImport(PackWriter packs, HeapShare heap, AttributeSpool spool, String path, InputStream tar, long maxBytes,
            boolean keepsOwners, FormatLevel level) {
        this.heap = heap;
        this.spool = spool;
        this.maps = new BlockMapWriter(packs, packs.blocks(), packs.trees());
        this.tar = new TarReader(tar);
        this.prefix = Names.unescape(path);
        this.maxBytes = maxBytes;
        this.keepsOwners = keepsOwners;
        this.level = level;
    }

    /**
     * Blocks. The entries are laid over the base, below the path; directories are merged and made where they lack. Nothing else
     * replaces a directory that has entries. An entry without extended attributes and ACLs keeps those of what it replaces.
     *
     * @param path as {@link SnapshotReader} writes it
     * @param maxBytes of the result's files
     * @param keepsOwners whether the archive's ids are those of an image. An entry without an owner gets that of what it
     *     replaces, or of its directory
     * @param level of the cloud. Below {@link FormatLevel#ATTRIBUTES} an archive with attributes or ACLs is refused
     * @param spoolDirectory its disk holds the attributes and ACLs meanwhile, up to 2 GiB
     * @param project whose share of the heap holds the entries meanwhile
     * @throws IllegalArgumentException with a line for people, if the stream is no whole tar, leads outside, or passes a limit
     */
    public static SnapshotRoot store(PackStore packs, Optional<SnapshotRoot> base, String path, InputStream tar, long maxBytes,
            boolean keepsOwners, FormatLevel level, Path spoolDirectory, String project) throws IOException {
        Optional<Manifest> manifest = base.isPresent() ? Optional.of(Manifest.read(packs, base.get())) : Optional.empty();
        try (ProjectPermits.Permit _ = TransferLane.forClient(maxBytes);
                PackWriter writer = new PackWriter(packs, manifest, Optional.empty(), Tuning.DEFAULT);
                HeapShare heap = new HeapShare(project);
                AttributeSpool spool = new AttributeSpool(spoolDirectory)) {
            TarImport tree = new TarImport(writer, heap, spool, path, tar, maxBytes, keepsOwners, level);
            Map<Chunk, Chunk> listings = new HashMap<>();
            if (manifest.isPresent()) {
                tree.top.attributes = spool.put(manifest.get().top().attributes());
                tree.load(TreeWriter.noting(writer, listings), manifest.get().top(), tree.top, 0, new HashMap<>());
            }
            tree.addAll();
            TreeWriter.Written written = new TreeWriter(writer, spool, listings).write(tree.top);
            tree.checkSize(written.lengthBytes());
            return writer.finish(written, 0).root();
        } catch (Limits.ExceededException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private void load(Chunk.Source source, StoredEntry stored, Directory directory, int depth, Map<Long, Inode> linkGroups)
            throws IOException {
        directory.mode = stored.mode();
        directory.owner = stored.owner();
        directory.mtimeNanos = stored.mtimeNanos();
        Listing listing = Listing.of(source, stored, depth);
        for (StoredEntry entry = listing.next(); entry != null; entry = listing.next()) {
            Inode inode = Inode.of(entry.mode(), entry.mtimeNanos(), entry.target());
            inode.attributes = spool.put(entry.attributes());
            if (inode instanceof Directory child) {
                load(source, entry, child, depth + 1, linkGroups);
            } else {
                inode.owner = entry.owner();
                inode.lengthBytes = entry.lengthBytes();
                inode.content = entry.content();
            }
            Inode shared = entry.linkGroup() == 0 ? inode : linkGroups.computeIfAbsent(entry.linkGroup(), group -> inode);
            directory.add(entry.name(), shared, heap);
        }
    }

    private void addAll() throws IOException {
        long count = 0;
        for (Optional<TarEntry> entry = tar.next(); entry.isPresent(); entry = tar.next()) {
            Tasks.checkInterrupt();
            Limits.checkEntries(count++);
            if (entry.get().type() != TarEntry.CHARACTER_DEVICE && entry.get().type() != TarEntry.BLOCK_DEVICE) {
                add(entry.get());
            }
        }
        if (namesOwners) {
            entriesOfRoot.forEach(inode -> inode.owner = Owner.IMAGE_ROOT);
        }
    }

    private void add(TarEntry entry) throws IOException {
        List<byte[]> names = namesOf(entry.path());
        Inode former = find(names);
        if (former instanceof Directory directory) {
            if (entry.type() == TarEntry.DIRECTORY) {
                directory.mode = Modes.DIRECTORY | entry.permissions();
                directory.mtimeNanos = entry.mtimeNanos();
                setOwner(directory, entry, directory.owner);
                setAttributes(directory, entry, directory);
                return;
            }
            require(directory != top && directory.children.isEmpty(), entry.path(), "would replace a directory");
        }
        Directory parent = top;
        for (byte[] name : names.subList(0, names.size() - 1)) {
            if (!parent.children.containsKey(name)) {
                Inode implied = Inode.of(IMPLIED_DIRECTORY_MODE, entry.mtimeNanos(), Names.NONE);
                implied.owner = parent.owner;
                parent.add(name, implied, heap);
            }
            require(parent.children.get(name) instanceof Directory, entry.path(), "leads through a link or a file");
            parent = (Directory) parent.children.get(name);
        }
        Inode inode = inodeOf(entry, former);
        parent.remove(names.getLast(), heap);
        parent.add(names.getLast(), inode, heap);
        if (former != null && former.name == null) {
            entriesOfRoot.remove(former);
        }
        if (entry.type() != TarEntry.HARD_LINK) {
            setOwner(inode, entry, former == null ? parent.owner : former.owner);
            setAttributes(inode, entry, former);
        }
    }

    /** @param former null if the entry replaces nothing */
    private void setAttributes(Inode inode, TarEntry entry, Inode former) throws IOException {
        ExtendedAttributes named = ExtendedAttributes.NONE;
        if (!entry.attributes().isEmpty()) {
            ExtendedAttributes.Content content;
            try {
                content = TarAttributes.parse(entry, keepsOwners);
            } catch (IllegalArgumentException e) {
                throw refusal(entry.path(), e.getMessage());
            }
            require(content.fits(inode.type()), entry.path(), "has an extended attribute or ACL that its type cannot have");
            named = ExtendedAttributes.of(content);
            require(named.isEmpty() || level.hasReached(FormatLevel.ATTRIBUTES), entry.path(),
                    "has extended attributes or an ACL, which need format level " + FormatLevel.ATTRIBUTES
                            + "; finish the upgrade, or make the archive with 'tar --no-xattrs --no-acls'");
            if (content.accessAcl().hasMask()) {
                // The ACL decides, as when tar extracts it. The header's group bits need not be the mask.
                inode.mode = (inode.mode & ~ACL_MODE_BITS) | content.accessAcl().mode();
            }
        }
        boolean keepsFormer = named.isEmpty() && former != null && former.type() == inode.type();
        inode.attributes = keepsFormer ? former.attributes : spool.put(named);
    }

    private void setOwner(Inode inode, TarEntry entry, Owner inherited) {
        Optional<Owner> named = keepsOwners ? Owner.ofImage(entry.uid(), entry.gid()) : Optional.empty();
        inode.owner = inherited;
        if (named.equals(Optional.of(Owner.IMAGE_ROOT))) {
            entriesOfRoot.add(inode);
        } else if (named.isPresent()) {
            entriesOfRoot.remove(inode);
            inode.owner = named.get();
            namesOwners = true;
        }
    }

    private Inode inodeOf(TarEntry entry, Inode former) throws IOException {
        return switch (entry.type()) {
            case TarEntry.FILE -> readFile(entry, former == null ? null : former.content);
            case TarEntry.DIRECTORY -> Inode.of(Modes.DIRECTORY | entry.permissions(), entry.mtimeNanos(), Names.NONE);
            case TarEntry.PIPE -> Inode.of(Modes.PIPE | entry.permissions(), entry.mtimeNanos(), Names.NONE);
            case TarEntry.LINK -> {
                require(Names.isValidTarget(entry.linkTarget()), entry.path(), "is a link without a valid target");
                yield Inode.of(LINK_MODE, entry.mtimeNanos(), entry.linkTarget());
            }
            case TarEntry.HARD_LINK -> {
                Inode existing = find(namesOf(entry.linkTarget()));
                require(existing != null && !(existing instanceof Directory), entry.path(), "is a hard link to no earlier file");
                yield existing;
            }
            default -> throw refusal(entry.path(), "has a type that a volume cannot hold");
        };
    }

    private Inode readFile(TarEntry entry, Chunk former) throws IOException {
        readBytes += entry.lengthBytes();
        checkSize(readBytes);
        Inode file = Inode.of(Modes.FILE | entry.permissions(), entry.mtimeNanos(), Names.NONE);
        file.lengthBytes = entry.lengthBytes();
        file.content = maps.write((position, bytes, lengthBytes) -> {
            tar.readFully(bytes, lengthBytes);
            return true;
        }, file.lengthBytes, former).map();
        return file;
    }

    /** Null if there is none. */
    private Inode find(List<byte[]> names) {
        Inode inode = top;
        for (byte[] name : names) {
            inode = inode instanceof Directory directory ? directory.children.get(name) : null;
        }
        return inode;
    }

    private List<byte[]> namesOf(byte[] path) throws Limits.ExceededException {
        byte[] whole = Names.join(prefix, path);
        require(whole.length <= MAX_PATH_BYTES, whole, "is longer than " + MAX_PATH_BYTES + " bytes");
        List<byte[]> names = Names.split(whole);
        require(path.length == 0 || path[0] != '/', path, "leads outside the volume");
        require(names.stream().noneMatch(Descriptor::isDots), whole, "leads outside the volume");
        require(names.stream().allMatch(Names::isValid), whole, "has a name that is too long or not valid");
        Limits.checkDepth(names.size());
        return names;
    }

    private void checkSize(long lengthBytes) {
        if (lengthBytes > maxBytes) {
            throw new IllegalArgumentException("the files would pass the volume's size of " + maxBytes + " bytes");
        }
    }

    private static void require(boolean condition, byte[] path, String otherwise) {
        if (!condition) {
            throw refusal(path, otherwise);
        }
    }

    private static IllegalArgumentException refusal(byte[] path, String reason) {
        return new IllegalArgumentException(
                "'" + Names.escape(Arrays.copyOf(path, Math.min(path.length, MAX_QUOTED_BYTES))) + "' " + reason);
    }
}
