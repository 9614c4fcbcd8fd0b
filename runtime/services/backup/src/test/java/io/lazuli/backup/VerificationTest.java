package io.lazuli.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.backup.TransferJson;
import io.lazuli.backup.VerifyResult.Damage;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class VerificationTest extends RepositoryFixture {

    @Test
    void aChangedBitOrALostFileIsFoundAnywhere() {
        backup();
        for (String file : destination.files.keySet()) {
            int length = destination.files.get(file).bytes().length;
            MemoryDestination changed = destination.copy();
            // gzip protects neither its header nor the padding of its last byte.
            changed.flip(file, file.endsWith(".gz") ? length - 1 - random.nextInt(8) : random.nextInt(length));
            assertTrue(damages(changed).stream().anyMatch(damage -> damage.file().equals(file)), file);
            if (!file.startsWith("generations/")) {
                MemoryDestination lost = destination.copy();
                lost.delete(file);
                assertEquals(generations(destination), damages(lost).getFirst().generations(), file);
            }
        }
    }

    @Test
    void theNextBackupRepairsWhatACheckHasFound() {
        String first = backup().generation().id();
        backup("wiki");
        String second = backup().generation().id();
        String file = damage(photos().getFirst());

        List<Damage> damages = damages(destination);
        assertEquals(List.of(file), damages.stream().map(Damage::file).toList());
        assertEquals(List.of(first, second), damages.getFirst().generations());

        backup();
        assertEquals(cloud.data(), restored(destination, first));
        assertEquals(List.of(), damages(destination).getFirst().generations());
        on(destination).prune(5, QUIET);
        assertWhole(destination);
    }

    @Test
    void aDamagedGenerationPushesOutNoWholeOne() {
        Map<String, String> old = cloud.data();
        String whole = backup().generation().id();
        setPhotos(blobs(cloud, 2));
        backup();
        damage(photos().getFirst());
        damages(destination);

        PruneResult result = on(destination).prune(1, QUIET);

        assertTrue(result.deferred().contains("is damaged"), result.deferred());
        assertEquals(old, restored(destination, whole));
    }

    @Test
    void aRestoreGivesTheCloudNoDamagedByteAndAllOtherItems() {
        backup();
        damage(photos().getLast());
        MemoryCloud target = empty();

        assertRefused("except container shop/photos", () -> new RestoreOptions().into(target));

        Map<String, String> others = cloud.data();
        others.remove("CONTAINER/shop/photos");
        assertEquals(others, target.data());
        assertEquals(Set.of(), target.begun.keySet());
    }

    @Test
    void aManifestOfALaterFormatIsNotPassedOverAndItsDataAreKept() {
        String old = backup().generation().id();
        setPhotos(blobs(cloud, 8));
        String newest = backup().generation().id();
        byte[] json = destination.files.remove(Manifests.fileOf(newest)).bytes();
        Manifests.write(destination, TransferJson.MAPPER.convertValue(
                TransferJson.parse(json).withObject("").put("version", Manifest.VERSION_WITH_DATABASES + 1), Manifest.class));

        assertEquals(1, on(destination).list().unreadable().size());
        assertRefused("needs a later Lazuli", () -> restored(destination, null));
        assertFalse(restored(destination, old).isEmpty());
        assertEquals(0, on(destination).prune(1, QUIET).freedBytes());
    }

    @Test
    void aDestinationThatMayOnlyBeReadIsCheckedAndRestored() {
        backup();
        MemoryDestination readOnly = destination.view(call -> {
            if (call.matches("(write|delete) .*")) {
                throw MemoryDestination.failure();
            }
        });

        assertWhole(readOnly);
        assertEquals(cloud.data(), restored(readOnly, null));
        damage(photos().getFirst());
        assertTrue(on(readOnly).verify(0, QUIET).advice().contains("could not be noted"));
    }

    @Test
    void aPlaceWithoutBackupsIsNotCalledWhole() {
        assertRefused("holds no finished backup", () -> damages(destination));
    }

    private List<Damage> damages(MemoryDestination place) {
        return on(place).verify(0, QUIET).damages();
    }
}
