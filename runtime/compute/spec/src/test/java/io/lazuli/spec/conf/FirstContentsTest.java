package io.lazuli.spec.conf;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.packing.image.ImageLock;
import io.lazuli.spec.role.RoleOptions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FirstContentsTest {

    private static final String DIGEST = "sha256:" + "a".repeat(64);
    private static final ImageLock LOCK = new ImageLock(
            Map.of("db", new ImageLock.Entry(DIGEST, Map.of("amd64", DIGEST), List.of("/data", "/data/logs"), List.of())));
    private static final String ROLES = """
            roles.a { kind = worker, image = db, volumes { data = on, both { path = /a, shared = true } } }
            roles.b { kind = worker, image = db, volumes { data = on, both { path = /b, shared = true } } }
            roles.job { kind = job, image = db, volumes-of = a }
            """;
    private static final String FILES = "roles.a.files { /data = own, /a = common, /etc/a = conf }\n";

    @Test
    void allUsersOfAVolumeKnowItsFirstContent() throws InvalidPackageException {
        assertEquals(Map.of("/data", "own", "/a", "common"), FirstContents.of(options("a", FILES)));
        assertEquals(Map.of("/data", "own", "/a", "common"), options("job", FILES).image().files());
        assertEquals(Map.of("/b", "common"), options("b", FILES).image().files());
    }

    @Test
    void droppingAFirstContentChangesNoVolume() throws InvalidPackageException {
        assertEquals(options("a", "").volumes(), options("a", FILES).volumes());
    }

    @Test
    void aVolumeCannotBeginWithTwoFolders() {
        assertTrue(assertThrows(InvalidPackageException.class, () -> options("a", FILES + "roles.b.files./b = other"))
                .getMessage().contains("both 'common' and 'other'"));
    }

    private static RoleOptions options(String role, String more) throws InvalidPackageException {
        return new PackageDescription(LOCK.addedTo(ROLES + more), Optional.empty(), false).manifest().role(role).orElseThrow()
                .options();
    }
}
