package io.lazuli.volume.routes;

import io.lazuli.api.ApiException;
import io.lazuli.fabric.api.FabricService;
import io.lazuli.fabric.volume.VolumeCatalog;
import io.lazuli.fabric.volume.VolumeShares;
import io.lazuli.kernel.Blocking;
import io.lazuli.service.projects.StorageKind;
import io.lazuli.service.projects.StorageQuotas;
import java.util.Map;

/**
 * Refuses snapshots by hand in a project that has reached its quota. Such a snapshot stores nothing that an automatic one would
 * not, and only keeps it longer. So requests at the same time need no order. Methods block.
 */
record SnapshotQuota(StorageQuotas.Source quotas, VolumeCatalog catalog, FabricService fabric) {

    void check(String project) {
        long limitBytes = Blocking.await(quotas.of(project)).limit(StorageKind.SNAPSHOT_BYTES);
        long usedBytes = limitBytes == 0 ? 0 : usedBytes().getOrDefault(project, 0L);
        if (limitBytes != 0 && usedBytes >= limitBytes) {
            throw new ApiException(409, "QuotaExceeded", StorageKind.SNAPSHOT_BYTES.refusal(project, usedBytes, limitBytes,
                    "automatic ones go on. To take one by hand, delete others with 'lazuli volume delete VOLUME --snapshot N', "
                            + "which frees their space within an hour"));
        }
    }

    /** By project. */
    Map<String, Long> usedBytes() {
        return VolumeShares.snapshotBytes(catalog.all(), Blocking.await(fabric.holdings()));
    }
}
