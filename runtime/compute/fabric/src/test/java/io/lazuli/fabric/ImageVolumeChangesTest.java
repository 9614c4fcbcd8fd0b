package io.lazuli.fabric;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.api.ImageSamples;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.api.Samples;
import io.lazuli.fabric.api.UpdatePolicy;
import io.lazuli.fabric.api.UpdateService.Change;
import io.lazuli.spec.conf.InvalidPackageException;
import io.lazuli.spec.conf.PackageDescription;
import io.lazuli.spec.role.RoleSpec;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The images a and b have no VOLUME, d has /db/data, e has /db, and f has both. */
class ImageVolumeChangesTest {

    private static final Change RESET = new Change("", Overrides.NONE, Set.of(), true, UpdatePolicy.DEFAULT);

    private List<RoleSpec> roles = List.of();
    private Overrides overrides = Overrides.NONE;
    private Map<String, List<String>> declared = Map.of();
    private List<String> warnings;

    @Test
    void aDroppedVolumeOutlastsUpdatesSizesAndResets() throws InvalidPackageException {
        assertEquals("db=/db", deploy("image = e"));
        assertEquals("db=/db", deploy("image = a"));
        assertTrue(warnings.getFirst().contains("lazuli set shop --no-volume store.db"), warnings::toString);
        assertEquals("db=/db", deploy("image = b"));
        assertEquals(List.of(), warnings);
        assertEquals("db=/db", deploy("image = b", "db=on", "db.size=20G"));
        assertEquals(20L << 30, roles.getFirst().ownVolumes().getFirst().sizeBytes());
        assertEquals("db=/db", deploy("image = a", RESET));
    }

    @Test
    void aVolumeWithOnlyASizeOrAResetPathIsKept() throws InvalidPackageException {
        deploy("image = e", "db=on", "db.size=20G");
        assertEquals("db=/db", deploy("image = a"));
        deploy("image = e", "db=on", "db.path=/db");
        assertEquals("db=/db", deploy("image = a", RESET));
    }

    @Test
    void aVolumeThatWasTakenAwayNeverComesBackOverNewerFiles() throws InvalidPackageException {
        deploy("image = e");
        assertEquals("", deploy("image = a", "db=off"));
        assertEquals(List.of(), warnings);
        assertEquals("", deploy("image = b"));
        assertEquals("", deploy("image = a", RESET));
    }

    @Test
    void aPackageThatNamesTheVolumeDecides() throws InvalidPackageException {
        deploy("image = e");
        deploy("image = a");
        assertEquals("db=/other", deploy("image = a, volumes.db.path = /other"));
        assertEquals("", deploy("image = a"));
        deploy("image = e");
        assertEquals("", deploy("image = a, volumes.db = off"));
        deploy("image = a, volumes.db.path = /db");
        assertEquals("", deploy("image = a"));
    }

    @Test
    void anotherVolumeAtTheKeptPathIsRefusedAndBothRemediesWork() throws InvalidPackageException {
        String named = "image = a, volumes.mine.path = /db";
        deploy("image = e");
        for (FabricException refused : List.of(assertThrows(FabricException.class, () -> deploy(named)),
                assertThrows(FabricException.class, () -> deploy("image = a", "mine=on", "mine.path=/db")))) {
            assertTrue(refused.getMessage().contains("the name 'db'"), refused::getMessage);
            assertTrue(refused.getMessage().contains("\n  --no-volume store.db "), refused::getMessage);
        }
        assertEquals("db=/db", deploy("image = a, volumes.db.path = /db"));

        deploy("image = e");
        assertEquals("mine=/db", deploy(named, "db=off"));
        assertEquals("mine=/db", deploy(named, "db=off"));
    }

    @Test
    void aRoleThatIsNoImageAnyMoreLosesThePin() throws InvalidPackageException {
        deploy("image = e");
        deploy("image = a");
        assertEquals("", deploy("command = [sh]"));
    }

    @Test
    void nestedVolumesBothStay() throws InvalidPackageException {
        for (String image : List.of("d", "e", "a")) {
            overrides = Overrides.NONE;
            deploy("image = f");
            assertEquals("db=/db db-data=/db/data", deploy("image = " + image));
        }
    }

    @Test
    void aMovedPathIsRefusedUntilAFlagSaysWhereTheDataBelong() throws InvalidPackageException {
        deploy("image = d");
        String refusal = refusal("image = e", "db-data=on", "db-data.size=20G");
        Stream.of("--volume store.db-data=/db ", "--volume store.db-data=/db/data ", "--no-volume store.db-data ")
                .forEach(flag -> assertTrue(refusal.contains(flag), refusal));

        assertEquals("db-data=/db", deploy("image = e", "db-data=on", "db-data.path=/db"));
        assertEquals("db-data=/db", deploy("image = e"));
    }

    @Test
    void aMoveDownwardsOrInTwoStepsIsRefusedToo() throws InvalidPackageException {
        deploy("image = e");
        refusal("image = d");
        deploy("image = a");
        refusal("image = d");
        assertEquals("db-data=/db/data", deploy("image = d", "db=off"));
    }

    @Test
    void aNamedVolumeAtAMovedPathNeedsAFlagOrANewPathInItsFile() throws InvalidPackageException {
        String old = ", volumes.pg.path = /db/data";
        deploy("image = d" + old);
        assertEquals("pg=/db", deploy("image = e, volumes.pg.path = /db"));

        deploy("image = d" + old);
        assertFalse(refusal("image = e, volumes.other.path = /db" + old).contains("store.pg=/db "));
        assertEquals("db=/db pg=/db/data", deploy("image = e" + old, "pg=on", "pg.path=/db/data"));
        assertTrue(warnings.getFirst().contains("stays at /db/data"), warnings::toString);
        assertEquals("db=/db pg=/db/data", deploy("image = e" + old));
    }

    @Test
    void aFurtherVolumeIsNoMove() throws InvalidPackageException {
        deploy("image = a", "files=on", "files.path=/files");
        assertEquals("db=/db files=/files", deploy("image = e"));
        assertEquals("db=/db db-data=/db/data files=/files", deploy("image = f"));
    }

    private String refusal(String conf, String... keys) {
        String message = assertThrows(FabricException.class, () -> deploy(conf, keys)).getMessage();
        assertTrue(message.contains("say where they belong"), message);
        return message;
    }

    /** @param keys below {@code volumes}, without a role as the flags send them */
    private String deploy(String conf, String... keys) throws InvalidPackageException {
        Map<String, String> given = Stream.of(keys).map(key -> key.split("=", 2))
                .collect(Collectors.toMap(key -> "volumes." + key[0], key -> key[1]));
        return deploy(conf, new Change("", Overrides.ofKeys(Map.of("*", given)), Set.of(), false, UpdatePolicy.DEFAULT));
    }

    /** Returns the volumes afterwards. */
    private String deploy(String conf, Change change) throws InvalidPackageException {
        PackageDescription next = ImageSamples.description("store { kind = worker, " + conf + " }");
        ImageVolumeChanges changes = new ImageVolumeChanges(roles, overrides, declared, next.manifest());
        Overrides carried = changes.carriedOver(change);
        DeployablePackage target =
                DeployablePackage.of("shop", Samples.DIGEST, next.manifest(carried.keys()), carried, Samples.settings());
        warnings = changes.check("shop", target, change);
        roles = target.roles();
        overrides = carried;
        declared = next.manifest().imageVolumes();
        return roles.getFirst().ownVolumes().stream().map(mount -> mount.name() + "=" + mount.path())
                .collect(Collectors.joining(" "));
    }
}
