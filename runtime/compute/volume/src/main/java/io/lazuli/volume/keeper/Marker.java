package io.lazuli.volume.keeper;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.lazuli.fabric.volume.SnapshotRoot;
import io.lazuli.fabric.volume.Volume;
import java.util.Objects;

/**
 * What a node knows of its directory of a volume. The names of the components are stored.
 *
 * @param name of the volume, for a person who finds the directory
 * @param sequence never below that of the volume's record, unless the directory was put back from an old copy
 * @param reference of the snapshot that a clean directory equals
 * @param unsyncedBy the process that takes snapshots without syncing the directory or advancing the sequence; empty if none
 *     does. After that process's end the disk may lack what a snapshot has, or have a mix that no kill would leave
 */
record Marker(String name, String token, long sequence, State state, String reference,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String unsyncedBy) {

    enum State {
        /** It is being restored or was given up, and has nothing that the snapshots lack. */
        SPARE,
        /** It belongs to a new volume, and does not have its first files yet. */
        UNSEEDED,
        CLEAN,
        /** A program may have written since the last snapshot. */
        DIRTY
    }

    Marker {
        // Earlier releases store none.
        unsyncedBy = Objects.requireNonNullElse(unsyncedBy, "");
    }

    Marker(String name, String token, long sequence, State state, String reference) {
        this(name, token, sequence, state, reference, "");
    }

    static Marker spare(Volume volume) {
        return new Marker(volume.fullName(), "", 0, State.SPARE, "");
    }

    /** A volume gets another name when it changes hands. */
    Marker named(String other) {
        return new Marker(other, token, sequence, state, reference, unsyncedBy);
    }

    Marker dirty() {
        return new Marker(name, token, sequence, State.DIRTY, "", unsyncedBy);
    }

    boolean isUnsynced() {
        return !unsyncedBy.isEmpty();
    }

    Marker unsynced(String process) {
        return new Marker(name, token, sequence, state, reference, process);
    }

    /** The disk has all of the directory, and the record has at most this sequence. */
    Marker synced(long recordSequence) {
        return new Marker(name, token, Math.max(sequence, recordSequence), state, reference);
    }

    /** Whether the directory may be an old copy. */
    boolean isBehind(Volume volume) {
        return !isUnsynced() && sequence < volume.history().sequence();
    }

    Marker clean(SnapshotRoot root) {
        return new Marker(name, token, sequence, State.CLEAN, root.reference(), unsyncedBy);
    }
}
