package io.lazuli.volume.store;

import java.util.List;
import java.util.Map;
import java.util.Set;

/** The packs of all volumes, for those who clear them away. The methods block, and throw what the blob service fails with. */
public interface PackInventory extends VolumePacks {

    /** The ids of the volumes that have or had packs, until they are erased. */
    Set<String> volumeIds();

    /** The length of each pack of a volume, by its name. */
    Map<String, Long> list(String volumeId);

    void delete(String volumeId, String pack);

    /** As {@link #delete} for each of them, and faster. */
    default void deleteAll(String volumeId, List<String> packs) {
        packs.forEach(pack -> delete(volumeId, pack));
    }

    /** Deletes all packs of a volume. */
    void erase(String volumeId);
}
