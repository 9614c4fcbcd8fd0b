package io.lazuli.volume.keeper;

import io.lazuli.fabric.volume.SnapshotRoot;
import io.lazuli.fabric.volume.Volume;

/**
 * What a node knows of its directory of a volume. The names of the components are stored.
 *
 * @param name of the volume, for a person who finds the directory
 * @param sequence never below that of the volume's record, unless the directory was put back from an old copy
 * @param reference of the snapshot that a clean directory equals
 */
record Marker(String name, String token, long sequence, State state, String reference) {

    enum State {
        /** It is being restored or was given up, and has nothing that the snapshots lack. */
        SPARE,
        /** It belongs to a new volume, and does not have its first files yet. */
        UNSEEDED,
        CLEAN,
        /** A program may have written since the last snapshot. */
        DIRTY
    }

    static Marker spare(Volume volume) {
        return new Marker(volume.fullName(), "", 0, State.SPARE, "");
    }

    Marker at(long otherSequence) {
        return new Marker(name, token, otherSequence, state, reference);
    }

    /** A volume gets another name when it changes hands. */
    Marker named(String other) {
        return new Marker(other, token, sequence, state, reference);
    }

    Marker dirty() {
        return new Marker(name, token, sequence, State.DIRTY, "");
    }

    Marker clean(SnapshotRoot root) {
        return new Marker(name, token, sequence, State.CLEAN, root.reference());
    }
}
