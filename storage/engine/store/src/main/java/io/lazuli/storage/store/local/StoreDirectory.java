package io.lazuli.storage.store.local;

import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.files.DamagedFileException;
import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.storage.store.disk.Ballast;
import io.lazuli.storage.store.disk.DiskCapacity;
import io.lazuli.storage.store.local.SetAsideReplicas.Cause;
import io.lazuli.storage.store.raft.RaftGroup.RaftPeer;
import io.lazuli.storage.store.raft.StoredSnapshot;
import io.lazuli.storage.store.raft.transport.Starts;
import io.lazuli.storage.store.replica.ReplicaHome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/**
 * The directory of one node's store. Everything here blocks, and works on replicas that are not open.
 *
 * <pre>
 * group-K/                {@link ReplicaHome}
 * dropped-K/              what is left of a replica that is being deleted
 * outdated-K/, damaged-K/, diverged-K-N/   {@link SetAsideReplicas}
 * starts                  {@link Starts}
 * recovered               from the end of a recovery until the first start, which knows the node's address
 * </pre>
 */
public record StoreDirectory(Path path) {

    private static final String GROUP = "group-";
    private static final String DROPPED = "dropped-";
    private static final String RECOVERED = "recovered";
    private static final String OUTDATED_REASON = "the store is an older copy than the one that other nodes know";

    /**
     * Counts this start of the store, for which the ballast makes room on a full disk. A former start may have heard that the
     * store is an older copy, and ended before its replicas were out of use. Then they are taken out of use now.
     * Call it before the Raft port and {@link StoreNode#start} open anything.
     *
     * @param capacity of the disk that the directory lies on
     * @param alone whether this node knows no other that could have a copy. If it knows one, damage to the file of starts sets
     *     all replicas aside, because they may be an older copy
     */
    public Starts countStart(DiskCapacity capacity, FormatLevel level, boolean alone) throws IOException {
        DiskSpaceMonitor.makeRoom(capacity, ballast(capacity));
        Path file = path.resolve(Starts.FILE);
        SetAsideReplicas aside = new SetAsideReplicas(path, new StoreDamage());
        Starts starts;
        try {
            if (Files.notExists(file) && groups().stream().map(this::home).anyMatch(ReplicaHome::isMarked)) {
                throw new DamagedFileException(file, "it is missing");
            }
            starts = Starts.raise(path, level);
        } catch (DamagedFileException damage) {
            if (alone) {
                throw damage;
            }
            setAllAside(aside, Cause.DAMAGED, damage.getMessage());
            Files.deleteIfExists(file);
            starts = Starts.raise(path, level);
        }
        if (starts.isOutdated()) {
            setOutdatedAside(aside, starts);
        }
        return starts;
    }

    /** Where the replica of the group is, or would be. */
    public ReplicaHome home(int group) {
        return new ReplicaHome(path.resolve(GROUP + group));
    }

    /** Tells the next start that the replicas have no voter yet. */
    public void markRecovered() throws IOException {
        DurableFiles.replace(path.resolve(RECOVERED), "");
    }

    /** Makes the node that starts a recovered store the only voter of each group. Does nothing to any other store. */
    void adoptRecovered(RaftPeer self) throws IOException {
        Path mark = path.resolve(RECOVERED);
        if (!Files.exists(mark)) {
            return;
        }
        for (int group : groups()) {
            StoredSnapshot.nameVoter(home(group).raft(), self);
        }
        Files.delete(mark);
        DurableFiles.sync(path);
    }

    /** The groups that have a directory here. Its creation may have been interrupted. */
    List<Integer> groups() throws IOException {
        return DurableFiles.list(path).stream().map(kept -> kept.getFileName().toString())
                .filter(name -> name.matches(GROUP + "[0-9]+"))
                .map(name -> Integer.parseInt(name.substring(GROUP.length()))).toList();
    }

    Ballast ballast(DiskCapacity capacity) {
        return new Ballast(path, DiskSpaceMonitor.ballastBytes(capacity.reserveBytes()));
    }

    /** Takes all replicas out of use, and makes the store another one to its peers. */
    void setOutdatedAside(SetAsideReplicas aside, Starts starts) throws IOException {
        setAllAside(aside, Cause.OUTDATED, OUTDATED_REASON);
        starts.renew();
    }

    private void setAllAside(SetAsideReplicas aside, Cause cause, String reason) throws IOException {
        for (int group : groups()) {
            aside.setAside(group, home(group).directory(), cause, reason);
        }
    }

    /** Deletes a replica. It is renamed first, so that no part of it is ever opened again. */
    void drop(int group) throws IOException {
        Path dropped = path.resolve(DROPPED + group);
        DurableFiles.deleteTree(dropped);
        Files.move(home(group).directory(), dropped, StandardCopyOption.ATOMIC_MOVE);
        DurableFiles.sync(path);
        DurableFiles.deleteTree(dropped);
    }

    /** Finishes each {@link #drop} that a crash interrupted. */
    void finishDrops() throws IOException {
        for (Path kept : DurableFiles.list(path)) {
            if (kept.getFileName().toString().startsWith(DROPPED)) {
                DurableFiles.deleteTree(kept);
            }
        }
    }
}
