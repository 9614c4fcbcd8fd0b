package io.lazuli.volume.keeper;

import io.lazuli.fabric.volume.Snapshot;
import io.lazuli.fabric.volume.Snapshot.Cause;
import io.lazuli.fabric.volume.SnapshotRoot;
import io.lazuli.fabric.volume.Volume;
import io.lazuli.fabric.volume.VolumeHome.Move;
import io.lazuli.host.ids.IdSpace;
import io.lazuli.volume.snapshot.SnapshotDamagedException;
import io.lazuli.volume.snapshot.SnapshotReader;
import io.lazuli.volume.snapshot.TrackedDirectory;
import io.lazuli.volume.store.VolumePacks;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Works on the directories of volumes that its node does not hold: claims, copies ahead, and clears away. Part of a keeper. */
final class VolumeFetcher {

    private static final Logger LOG = LoggerFactory.getLogger(VolumeFetcher.class);

    private final KeeperContext context;
    private final VolumeRecords records;
    private final VolumeUsers users;
    private final String node;
    private final Map<String, SnapshotRoot> copiedAhead = new HashMap<>();

    VolumeFetcher(KeeperContext context, VolumeRecords records, VolumeUsers users) {
        this.context = context;
        this.records = records;
        this.users = users;
        this.node = context.node();
    }

    /** The directory is complete before the record names its token. */
    void claim(Volume wanted) throws IOException {
        // This write also fences an earlier claim whose outcome is unknown.
        Volume volume = records.update(wanted, now -> now.home().isHeld() ? now : now.withHome(now.home().withDirectoryOn(node))
                .withHistory(now.history().withSequence(now.history().sequence() + 1)));
        if (volume.home().isHeld() || !isSpare(volume)) {
            return;
        }
        copiedAhead.remove(volume.id());
        Optional<SnapshotRoot> root = fetch(volume, VolumeRecords.rootOf(volume));
        long sequence = records.update(volume, UnaryOperator.identity()).history().sequence();
        Marker marker = new Marker(volume.fullName(), context.ids().get().toString(), sequence, Marker.State.UNSEEDED, "");
        LocalVolume local = records.local(volume);
        long usedBytes = root.isEmpty() ? 0 : local.usedBytes(volume, local.tracked(volume).lastUsage());
        local.mark(root.map(marker::clean).orElse(marker));
        records.update(volume, now -> now.home().isHeld() || now.history().sequence() != sequence
                || !VolumeRecords.rootOf(now).equals(root) || isPromisedElsewhere(now) ? now
                : now.withHome(now.home().claimedBy(node, marker.token())).withHistory(now.history().withHeadKept())
                        .withProtection(protection -> protection.claimedBy(node))
                        .withUsage(new Volume.Usage(usedBytes, 0, 0, "")));
    }

    /** A former holder may still have its assignment, and must not take the volume back from its standby. */
    boolean isPromisedElsewhere(Volume volume) {
        String target = volume.home().moveTarget();
        return volume.protection().automatic() && !target.isEmpty() && !target.equals(node);
    }

    /** Follows the snapshots of a volume that moves here or has its standby here, and tells when it has a whole copy. */
    void copyAhead(Volume moving) throws IOException {
        Volume volume = moving.home().directories().contains(node) ? moving
                : records.update(moving, now -> now.withHome(now.home().withDirectoryOn(node)));
        if (!isSpare(volume) || !volume.home().isHeld() || !volume.history().damage().isEmpty()) {
            return;
        }
        Optional<SnapshotRoot> kept = volume.newestKept().or(volume::newest).map(Snapshot::root);
        if (!kept.equals(Optional.ofNullable(copiedAhead.get(volume.id())))) {
            fetch(volume, kept).ifPresent(root -> copiedAhead.put(volume.id(), root));
        }
        if (!copied(volume).equals(volume)) {
            records.updateFenced(volume, this::copied);
        }
    }

