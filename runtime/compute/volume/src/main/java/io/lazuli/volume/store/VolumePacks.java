package io.lazuli.volume.store;

import io.lazuli.volume.snapshot.PackStore;
import java.util.UUID;

/** Where the packs of all volumes are. Every node has it. A pack's name is its tag, a hyphen and a random part. */
public interface VolumePacks {

    /** @param tag of the packs that are put: a sequence number of the holder, or a {@link #newUploadTag} */
    PackStore of(String volumeId, String tag);

    /** For a caller that only reads. */
    default PackStore of(String volumeId) {
        return of(volumeId, "0");
    }

    static String newUploadTag() {
        return "u" + Long.toUnsignedString(UUID.randomUUID().getLeastSignificantBits(), Character.MAX_RADIX);
    }
}
