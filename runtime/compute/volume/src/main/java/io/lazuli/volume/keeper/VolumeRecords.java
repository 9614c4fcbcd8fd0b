package io.lazuli.volume.keeper;

import io.lazuli.fabric.volume.Snapshot;
import io.lazuli.fabric.volume.SnapshotRoot;
import io.lazuli.fabric.volume.Volume;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.volume.snapshot.SnapshotDamagedException;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** The records of one unit's volumes as its keeper has last read them, with their directories. It blocks. */
final class VolumeRecords {

    private final KeeperContext context;
    private final InstanceKey instance;
    private final Map<String, LocalVolume> locals = new HashMap<>();
    private final Map<String, DirectoryStatus> statuses = new HashMap<>();
    private final Set<String> locked = new HashSet<>();
    private List<Volume> volumes = List.of();

    VolumeRecords(KeeperContext context, InstanceKey instance) {
        this.context = context;
        this.instance = instance;
    }

    void read() {
        take(context.catalog().ofUnit(instance));
    }

    void updateAll(UnaryOperator<List<Volume>> change) {
        take(context.catalog().updateUnit(instance, change));
    }

    /** Returns the record afterwards. */
    Volume update(Volume volume, UnaryOperator<Volume> change) {
        updateAll(all -> all.stream().map(one -> one.id().equals(volume.id()) ? change.apply(one) : one).toList());
        return volumes.stream().filter(one -> one.id().equals(volume.id())).findAny()
                .orElse(volume.withRetention(Volume.Retention.DELETED));
    }

    /** Changes nothing if the volume has another holder by now. */
    void updateFenced(Volume volume, UnaryOperator<Volume> change) {
        update(volume, now -> now.home().token().equals(volume.home().token()) ? change.apply(now) : now);
    }

    /** Its holder then stores all files again. */
    void noteDamage(Volume volume, SnapshotDamagedException damage) {
        update(volume, now -> rootOf(now).equals(rootOf(volume))
                ? now.withHistory(now.history().withDamage(Retries.describe(damage))) : now);
    }

    static Optional<SnapshotRoot> rootOf(Volume volume) {
        return volume.newest().map(Snapshot::root);
    }

    /** After a marker has changed. */
    void inspectAgain() {
        take(volumes);
    }

    private void take(List<Volume> found) {
        volumes = found;
        statuses.clear();
        found.forEach(volume -> statuses.put(volume.id(), inspect(volume)));
        Set.copyOf(locals.keySet()).stream().filter(id -> !statuses.containsKey(id)).forEach(id -> locals.remove(id).close());
    }

    /** A directory that cannot be read is neither used nor overwritten. */
    private DirectoryStatus inspect(Volume volume) {
        if (!context.locks().tryLock(volume.id(), this)) {
            return new DirectoryStatus(DirectoryStatus.Kind.FOREIGN, "");
        }
        locked.add(volume.id());
        try {
            return local(volume).statusFor(volume, context.node());
        } catch (IOException | DirectoryIteratorException e) {
            boolean held = volume.home().node().equals(context.node());
            return new DirectoryStatus(held ? DirectoryStatus.Kind.LOST : DirectoryStatus.Kind.STRANDED,
                    "its directory cannot be read (" + Retries.describe(e) + ")");
        }
    }

    /** A recovery may have lost the record of a directory. Its program must not start on an empty one beside it. */
    void requireNoOrphanOf(Volume added, List<Volume> ofDeployment) throws IOException {
        for (Path top : LocalVolume.allIn(context.directory())) {
            if (ofDeployment.stream().noneMatch(known -> top.endsWith(known.id()))
                    && new LocalVolume(top).marker().filter(marker -> marker.name().equals(added.fullName())).isPresent()) {
                throw new IOException(context.node() + " has a volume of this name that the cloud does not know;"
                        + " 'lazuli status' says what to do");
            }
        }
    }

    /** Whether no other keeper of the node has its directory. */
    boolean isLocked(Volume volume) {
        return locked.contains(volume.id());
    }

    boolean awaitsLock() {
        return !volumes.stream().allMatch(this::isLocked);
    }

    /** Gives up the directories whose records have gone to other keepers, unless a program still uses them. */
    void unlockFormer(Predicate<String> isUsed) {
        unlock(id -> !statuses.containsKey(id) && !isUsed.test(id));
    }

    private void unlock(Predicate<String> wanted) {
        for (String id : locked.stream().filter(wanted).toList()) {
            Optional.ofNullable(locals.remove(id)).ifPresent(LocalVolume::close);
            locked.remove(id);
            context.locks().unlock(id, this);
        }
    }

    List<Volume> all() {
        return volumes;
    }

    /** Those that are not deleted. */
    List<Volume> having(DirectoryStatus.Kind kind) {
        return volumes.stream().filter(volume -> !volume.isDeleted() && status(volume).kind() == kind).toList();
    }

    List<Volume> own() {
        return having(DirectoryStatus.Kind.OWN);
    }

    DirectoryStatus status(Volume volume) {
        return statuses.getOrDefault(volume.id(), new DirectoryStatus(DirectoryStatus.Kind.FOREIGN, ""));
    }

    LocalVolume local(Volume volume) {
        return locals.computeIfAbsent(volume.id(),
                id -> new LocalVolume(context.directory().resolve(id), context.level(), context.life().process()));
    }

    /** Gives up all directories. No pass may run. */
    void close() {
        unlock(id -> true);
    }
}