    private Volume copied(Volume volume) {
        boolean awaited = volume.home().move() == Move.COPYING_AHEAD && volume.home().moveTarget().equals(node);
        return (awaited ? volume.withHome(volume.home().withMove(Move.RELEASING)) : volume)
                .withProtection(protection -> copiedAhead.containsKey(volume.id()) ? protection.warmOn(node) : protection);
    }

    private boolean isSpare(Volume volume) {
        return !volume.isDeleted() && records.status(volume).kind() == DirectoryStatus.Kind.SPARE;
    }

    private Optional<SnapshotRoot> fetch(Volume volume, Optional<SnapshotRoot> root) throws IOException {
        LocalVolume local = records.local(volume);
        requireReplaceable(volume);
        if (root.isEmpty() || local.marker().isEmpty() || !Files.isDirectory(local.data())
                || local.owners().problem().isPresent()) {
            local.delete();
        }
        local.mark(Marker.spare(volume));
        try {
            if (root.isPresent()) {
                local.tracked(volume).restore(context.packs().of(volume.id()), root.get());
            }
            return root;
        } catch (SnapshotDamagedException e) {
            if (root.equals(VolumeRecords.rootOf(volume))) {
                records.noteDamage(volume, e);
            }
            throw e;
        }
    }

    /** A directory waits for the node's subordinate ids if its snapshot needs some too. It may be the last sound copy. */
    void requireReplaceable(Volume volume) throws IOException {
        Optional<String> problem = records.local(volume).owners().problem();
        Optional<SnapshotRoot> root = VolumeRecords.rootOf(volume);
        if (problem.isPresent() && root.isPresent() && !IdSpace.get().hasSubordinateIds()
                && new SnapshotReader(context.packs().of(volume.id()), root.get()).hasOwners()) {
            throw new IOException(problem.get());
        }
    }

    /**
     * Stores a stranded directory whole, because it may be the last sound copy. Of a durable volume it stores only what the
     * newest snapshot lacks, which is often nothing, because every crash strands one and its instance waits meanwhile.
     */
    void salvage(Volume volume) throws IOException {
        LocalVolume local = records.local(volume);
        String requestId = "stranded-" + local.marker().map(marker -> marker.token() + "-" + marker.sequence())
                .orElseGet(() -> context.ids().get().toString());
        if (volume.history().snapshots().stream().noneMatch(one -> one.requestId().equals(requestId))) {
            String tag = VolumePacks.newUploadTag();
            Volume listed =
                    records.update(volume, now -> now.withHistory(now.history().withUpload(tag, context.clock().epochMillis())));
            Optional<SnapshotRoot> base = VolumeRecords.rootOf(listed)
                    .filter(any -> listed.protection().durable() && listed.history().damage().isEmpty());
            try {
                local.close();
                var source = new TrackedDirectory.Source(local.tracked(volume), context.packs().of(volume.id(), tag), base);
                SnapshotRoot root = TrackedDirectory.capture(List.of(source), users).getFirst();
                Snapshot kept = Snapshot.of(context.clock().epochMillis(), Cause.STRANDED, root, requestId, "left on " + node);
                records.update(volume, now -> {
                    if (!now.history().uploads().containsKey(tag)) {
                        throw new IllegalStateException("the upload has taken too long");
                    }
                    Volume done = now.withHistory(now.history().withoutUpload(tag));
                    return base.equals(Optional.of(root)) ? done : done.append(kept);
                });
            } finally {
                records.update(volume, now -> now.withHistory(now.history().withoutUpload(tag)));
            }
            LOG.info("What this node had of volume {} is now in its snapshots", volume.fullName());
        }
        local.mark(Marker.spare(volume));
        records.inspectAgain();
    }

    void discard(Volume volume) throws IOException {
        copiedAhead.remove(volume.id());
        records.local(volume).delete();
        records.update(volume, now -> now.withHome(now.home().withoutDirectoryOn(node)));
    }
}
