package io.lazuli.spec.conf;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.FormatLevel;
import io.lazuli.spec.role.VolumeMount;
import io.lazuli.spec.role.VolumeOptions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The keys of volumes in a package and by hand. */
class VolumeConfTest {

    private static final String WEB = "roles.web { kind = web, command = [sh] }\n";
    private static final String RELEASE = "roles.release { kind = job, command = [sh] }, before-update = [release]\n";
    private static final String WORKER = "roles.work { kind = worker, command = [sh], volumes.spool = on }\n";

    @Test
    void aVolumeNeedsOnlyItsName() throws InvalidPackageException {
        assertEquals(List.of(new VolumeMount("data", "data", 10L << 30), new VolumeMount("up", "data2/my files", 1536L << 20)),
                of("web", "roles.web.volumes { up { path = \"./data2//my files/\", size = 1.5G }, data {} }", Map.of()).mounts());
    }

    @Test
    void aKeyByHandLeavesTheOtherKeysOfItsVolume() throws InvalidPackageException {
        String text = "roles.web.volumes.data.path = var";
        assertEquals(List.of(new VolumeMount("data", "var", 1L << 30)),
                of("web", text, Map.of("volumes.data", "on", "volumes.data.size", "1G")).mounts());
        assertEquals(VolumeOptions.NONE, of("web", text, Map.of("volumes.data", "off", "volumes.data.size", "1G")));
        assertTrue(of("web", "roles.web.volumes.data = off", Map.of("volumes.data", "on")).hasMounts());
        assertTrue(of("web", "", Map.of("update", "stop-first")).stopFirst());
    }

    @Test
    void aMigrationUsesTheOnlyVolumesOrThoseOfTheWebRole() throws InvalidPackageException {
        assertEquals("work", of("release", RELEASE + WORKER, Map.of()).ownerRole());
        assertEquals("data", of("release", RELEASE + WORKER, Map.of("volumes.data", "on")).mounts().getFirst().name());
        assertEquals(VolumeOptions.NONE, of("release", RELEASE + WORKER + "roles.release.volumes-of = \"\"", Map.of()));
        assertEquals(VolumeOptions.NONE, of("release", RELEASE + WORKER + "before-update = []", Map.of()));
        assertRefused(RELEASE + WORKER + "roles.web.kind = worker, roles.web.volumes.a = on", "--key release.volumes-of=web");
    }

    @Test
    void settingsOfTheseNamesStaySettings() throws InvalidPackageException {
        String text = "roles.web.settings { volumes = 3, update = daily }";
        assertEquals(VolumeOptions.NONE, of("web", text, Map.of()));
        assertFalse(hasVolumeKeys(WEB + text));
        assertTrue(hasVolumeKeys(WEB + "roles.web.update = default"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            web.volumes = [data]                                 | give each volume a name
            web.volumes.Data = on                                | the name of a volume
            web.volumes.a = 10G                                  | on, off or a block
            web.volumes.a = null                                 | on, off or a block
            web.volumes.a.sise = 1G                              | unknown key
            web.volumes.a.size = 10                              | must be within
            web.volumes.a.size = large                           | a size such as
            web.volumes.a.path = "./"                            | the whole package
            web.volumes.a.path = "b/../.."                       | name the directory itself
            web.volumes.a.path = "~/"                            | such as ~/.config
            web.volumes.a.path = "$HOME/x"                       | without variables
            web.volumes.a.path = "b\\u0000"                      | printable
            web.volumes.a.path = "/"                             | belongs to the system
            web.volumes.a.path = "//usr/./local"                 | belongs to the system
            web.volumes { a {}, b.path = a/b }                   | overlap
            web.volumes { a.path = "~/x", b.path = /tmp/x }      | overlap
            web.volumes { a{},b{},c{},d{},e{},f{},g{},h{},i{} }  | at most 8
            web.volumes.a = on, web.scale.max = 2                | scale.max = 1
            web.volumes-of = web                                 | only for kind = job
            web.update = recreate                                | stop-first
            x { kind = worker, class = a.B, volumes.a = on }     | a class cannot
            x { kind = web, site = public, volumes.a = on }      | a static site
            x { kind = job, command = [sh], volumes.a = on }     | volumes-of = ROLE
            x { kind = job, command = [sh], volumes-of = web }   | no role with volumes
            """)
    void oddInputNamesItsCause(String roles, String cause) {
        assertRefused("roles { " + roles + " }", cause);
    }

    private static void assertRefused(String text, String cause) {
        String message = assertThrows(InvalidPackageException.class, () -> of("web", text, Map.of())).getMessage();
        assertTrue(message.contains(cause), message);
    }

    private static VolumeOptions of(String role, String text, Map<String, String> keysOfWeb) throws InvalidPackageException {
        return new PackageDescription(WEB + text, Optional.empty(), false).manifest(Map.of("web", keysOfWeb))
                .role(role).orElseThrow().options().volumes();
    }

    private static boolean hasVolumeKeys(String serviceConf) {
        return RoleLevels.ofText(serviceConf).stream().anyMatch(feature -> feature.level() == FormatLevel.VOLUMES);
    }
}
