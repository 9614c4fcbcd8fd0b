package io.lazuli.host.packages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.FormatLevel;
import io.lazuli.packing.Packer;
import io.lazuli.packing.image.ImageLock;
import io.lazuli.spec.conf.InvalidPackageException;
import io.lazuli.spec.conf.PackageDescription;
import io.lazuli.spec.conf.PackageLimits;
import io.lazuli.spec.conf.PackageManifest;
import io.lazuli.spec.conf.RoleKeys;
import io.lazuli.spec.conf.RoleLevels;
import io.lazuli.spec.role.ImageHealth;
import io.lazuli.spec.role.ImageOptions;
import io.lazuli.spec.role.ImageProcess;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.RoleManifest;
import io.lazuli.testsupport.TestSeed;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImageConfTest {

    private static final String DIGEST = "sha256:" + "a".repeat(64);
    private static final Map<String, String> MANIFESTS = Map.of("amd64", DIGEST);
    private static final ImageLock LOCK = new ImageLock(Map.of(
            "app", new ImageLock.Entry(DIGEST, MANIFESTS, List.of(), List.of(80, 443)),
            "db", new ImageLock.Entry(DIGEST, MANIFESTS, List.of("/data", "/data/logs", "/sys/fs/cgroup"), List.of())));
    private static final String ROLES = """
            roles.web = { kind = web, image = app, port = 80 }
            roles.db = { kind = worker, image = db }
            roles.job = { kind = job, image = db }
            """;

    @Test
    void keysOverrideTheImage() throws InvalidPackageException {
        RoleManifest web = role("web", "roles.web.files.\"/etc/a.conf\" = ./conf/a", "port=8080", "entrypoint=",
                "command=[java, \"-a b\"]", "user=70:www", "working-directory=/app", "stop-signal=quit", "any-port=true",
                "aliases=My_Web, w.local", "health-check.command=/up", "health-check.interval=5s", "starts-after=db");
        assertEquals(new ImageOptions("app", DIGEST, MANIFESTS, 8080,
                new ImageProcess(true, List.of(), "/app", "70:www", "SIGQUIT"),
                new ImageHealth(false, List.of("/up"), 5_000, 0, 0, 0), Map.of("/etc/a.conf", "conf/a"), true,
                List.of("my_web", "w.local"), List.of(), List.of("db"), ""), web.options().image());
        assertEquals(List.of("java", "-a b"), web.options().command());
        assertEquals(List.of(Isolation.PROCESS, PackageLimits.DEFAULT_MEMORY_MIB), List.of(web.isolation(), web.memoryMib()));
        assertTrue(role("web", "", "health-check=off", "health-check.retries=2").options().image().health().disabled());
    }

    @Test
    void noKeyNamesAnotherManifestThanThePackageDoes() throws InvalidPackageException {
        for (String key : List.of("image=db", "\"image\"=db", "files./a=b", "image-lock.app.manifests.amd64=" + DIGEST)) {
            assertThrows(InvalidPackageException.class, () -> role("web", "", key), key);
        }
        assertEquals("app", role("web", "", "command=[a], image = db").options().image().reference());
    }

    @Test
    void anImageTakesTheVariablesThatItExpects() throws InvalidPackageException {
        Map<String, String> settings = Map.of("PORT", "80", "HOST", "", "discovery.type", "a\nb", "_APP", "", "Log:Level", "");
        PackageManifest manifest = description("").manifest();
        assertEquals(settings, manifest.deployedWith(Map.of(), Map.of("web", settings)).role("web").orElseThrow().settings());
        assertRefused("no space or '='", () -> manifest.deployedWith(Map.of(), Map.of("web", Map.of("a=b", ""))));
    }

    @Test
    void aDeclaredPathGetsAVolumeUnlessItIsCoveredOrOff() throws InvalidPackageException {
        assertEquals("data=/data data-logs=/data/logs", volumes(role("db", "")));
        assertEquals("data=/data data-logs=/data/logs", volumes(role("db", "", "volumes.data=on", "volumes.data.size=1G")));
        assertEquals("data-logs=/data/logs", volumes(role("db", "", "volumes.data=off")));
        assertEquals("own=/data", volumes(role("db", "", "volumes.own.path=/data")));
        assertEquals("data=/usr/a data-logs=/data/logs image-data=/data", volumes(role("db", "", "volumes.data.path=/usr/a")));
        assertEquals("", volumes(role("db", "roles.db.files./data = seed")));
        assertEquals("", volumes(role("job", "before-update = [job]")));
    }

    @Test
    void aScaleRuleNamesTheOptionsThatMakeItPossible() throws InvalidPackageException {
        String rule = "roles.db.scale { min = 1, max = 3, cpu-percent = 50 }";
        assertRefused("--no-volume db.data --no-volume db.data-logs", () -> role("db", rule));
        assertEquals("", volumes(role("db", rule, "volumes.data=off", "volumes.data-logs=off")));
    }

    @Test
    void awaitedJobsRunBeforeUpdatesInTheOrderOfTheirDependencies() throws InvalidPackageException {
        String more = "roles.web.depends-on = job, roles.job.depends-on = db, roles.db.depends-on = z\n"
                + "roles.z { kind = job, image = app }";
        assertEquals(1, role("z", more).options().beforeUpdate());
        assertEquals(2, role("job", more).options().beforeUpdate());
        assertEquals(0, role("job", "roles.job.depends-on = db").options().beforeUpdate());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            roles.web.image = other                                   | deploy that with 'lazuli deploy'
            roles.web.port = null                                     | it exposes [80, 443]
            roles.db.port = 80                                        | only for kind = web
            roles.db.kind = actor                                     | web, worker or job
            roles.x { kind = worker, command = [a], user = b }        | only for a role with an 'image'
            roles.web.command = "a b"                                 | a list of words
            roles.web.stop-signal = SIGNONE                           | such as SIGQUIT
            roles.web.health-check.test = a                           | start-period
            roles.web.aliases = [DB]                                  | a name of role 'db'
            roles.web.files./a = ../b                                 | only paths of the package
            roles.web.volumes.a.path = /proc/a                        | outside /proc
            roles.web.volumes.a = on                                  | --volume a=/var/lib/app
            roles.web.depends-on = cache                              | 'cache' is no role
            roles.web.depends-on = db, roles.db.starts-after = web    | db -> web -> db
            roles.x { kind = job, command = [a], volumes-of = db }    | or to neither
            before-update = [job], roles.job.volumes-of = db, roles.job.depends-on = db | waits for that role
            before-update = [job], roles.x { kind = actor, class = a.B }, roles.job.depends-on = x | wait for role 'x'
            """)
    void aMistakeIsNamed(String more, String message) {
        assertRefused(message, () -> role("web", more));
    }

    @Test
    void oddValuesAreTakenOrRefused() {
        Random random = new Random(TestSeed.get());
        List<String> parts = List.of("[", "]", "\"", ",", "/", "..", "db", "1", " ", "${a}", "{", "\n", "\0", "off", "null");
        List<String> keys = RoleKeys.SETTABLE.stream()
                .filter(key -> RoleLevels.ofVersion(List.of(), Map.of("web", Map.of(key, "")))
                        .anyMatch(feature -> feature.level() == FormatLevel.IMAGES)).toList();
        for (int round = 0; round < 200; round++) {
            String value = random.ints(random.nextInt(5), 0, parts.size()).mapToObj(parts::get).collect(Collectors.joining());
            try {
                assertTrue(role("web", "", keys.get(random.nextInt(keys.size())) + "=" + value).options().hasImage());
            } catch (InvalidPackageException e) {
                assertFalse(e.getMessage().isBlank());
            }
        }
    }

    @Test
    void onlyItsOwnFilesChangeTheOptionsOfARole(@TempDir Path folder, @TempDir Path scratch) throws Exception {
        Files.writeString(folder.resolve("service.conf"),
                description("roles.web.files./etc/app = conf.d, roles.db.files./seed = seed.sql").serviceConf());
        Files.writeString(folder.resolve("seed.sql"), "1");
        assertRefused("role 'web' mounts 'conf.d'", () -> RolePackage.read(Packer.pack(folder, scratch).file()));
        Path file = Files.writeString(Files.createDirectory(folder.resolve("conf.d")).resolve("a"), "1");
        PackageManifest first = RolePackage.read(Packer.pack(folder, scratch).file());
        Files.writeString(file, "2");
        PackageManifest second = RolePackage.describe(Packer.pack(folder, scratch).file()).manifest();
        assertEquals(first.role("db"), second.role("db"));
        assertNotEquals(first.role("web"), second.role("web"));
    }

    @Test
    void aVolumeBeginsOnlyWithAFolder(@TempDir Path folder, @TempDir Path scratch) throws Exception {
        Files.writeString(folder.resolve("service.conf"),
                description("roles.web.files./a = seed.sql, roles.web.volumes.a.path = /a").serviceConf());
        Files.writeString(folder.resolve("seed.sql"), "1");
        assertRefused("can begin only with a folder", () -> RolePackage.read(Packer.pack(folder, scratch).file()));
    }

    @Test
    void anEmptyReferenceIsRefusedAlsoIfTheLockHasIt() {
        ImageLock lock = new ImageLock(Map.of("", LOCK.images().values().iterator().next()));
        String text = lock.addedTo("roles.a { kind = worker, image = \"\", command = [run] }\n");
        assertRefused("image: must not be empty", () -> new PackageDescription(text, Optional.empty(), false).manifest());
    }

    @Test
    void earlierVersionsGetNeitherALockNorADependency() {
        assertTrue(hasImageKeys(LOCK.addedTo("roles.a.kind = web")));
        assertTrue(hasImageKeys("roles.a.depends-on = []"));
        assertFalse(hasImageKeys("roles.a.ports.b = 1"));
    }

    private static PackageDescription description(String more) {
        return new PackageDescription(LOCK.addedTo(ROLES + more), Optional.empty(), false);
    }

    private static RoleManifest role(String name, String more, String... keys) throws InvalidPackageException {
        Map<String, String> byHand = Stream.of(keys).map(key -> key.split("=", 2))
                .collect(Collectors.toMap(key -> key[0], key -> key[1]));
        return description(more).manifest(Map.of(name, byHand)).deployedWith(Map.of(), Map.of()).role(name).orElseThrow();
    }

    private static String volumes(RoleManifest role) {
        return role.options().volumes().mounts().stream().map(mount -> mount.name() + "=" + mount.path())
                .collect(Collectors.joining(" "));
    }

    private static void assertRefused(String words, Executable reading) {
        String message = assertThrows(InvalidPackageException.class, reading).getMessage();
        assertTrue(message.contains(words), message);
    }

    private static boolean hasImageKeys(String serviceConf) {
        return RoleLevels.ofText(serviceConf).stream().anyMatch(feature -> feature.level() == FormatLevel.IMAGES);
    }
}
