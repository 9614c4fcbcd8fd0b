package io.lazuli.volume.snapshot;

import io.lazuli.host.ids.IdSpace;
import java.util.Optional;

/** The user and the group of a file, the same on every node: 0 is the node's own, and an image's id N is N + 1. */
record Owner(int user, int group) {

    static final int MAX_ID = IdSpace.IMAGE_IDS;
    static final Owner NODE = new Owner(0, 0);
    static final Owner IMAGE_ROOT = new Owner(1, 1);

    /** Most files share one object. */
    static Owner of(int user, int group) {
        return user == 0 && group == 0 ? NODE : new Owner(user, group);
    }

    /** Empty if no image has such ids. */
    static Optional<Owner> ofImage(long uid, long gid) {
        return uid >= 0 && uid < MAX_ID && gid >= 0 && gid < MAX_ID
                ? Optional.of(new Owner((int) uid + 1, (int) gid + 1)) : Optional.empty();
    }

    /** The node's user appears as root. */
    int imageUid() {
        return Math.max(0, user - 1);
    }

    int imageGid() {
        return Math.max(0, group - 1);
    }
}
