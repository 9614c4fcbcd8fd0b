package io.lazuli.fabric;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.api.ImageSamples;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.volume.Volume;
import io.lazuli.spec.conf.InvalidPackageException;
import io.lazuli.spec.conf.PackageManifest;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.packages.PathKind;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.spec.role.VolumeMount;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Volumes below /app, and volumes that name files. */
class VolumePathsTest {

    private static final String FOLDER = "web { kind = web, command = [sh] }\n";
    private static final String IMAGE = "web { kind = web, image = a, port = 80 }\n";
    private static final String AT_APP = "web.volumes.v.path = /app/storage\n";

    @Test
    void aNewVolumeBelowAppGoesIntoTheFolder() {
        List<RoleSpec> target = roles(FOLDER + AT_APP);
        for (String before : List.of(FOLDER, IMAGE + AT_APP, FOLDER + "web.volumes.v.path = storage")) {
            assertEquals(pathKey("storage"), AppVolumes.keys(roles(before), target, List.of()), before);
        }
        assertEquals(Overrides.NONE, AppVolumes.keys(List.of(), roles(IMAGE + AT_APP), List.of()));
        assertEquals(List.of(), AppVolumes.warnings("shop", roles(IMAGE + AT_APP)));
        assertEquals(Overrides.NONE, AppVolumes.keys(List.of(), roles(FOLDER + AT_APP + "web.volumes.storage = on"), List.of()));
    }

    @Test
    void anExistingVolumeBelowAppStaysAndIsWarnedOf() {
        List<RoleSpec> target = roles(FOLDER + AT_APP);
        assertEquals(Overrides.NONE, AppVolumes.keys(target, target, List.of()));
        assertEquals(Overrides.NONE, AppVolumes.keys(List.of(), target, stored("/app/storage")));
        assertTrue(AppVolumes.warnings("shop", target).getFirst().endsWith("lazuli set shop --volume web.v=storage"));
        assertEquals(1, AppVolumes.warnings("shop", roles(FOLDER + "web.volumes.v.path = /app")).size());
    }

    @Test
    void theKeyForAPathOfThePackageGoesWithThatPath() throws InvalidPackageException {
        PackageManifest previous = ImageSamples.description(FOLDER + AT_APP).manifest();
        PackageManifest without = ImageSamples.description(FOLDER).manifest();
        assertEquals(pathKey("storage"), AppVolumes.withoutStaleKeys(pathKey("storage"), previous, previous));
        assertEquals(Overrides.NONE, AppVolumes.withoutStaleKeys(pathKey("storage"), previous, without));
        assertEquals(pathKey("own"), AppVolumes.withoutStaleKeys(pathKey("own"), previous, without));
    }

    @Test
    void theNameOfAFileIsRefusedUnlessItIsKnownToBeADirectory() {
        String path = "db/app.sqlite3";
        FileVolumes.Added volume = added(path);
        String refusal = assertThrows(FabricException.class,
                () -> FileVolumes.check(volume, PathKind.ABSENT, pathKey(path), List.of(), List.of())).getMessage();
        assertTrue(refusal.contains("--volume web.v=db,"), refusal);

        assertEquals(List.of(), FileVolumes.check(volume, PathKind.DIRECTORY, Overrides.NONE, List.of(), List.of()));
        assertEquals(List.of(), FileVolumes.check(volume, PathKind.ABSENT, pathKey(path + "/"), List.of(), List.of()));
        assertEquals(List.of(), FileVolumes.check(volume, PathKind.ABSENT, Overrides.NONE, List.of(path), List.of()));
        assertEquals(List.of(), FileVolumes.check(volume, PathKind.ABSENT, Overrides.NONE, List.of(), stored(path)));
        assertEquals(1, FileVolumes.check(added("graph.db"), PathKind.ABSENT, Overrides.NONE, List.of(), List.of()).size());
    }

    @Test
    void aVolumeInUseIsNotJudgedAgain() {
        List<RoleSpec> roles = roles(FOLDER + "web.volumes.v.path = a.json");
        assertEquals(List.of(), FileVolumes.added(roles, roles));
    }

    private static FileVolumes.Added added(String path) {
        return FileVolumes.added(List.of(), roles(FOLDER + "web.volumes.v.path = " + path)).getFirst();
    }

    private static Overrides pathKey(String path) {
        return Overrides.ofKeys(Map.of("web", Map.of("volumes.v.path", path)));
    }

    private static List<Volume> stored(String path) {
        return List.of(Volume.create(new UUID(0, 0), new InstanceKey("shop", "web", 0), new VolumeMount("v", path, 1),
                new Volume.Owner("default", 0, 1, 1), 0));
    }

    private static List<RoleSpec> roles(String conf) {
        return List.of(ImageSamples.roles(conf));
    }
}
