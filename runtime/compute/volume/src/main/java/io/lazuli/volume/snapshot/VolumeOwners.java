package io.lazuli.volume.snapshot;

import io.lazuli.host.ids.IdSpace;
import io.lazuli.host.ids.OwnedFiles;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.kernel.ids.IdMap;
import io.lazuli.volume.snapshot.linux.Descriptor;
import io.lazuli.volume.snapshot.linux.FileBroker;
import io.lazuli.volume.snapshot.linux.Libc;
import io.lazuli.volume.snapshot.linux.Stat;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Whether the files of one directory can belong to the ids of images. A note beside the directory names the node's subordinate
 * ids before any file gets one, so that they are never read as other ids. Without the note, all counts as the node's own, and no
 * process is started. Any thread; it blocks.
 */
public final class VolumeOwners {

    private record Ids(IdMap users, IdMap groups) {

        static Optional<Ids> ofNode() throws IOException {
            IdSpace space = IdSpace.get();
            return space.hasSubordinateIds() ? Optional.of(new Ids(space.users(), space.groups())) : Optional.empty();
        }

        static Ids withoutImages() {
            return new Ids(new IdMap(Libc.userId(), List.of()), new IdMap(Libc.groupId(), List.of()));
        }

        /** It is stored. */
        String text() {
            return "user ids " + textOf(users) + " and group ids " + textOf(groups);
        }

        private static String textOf(IdMap map) {
            return map.subordinate().stream().map(range -> range.first() + ":" + range.count()).collect(Collectors.joining(","));
        }
    }

    private final Path note;
    private final Descriptor paths = Descriptor.paths(() -> usesBroker() ? broker() : Optional.empty());
    private volatile Optional<Ids> ids = Optional.empty();

    public VolumeOwners(Path note) {
        this.note = note;
    }

    /** Reads the note. Returns why this node cannot use the files, if it has other ids now. */
    public synchronized Optional<String> problem() throws IOException {
        String noted;
        try {
            noted = Files.readString(note, StandardCharsets.ISO_8859_1).strip();
        } catch (NoSuchFileException none) {
            ids = Optional.empty();
            return Optional.empty();
        }
        Optional<Ids> present = Ids.ofNode();
        if (present.filter(found -> found.text().equals(noted)).isPresent()) {
            ids = present;
            return Optional.empty();
        }
        // The usual remedy names a free range, which may be another one.
        String remedy = "put the former into /etc/subuid and /etc/subgid";
        return Optional.of("its files are intact and need exactly the " + noted.replaceAll("[^ -~]", "?") + ", but " + present
                .map(other -> "the node has the " + other.text() + "; " + remedy + ", then stop the node and start it again")
                .orElseGet(() -> IdSpace.get().problem().replaceFirst("run 'sudo usermod[^']*'", remedy)));
    }

    /** Reads the note, and fails with the {@link #problem}. */
    public void check() throws IOException {
        Optional<String> problem = problem();
        if (problem.isPresent()) {
            throw new IOException(problem.get());
        }
    }

    /** Comes before an image gets the directory. Without subordinate ids its files stay the node's. */
    public synchronized void allowImageIds() throws IOException {
        check();
        Optional<Ids> present = Ids.ofNode();
        if (ids.isEmpty() && present.isPresent()) {
            DurableFiles.replace(note, present.get().text() + "\n");
            ids = present;
        }
    }

    void requireImageIds() throws IOException {
        allowImageIds();
        if (ids.isEmpty()) {
            throw new IOException("the snapshot's files belong to the users of an image, but " + IdSpace.get().problem());
        }
    }

    /** Gives all files to the node's user, durably. It comes before a program without an image gets the directory. */
    public void reclaim(Path data) throws IOException {
        check();
        if (ids.isPresent()) {
            OwnedFiles.reclaimTree(data);
            Index.sync(data);
            Files.deleteIfExists(note);
            DurableFiles.sync(note.getParent());
            check();
        }
    }

    /** The words before a command that shall read all files and keep their owners. */
    public List<String> commandPrefix() throws IOException {
        Libc.load();
        return problem().isEmpty() && usesBroker() ? IdSpace.get().enter() : List.of();
    }

    /** False if the files have ids that only root can reach now. */
    public boolean isWithinReach() throws IOException {
        Libc.load();
        return Libc.isRoot() || problem().isEmpty();
    }

    /** Empty if the node needs none, or can have none. */
    static Optional<FileBroker> broker() {
        return !Libc.isRoot() && IdSpace.get().hasSubordinateIds() ? Optional.of(FileBroker.OF_JVM) : Optional.empty();
    }

    boolean usesBroker() {
        return ids.isPresent() && !Libc.isRoot();
    }

    Descriptor paths() {
        return paths;
    }

    Owner ownerOf(Stat stat) {
        Optional<Ids> known = ids;
        return known.isEmpty() ? Owner.NODE
                : Owner.of(storedId(known.get().users, stat.uid()), storedId(known.get().groups, stat.gid()));
    }

    void setOwner(Descriptor parent, byte[] name, Owner owner) throws IOException {
        if (hasImageIds()) {
            try (Descriptor inode = parent.openPath(name)) {
                setOwner(inode, owner);
            }
        }
    }

    void setOwner(Descriptor inode, Owner owner) throws IOException {
        Optional<Ids> known = ids;
        if (usesBroker()) {
            inode.setOwner(owner.user(), owner.group());
        } else if (known.isPresent()) {
            inode.setOwner(machineId(known.get().users, owner.user()), machineId(known.get().groups, owner.group()));
        }
    }

    boolean hasImageIds() {
        return ids.isPresent();
    }

    /** Translates the ids of the machine into those of snapshots. */
    Acl toStored(Acl acl) {
        Ids known = ids.orElseGet(Ids::withoutImages);
        return acl.mapIds(id -> storedAclId(known.users, id), id -> storedAclId(known.groups, id));
    }

    /** The reverse. For the ids of images it comes after {@link #requireImageIds}. */
    Acl toMachine(Acl acl) {
        Ids known = ids.orElseGet(Ids::withoutImages);
        return acl.mapIds(id -> machineAclId(known.users, id), id -> machineAclId(known.groups, id));
    }

    private static long storedAclId(IdMap map, long machineId) {
        int owner = storedId(map, (int) machineId);
        return owner > 0 || machineId == map.own() ? owner : Acl.FIRST_MACHINE_ID + machineId;
    }

    private static long machineAclId(IdMap map, long storedId) {
        return storedId >= Acl.FIRST_MACHINE_ID ? storedId - Acl.FIRST_MACHINE_ID
                : Integer.toUnsignedLong(machineId(map, (int) storedId));
    }

    private static int storedId(IdMap map, int machineId) {
        return map.toImage(Integer.toUnsignedLong(machineId)).orElse(-1) + 1;
    }

    private static int machineId(IdMap map, int storedId) {
        return (int) (storedId == 0 ? map.own() : map.toMachine(storedId - 1));
    }
}
