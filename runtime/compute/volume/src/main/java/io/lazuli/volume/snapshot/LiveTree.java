package io.lazuli.volume.snapshot;

import io.lazuli.host.disk.DiskUsage;
import io.lazuli.volume.snapshot.linux.Descriptor;
import io.lazuli.volume.snapshot.linux.FileSystemKind;
import io.lazuli.volume.snapshot.linux.Modes;
import io.lazuli.volume.snapshot.linux.OpenFiles;
import io.lazuli.volume.snapshot.linux.Stat;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** What the node knows of a volume's directory. It is exact after a scan during which nobody has written. */
final class LiveTree implements AutoCloseable {

    /** An asynchronous write is taken to have landed so long after its submission. */
    private static final long MAX_WRITE_NANOS = TimeUnit.SECONDS.toNanos(30);

    final byte[] path;
    final VolumeOwners owners;
    final String project;
    final FileSystemKind kind;
    final boolean isOnXfs;
    final Directory top = new Directory(Modes.DIRECTORY);
    final InodeTable inodes = new InodeTable();
    final Watches watches;
    final AttributeSpool spool;
    /** Directories that a scan could not finish while others wrote. */
    final Set<Directory> postponed = new HashSet<>();
    /** Whether events were lost, so that only a walk makes it exact. */
    boolean needsWalk = true;
    /** Since the last capture or restore. */
    boolean hasChanged = true;
    /** Whether the node has changed a mode for a moment, and so raised events. */
    boolean hasOwnEvents;
    /** Only in a pause are all processes known. */
    Set<Long> heldInPause = Set.of();

    private final HeapShare heap;
    private final Deque<Inode> unlinked = new ArrayDeque<>();
    private final Set<Inode> awaitingWrites = new HashSet<>();
    /** Null if it must be summed up again. */
    private DiskUsage usage;
    private boolean keepsAttributes;
    /** Whether the ids in the ACLs were translated with the ranges of images. */
    private boolean hadImageIds;

    LiveTree(Path data, Path state, VolumeOwners owners, String project) throws IOException {
        this.owners = owners;
        this.project = project;
        heap = new HeapShare(project);
        spool = new AttributeSpool(state);
        path = Descriptor.nameOf(data);
        try (Descriptor directory = Descriptor.PATHS.openPath(path)) {
            kind = directory.fileSystemKind();
            isOnXfs = directory.isOnXfs();
        }
        watches = new Watches(data, kind, project);
    }

    void checkHeap() throws IOException {
        heap.check();
    }

    int entries() {
        return heap.entries();
    }

    /** A file with several names counts once. */
    DiskUsage usage() {
        if (usage == null) {
            usage = inodes.select(any -> true).stream().map(inode -> new DiskUsage(inode.lengthBytes, inode.diskBytes))
                    .reduce(DiskUsage.ofTop(top.diskBytes), DiskUsage::plus);
        }
        return usage;
    }

    /** Asks for events unless it has them. A walk must follow. */
    void startWatches() {
        if (!watches.isActive()) {
            watches.start(inodes.select(Directory.class::isInstance).size() + 1);
        }
    }

    static long sumLengths(List<Inode> files) {
        long sum = 0;
        for (Inode file : files) {
            sum += Math.min(file.lengthBytes, Limits.MAX_LENGTH_BYTES - sum);
        }
        return sum;
    }

    List<Inode> unreadFiles() {
        return inodes.select(Inode::isUnread);
    }

    boolean keepsAttributes() {
        return keepsAttributes;
    }

    /** Until then no inode has attributes, and no scan reads any. */
    void keepAttributes() {
        needsWalk |= !keepsAttributes;
        keepsAttributes = true;
    }

    void setAttributes(Inode inode, ExtendedAttributes attributes) {
        if (inode.attributes.matches(attributes)) {
            return;
        }
        try {
            inode.attributes = spool.put(attributes);
            hasChanged = true;
        } catch (Limits.ExceededException e) {
            setMissingAttributes(inode, e.getMessage());
        } catch (IOException e) {
            setMissingAttributes(inode, "the node cannot copy extended attributes to its disk: " + e.getMessage());
        }
    }

    /** @param problem with which captures fail from now on */
    void setMissingAttributes(Inode inode, String problem) {
        inode.attributes = AttributeSpool.Ref.missing(problem);
        hasChanged = true;
    }

    /** Makes the next scan read the attributes of these inodes again. Returns whether there are any. */
    boolean doubtAttributes(Predicate<Inode> filter) {
        List<Inode> doubted = selectWithTop(filter);
        for (Inode inode : doubted) {
            inode.hasTrustedAttributes = false;
            inode.suspect();
        }
        return !doubted.isEmpty();
    }

    void compactSpool() {
        spool.compact(selectWithTop(inode -> !inode.attributes.isEmpty()).stream().map(inode -> inode.attributes).toList());
    }

    /** Fails if no snapshot can have the attributes. Only the exception's file, which goes to the log, names an entry. */
    void checkAttributes() throws IOException {
        long lengthBytes = 0;
        for (Inode inode : selectWithTop(each -> !each.attributes.isEmpty())) {
            if (inode.attributes.isMissing()) {
                throw new FileSystemException(Names.escape(pathOf(inode)), null, inode.attributes.problem());
            }
            lengthBytes += (long) inode.countNames() * inode.attributes.lengthBytes();
        }
        if (lengthBytes > Limits.MAX_ALL_ATTRIBUTES_BYTES) {
            // An ExceededException would discard the tree, and so cost a walk for each attempt.
            throw new IOException(Limits.tooManyAttributes().getMessage());
        }
    }

