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
    void theAdviceNamesTheBackupsTheirLostDataAndTheNewestUndamagedOne() {
        String whole = backup().generation().id();
        setPhotos(blobs(cloud, 2));
        String first = backup().generation().id();
        String second = backup().generation().id();
        damage(photos().getFirst());

        List<String> advice = on(destination).verify(0, QUIET).advice().lines().toList();

        assertEquals(List.of("The backups " + second + ", " + first + " are damaged. Cannot be restored: container shop/photos.",
                "The newest undamaged backup is " + whole + "."), advice.subList(0, 2));
        assertTrue(advice.get(2).startsWith("Make a backup now"), advice.toString());
    }

    @Test
    void aBackupWithoutItsListsIsCalledLostAsAWhole() {
        String id = backup().generation().id();
        List.copyOf(destination.files.keySet()).stream().filter(file -> file.startsWith("packs/")).forEach(destination::delete);

        assertTrue(on(destination).verify(0, QUIET).advice()
                .startsWith("Backup " + id + " is damaged. Nothing can be restored.\nNo backup here is undamaged."));
        assertRefused("backup " + id + " is damaged: the list of what it holds", () -> restored(destination, null));
    }

    @Test
    void aChangedManifestIsNamedAsItsBackup() {
        String old = backup().generation().id();
        String id = backup().generation().id();
        destination.flip(Manifests.fileOf(id), 0);

        assertEquals(List.of("backup " + id + " is damaged, and nothing can be restored from it"),
                on(destination).list().unreadable());
        assertRefused("add --generation " + old, () -> restored(destination, null));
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
        assertTrue(on(destination).verify(0, QUIET).advice().matches("Only a later Lazuli can check and restore \\S+"));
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
