package io.lazuli.image.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.lazuli.api.ApiException;
import io.lazuli.packing.image.Blob;
import io.lazuli.packing.image.Digests;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class StoreRulesTest {

    private final UploadLimits limits = new UploadLimits(new ImageSettings(100, 150, 1_000, 1_000));

    @Test
    void eachProjectPaysOnceForEachOfItsBlobs() {
        assertEquals(Map.of("shop", 57L, "cart", 51L, "blog", 101L), ImageMeter.shares(List.of(
                using("shop", "red", blob(101), blob(7)), using("cart", "red", blob(101)), using("blog", "blue", blob(101)))));
    }

    @Test
    void aTouchOrAUseBeginsTheGraceAnew() {
        UnusedBlobs unused = new UnusedBlobs();
        ImageBlobs.Stored idle = new ImageBlobs.Stored(blob(1), "a", false);
        ImageBlobs.Stored used = new ImageBlobs.Stored(blob(2), "a", false);
        for (int round = 0; round < UnusedBlobs.ROUNDS_OF_GRACE; round++) {
            assertEquals(List.of(), unused.round(List.of(idle, used, new ImageBlobs.Stored(blob(3), "a", false)),
                    round == 1 ? Set.of(used.blob().digest()) : Set.of()));
        }

        assertEquals(List.of(idle), unused.round(List.of(idle, used, new ImageBlobs.Stored(blob(3), "b", false)), Set.of()));
    }

    @Test
    void aBlobNeedsADigestAndASizeWithinTheLimit() {
        limits.checkBlob(blob(100));
        assertRefused(413, () -> limits.checkBlob(blob(101)));
        assertRefused(400, () -> limits.checkBlob(new Blob(blob(1).digest(), -1)));
        assertRefused(400, () -> limits.checkBlob(new Blob("receipts/red", 1)));
        assertRefused(400, () -> limits.checkBlob(new Blob(null, 1)));
    }

    @Test
    void onlyUndeployedBytesCountTowardsTheLimitOfAProject() {
        List<UploadReceipts.Receipt> receipts = List.of(receipt(100, true), receipt(100, true), receipt(99, false));

        limits.checkUndeployed("red", receipts, List.of(blob(100), blob(50)));
        assertRefused(409, () -> limits.checkUndeployed("red", receipts, List.of(blob(51))));
        limits.checkUndeployed("red", List.of(receipt(100, true), receipt(99, true)), List.of(blob(99)));
    }

    @Test
    void oneProjectCannotTakeAllUploadsOfANode() {
        for (int upload = 0; upload < UploadLimits.MAX_UPLOADS_PER_PROJECT; upload++) {
            limits.acquire("red");
        }

        assertRefused(503, () -> limits.acquire("red"));
        limits.acquire("blue");
        limits.release("red");
        limits.acquire("red");
    }

    @Test
    void aFullDiskIsToldApartFromABusyCloud() {
        Map.of(StorageErrorCode.INSUFFICIENT_STORAGE, 507, StorageErrorCode.SERVER_BUSY, 503)
                .forEach((error, status) -> assertRefused(status, () -> StoreErrors.explained(() -> {
                    throw new StorageException(error);
                })));
    }

    private static void assertRefused(int status, Executable call) {
        assertEquals(status, assertThrows(ApiException.class, call).status());
    }

    private static Blob blob(int sizeBytes) {
        return Digests.blobOf(new byte[sizeBytes]);
    }

    private static UploadReceipts.Receipt receipt(int sizeBytes, boolean pending) {
        return new UploadReceipts.Receipt("", "", blob(sizeBytes), pending, 0);
    }

    private static DeploymentImages using(String name, String project, Blob... blobs) {
        DeploymentImages.Used used =
                new DeploymentImages.Used(new DeploymentImages.Pinned("app", "", Map.of()), Set.of(blobs), List.of(1), true);
        return new DeploymentImages(name, project, List.of(used, used), Optional.empty());
    }
}