    private List<Inode> selectWithTop(Predicate<Inode> filter) {
        List<Inode> selected = inodes.select(filter);
        if (filter.test(top)) {
            selected.add(top);
        }
        return selected;
    }

    private byte[] pathOf(Inode inode) {
        return inode.name == null ? path : Names.join(pathOf(inode.name.parent), inode.name.bytes);
    }

    void takeEvents() {
        needsWalk |= !watches.drain();
        if (hadImageIds != owners.hasImageIds()) {
            // The same ACL has other stored ids now.
            hadImageIds = !hadImageIds;
            doubtAttributes(inode -> !inode.attributes.isEmpty());
        }
    }

    /** Makes the next scan examine everything. */
    void suspectAll() {
        top.needsListing = true;
        inodes.select(Directory.class::isInstance).forEach(directory -> ((Directory) directory).needsListing = true);
        needsWalk = false;
    }

    /** Suspects the files that processes hold, or held in the last pause. */
    void suspect(OpenFiles open) {
        heldInPause.forEach(number -> inodes.forEachFile(number, Inode::suspect));
        open.held().forEach(number -> inodes.forEachFile(number, Inode::suspect));
        needsWalk |= !open.isComplete();
        if (kind != FileSystemKind.WRITE_PROTECTING) {
            inodes.select(inode -> inode.isFile() && mayBeMapped(inode, open)).forEach(Inode::doubtContent);
        }
    }

    /** An asynchronous direct write sets the stamp when it is submitted, and may land after the pause. */
    void expectLateWrites(List<Inode> files, OpenFiles open, long nowNanos) {
        files.stream().filter(file -> open.mayBeWrittenLate(file.number) && nowNanos - file.ctimeNanos < MAX_WRITE_NANOS)
                .forEach(awaitingWrites::add);
    }

    /** Such files are read again until a reading has begun after their writes have landed. */
    void doubtLateWrites(long nowNanos) {
        awaitingWrites.forEach(Inode::doubtContent);
        awaitingWrites.removeIf(file -> nowNanos - file.ctimeNanos >= MAX_WRITE_NANOS);
    }

    boolean mayBeMapped(Inode file, OpenFiles open) {
        return open.mayBeMapped(file.number) || (kind == FileSystemKind.MEMORY && open.held().contains(file.number));
    }

    /** Records what has a name now. Returns null for a directory that seems to lie in itself, as during two moves. */
    Inode link(Directory parent, byte[] name, Stat stat, byte[] target) throws IOException {
        Inode inode = inodes.find(stat, target);
        Inode former = parent.children.get(name);
        if (inode == null) {
            inode = Inode.of(stat.mode(), stat.mtimeNanos(), target);
            inode.device = stat.device();
            inode.number = stat.inode();
            // A file that replaces another is often much like it.
            inode.content = inode.isFile() && former != null ? former.content : null;
            inodes.add(inode);
        }
        if (inode != former) {
            unlink(parent, name);
            if (inode instanceof Directory && inode.name != null) {
                if (parent.isWithin(inode)) {
                    return null;
                }
                unlink(inode.name.parent, inode.name.bytes);
            }
            parent.add(name, inode, heap);
            hasChanged = true;
        }
        update(inode, stat);
        return inode;
    }

    void update(Inode inode, Stat stat) {
        long lengthBytes = inode.isFile() ? stat.lengthBytes() : 0;
        long diskBytes = DiskUsage.entryBytes(stat.lengthBytes(), stat.allocatedBytes(), isOnXfs);
        if (inode.diskBytes != diskBytes) {
            // No snapshot has the blocks, so this alone is no change.
            inode.diskBytes = diskBytes;
            usage = null;
        }
        Owner owner = owners.ownerOf(stat);
        if (inode.lengthBytes != lengthBytes) {
            usage = null;
        } else if (inode.ctimeNanos == stat.ctimeNanos() && inode.mtimeNanos == stat.mtimeNanos() && inode.mode == stat.mode()
                && inode.owner.equals(owner)) {
            return;
        }
        inode.mode = stat.mode();
        // Most files share the object of the top.
        inode.owner = owner.equals(top.owner) ? top.owner : owner;
        inode.lengthBytes = lengthBytes;
        inode.mtimeNanos = stat.mtimeNanos();
        inode.ctimeNanos = stat.ctimeNanos();
        inode.trust = Inode.Trust.NONE;
        inode.hasTrustedAttributes = false;
        inode.isDone = false;
        hasChanged = true;
    }

    /** The inode stays known until {@link #forgetUnlinked}, because it may turn up under another name. */
    void unlink(Directory parent, byte[] name) {
        Inode inode = parent.remove(name, heap);
        if (inode != null) {
            unlinked.add(inode);
            hasChanged = true;
        }
    }

    boolean hasUnlinked() {
        return !unlinked.isEmpty();
    }

    /** Those that have another name become suspects: they may have been written under the lost one. */
    void forgetUnlinked() {
        for (Inode inode = unlinked.poll(); inode != null; inode = unlinked.poll()) {
            if (inode.name != null) {
                inode.suspect();
                continue;
            }
            inodes.remove(inode);
            usage = null;
            if (inode instanceof Directory directory) {
                watches.remove(directory);
                postponed.remove(directory);
                List.copyOf(directory.children.keySet()).forEach(name -> unlink(directory, name));
            }
        }
    }

    @Override
    public void close() {
        watches.close();
        heap.close();
        spool.close();
    }
}
