package io.lazuli.host.packages;

import static io.lazuli.testsupport.HostileText.repeat;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigException;
import io.lazuli.packing.Packed;
import io.lazuli.packing.Packer;
import io.lazuli.packing.PackingException;
import io.lazuli.packing.input.StoredInput;
import io.lazuli.spec.conf.InvalidPackageException;
import io.lazuli.spec.conf.PackageDescription;
import io.lazuli.spec.conf.PackageManifest;
import io.lazuli.spec.conf.RoleKeyTable;
import io.lazuli.spec.conf.RoleLevels;
import io.lazuli.spec.conf.RoleQuantities;
import io.lazuli.spec.conf.ServiceConf;
import io.lazuli.testsupport.HostileText;
import io.lazuli.testsupport.SmallHeap;
import io.lazuli.testsupport.TestSeed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

class HostilePackageTest {

    @Test
    void noPackageOrKeyFillsASmallHeapOrTheStack(@TempDir Path directory) throws IOException, InterruptedException {
        SmallHeap.check(Properties.class, 64, TestSeed.get(), directory);
    }

    @Test
    void aClassBeyondTheLimitLoadsFromABackup(@TempDir Path directory) throws IOException, InvalidPackageException {
        RoleJarBuilder builder = new RoleJarBuilder().conf("roles.a { kind = worker, command = [\"/bin/true\"] }").offers("C0");
        for (int level = 0; level < 70; level++) {
            builder.source("C" + level, "public class C" + level + (level < 69 ? " extends C" + (level + 1) : "") + " {}");
        }
        Path jar = builder.write(directory.resolve("a.jar"));
        assertTrue(assertThrows(InvalidPackageException.class, () -> RolePackage.read(jar, directory)).getMessage()
                .contains("64 levels"));
        StoredInput stored = StoredInput.open();
        try (stored) {
            assertEquals(1, RolePackage.read(jar, directory).roles().size());
        }
    }

    /** They run in the small heap. */
    public static final class Properties {

        private static final String WEB = "roles.web { kind = web, command = [x] }\n";

        private Properties() {}

        private static PackageManifest manifest(String text, Map<String, String> keys) throws InvalidPackageException {
            return new PackageDescription(text, Optional.empty(), false).manifest(Map.of("web", keys));
        }

        private static void assertRefused(String part, Executable reading) {
            String message = assertThrows(InvalidPackageException.class, reading).getMessage();
            assertTrue(message.contains(part), message);
        }

        public static void everyPathRefusesTheSameDoubling(Random random, Path directory) throws IOException {
            String doubling = "k0 = xxxxxxxxxxxxxxxx\n" + repeat("k<n> = ${k<p>}${k<p>}\n", 27 + random.nextInt(99));
            Path jar = new RoleJarBuilder().conf(WEB + doubling).write(directory.resolve("a.jar"));
            assertRefused("expands to more than", () -> RolePackage.read(jar, directory));
            assertRefused("expands to more than", () -> manifest(WEB + doubling, Map.of()));
            assertRefused("expands to more than", () -> manifest(WEB, Map.of("depends-on", "[x]\n" + doubling)));
            assertThrows(ConfigException.class, () -> RoleQuantities.of(WEB + doubling));
            assertThrows(ConfigException.class, () -> RoleLevels.ofText(WEB + doubling));
        }

        public static void aLongProcfileIsRefused(Random random, Path directory) throws IOException, PackingException {
            Path folder = Files.createDirectory(directory.resolve("app"));
            Files.writeString(folder.resolve("Procfile"), repeat("w<n>:x\n", 5_000 + random.nextInt(20_000)));
            try (Packed packed = Packer.pack(folder, directory)) {
                assertRefused("more than", () -> RolePackage.read(packed.file(), directory));
            }
        }

        public static void sizesAreNotMultipliedOut(Random random, Path directory) throws InvalidPackageException {
            int exponent = 300_000_000 + random.nextInt(300_000_000);
            for (String size : List.of("1e" + exponent + " M", "1E-" + exponent + "k", "9".repeat(200_000) + " M")) {
                assertRefused("memory", () -> manifest(WEB + "roles.web.memory = \"" + size + "\"", Map.of()));
                assertRefused("max-body-size", () -> manifest(WEB, Map.of("max-body-size", size)));
                assertEquals(Optional.empty(), RoleQuantities.doubt("max-body-size", size));
            }
            assertEquals(100, manifest(WEB + "roles.web.memory = \"1e2 M\"", Map.of()).roles().getFirst().memoryMib());
        }

        public static void anyValueOfAnyKeyIsTakenOrRefused(Random random, Path directory) {
            for (String key : RoleKeyTable.namesIn("")) {
                String value = HostileText.of(random, 20_000, "9", "1,", "1.", "a.", "a-", "/", "*", " ", "1h ", "$(", ":", "e9");
                try {
                    manifest(WEB + "roles.web." + key + " =" + "\n".repeat(999) + "\"" + value + "\"", Map.of());
                    manifest(WEB, Map.of(key, value));
                } catch (InvalidPackageException refused) {
                    assertFalse(refused.getMessage().isBlank());
                }
            }
        }

        public static void classesAndManifestsAreNotReadWhole(Random random, Path directory) throws IOException {
            Path jar = directory.resolve("a.jar");
            try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
                out.setLevel(Deflater.BEST_SPEED);
                out.putNextEntry(new ZipEntry(ServiceConf.PATH));
                out.write("roles.a { kind = worker, class = Huge }".getBytes(UTF_8));
                out.putNextEntry(new ZipEntry("META-INF/MANIFEST.MF"));
                out.write(("Class-Path: a\n\n" + repeat("Name: <n>\n\n", 400_000)).getBytes(UTF_8));
                out.putNextEntry(new ZipEntry("Huge.class"));
                byte[] mebibyte = new byte[1 << 20];
                for (int count = 65 + random.nextInt(9); count > 0; count--) {
                    out.write(mebibyte);
                }
            }
            assertRefused("a class can have 8 MiB", () -> RolePackage.read(jar, directory));
        }
    }
}
