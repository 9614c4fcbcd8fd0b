package io.lazuli.volume.keeper;

import io.lazuli.fabric.volume.Volume;
import io.lazuli.fabric.volume.VolumeHome;
import java.util.Optional;

/** What a node's directory is to the volume's record. */
record DirectoryStatus(Kind kind, String reason) {

    enum Kind {
        /** The node holds the volume, and this is its directory. */
        OWN,
        /** The node holds the volume, but has no directory that it may use. */
        LOST,
        /** The node holds the volume, but has crashed while the directory was not synced. The newest snapshot outranks it. */
        UNSYNCED,
        /** The volume has gone on without it, and it may have writes that no snapshot has. */
        STRANDED,
        /** It is absent, or may be overwritten. */
        SPARE,
        /** It has the token of another node, whose data directory was copied or renamed. */
        FOREIGN
    }

    enum Content { MISSING, EMPTY, FILES }

    /** @param marker empty if it is missing or damaged */
    static DirectoryStatus of(Volume volume, String node, Optional<Marker> marker, Content content) {
        VolumeHome home = volume.home();
        Optional<Marker> current = marker.filter(found -> home.isHeld() && found.token().equals(home.token()));
        if (home.node().equals(node)) {
            String loss = loss(volume, current, content);
            return new DirectoryStatus(loss.isEmpty() ? Kind.OWN : Kind.LOST, loss);
        }
        if (current.isPresent()) {
            return new DirectoryStatus(Kind.FOREIGN, "");
        }
        boolean saved = content != Content.FILES || marker.filter(found -> isSaved(volume, found)).isPresent();
        return new DirectoryStatus(saved ? Kind.SPARE : Kind.STRANDED, "");
    }

    private static String loss(Volume volume, Optional<Marker> current, Content content) {
        if (content == Content.MISSING && current.filter(found -> found.state() == Marker.State.UNSEEDED).isEmpty()) {
            return "its directory is missing";
        }
        if (current.isEmpty()) {
            return "its directory lacks its token";
        }
        if (current.get().isBehind(volume)) {
            return "its directory is older than its newest snapshot";
        }
        boolean emptied = content == Content.EMPTY && current.get().state() == Marker.State.CLEAN
                && volume.newest().filter(newest -> newest.root().entries() > 0).isPresent();
        return emptied ? "its directory was emptied" : "";
    }

    private static boolean isSaved(Volume volume, Marker marker) {
        return switch (marker.state()) {
            case SPARE, UNSEEDED -> true;
            case DIRTY -> false;
            case CLEAN -> volume.history().damage().isEmpty()
                    && volume.history().snapshots().stream().anyMatch(one -> one.root().reference().equals(marker.reference()));
        };
    }
}
