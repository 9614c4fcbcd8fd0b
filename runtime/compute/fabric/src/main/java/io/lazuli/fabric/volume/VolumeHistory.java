package io.lazuli.fabric.volume;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A volume's snapshots, and what guards their packs.
 *
 * @param snapshots the oldest first
 * @param sequence grows with each attempt at a snapshot that has ended, and while a node holds the volume only by that node. It
 *     tags its packs with the next value, so a pack with a tag up to this one is garbage unless a snapshot names it
 * @param uploads when each of the other uploads under way began, by the tag of its packs. One may add its snapshot or order only
 *     while it is listed
 * @param damage why the newest snapshot cannot be read; empty if that is not known. The next one then stores all files again
 * @param storedBytes of all packs, as last counted
 * @param unreadableNumber of the snapshot whose damage has stopped the last collection of packs, or 0
 */
public record VolumeHistory(
        List<Snapshot> snapshots, long lastNumber, long sequence, Map<String, Long> uploads, String damage, long storedBytes,
        long unreadableNumber) {

    public static final VolumeHistory NONE = new VolumeHistory(List.of(), 0, 0, Map.of(), "", 0, 0);

    public VolumeHistory {
        snapshots = List.copyOf(snapshots);
        uploads = Map.copyOf(uploads);
    }

    VolumeHistory append(Snapshot snapshot) {
        List<Snapshot> all = Stream.concat(snapshots.stream(), Stream.of(snapshot.numbered(lastNumber + 1))).toList();
        return new VolumeHistory(all, lastNumber + 1, sequence, uploads, damage, storedBytes, unreadableNumber);
    }

    /** Without a head, which stays as an ordinary snapshot. */
    public VolumeHistory withHeadKept() {
        return withSnapshots(snapshots.stream().map(Snapshot::kept).toList());
    }

    /**
     * Makes room for the next head. The present one stays if it is the last of its interval. That goes by the time alone, so all
     * volumes of a group keep the same instants.
     */
    public VolumeHistory beforeHeadAt(long atMillis, long intervalMillis) {
        return withSnapshots(snapshots.stream().filter(one -> one.cause() != Snapshot.Cause.HEAD
                || Math.floorDiv(one.atMillis(), intervalMillis) != Math.floorDiv(atMillis, intervalMillis)).toList())
                .withHeadKept();
    }

    public VolumeHistory withUpload(String tag, long nowMillis) {
        Map<String, Long> all = new HashMap<>(uploads);
        all.put(tag, nowMillis);
        return new VolumeHistory(snapshots, lastNumber, sequence, all, damage, storedBytes, unreadableNumber);
    }

    public VolumeHistory withoutUpload(String tag) {
        Map<String, Long> all = new HashMap<>(uploads);
        all.remove(tag);
        return new VolumeHistory(snapshots, lastNumber, sequence, all, damage, storedBytes, unreadableNumber);
    }

    public VolumeHistory withSnapshots(List<Snapshot> other) {
        return new VolumeHistory(other, lastNumber, sequence, uploads, damage, storedBytes, unreadableNumber);
    }

    public VolumeHistory withSequence(long other) {
        return new VolumeHistory(snapshots, lastNumber, other, uploads, damage, storedBytes, unreadableNumber);
    }

    public VolumeHistory withDamage(String other) {
        return new VolumeHistory(snapshots, lastNumber, sequence, uploads, other, storedBytes, unreadableNumber);
    }

    public VolumeHistory withStoredBytes(long other) {
        return new VolumeHistory(snapshots, lastNumber, sequence, uploads, damage, other, unreadableNumber);
    }

    public VolumeHistory withUnreadableNumber(long other) {
        return new VolumeHistory(snapshots, lastNumber, sequence, uploads, damage, storedBytes, other);
    }
}
