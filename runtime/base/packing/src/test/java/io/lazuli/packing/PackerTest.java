package io.lazuli.packing;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.files.FileDigest;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PackerTest {

    private static final String PROCFILE = "Procfile=web: bin/run";
    private static final String[] APP = {
        PROCFILE, "bin/run*=#!/bin/sh", "größe/a+b %41.txt=x", "logs/", "lib/" + "long".repeat(50) + "=y", "film.mp4=film"};
    private static final String[] EXECUTABLE = {"META-INF/MANIFEST.MF=Main-Class: A\n", "index.html=", ".env=A=1"};

    @TempDir
    Path root;
    @TempDir
    Path scratch;

    @Test
    void aFolderAndEachArchiveOfItGiveTheSameDigest() throws Exception {
        Path folder = Folders.write(root, APP);
        String digest = digest(folder);
        Files.setLastModifiedTime(folder.resolve("Procfile"), FileTime.fromMillis(0));
        Files.setPosixFilePermissions(folder.resolve("Procfile"), PosixFilePermissions.fromString("r--------"));
        List<String> shuffled = new ArrayList<>(List.of(APP));
        shuffled.addAll(List.of(".git/HEAD=x", ".env=A=1", "._Procfile=x", "bin/.DS_Store=x"));
        Collections.shuffle(shuffled, Folders.seeded());
        String[] items = shuffled.toArray(String[]::new);
        String[] ofFinder = Stream.concat(shuffled.stream().map(item -> "app/" + item), Stream.of("__MACOSX/app/._bin=x"))
                .toArray(String[]::new);
        for (Path source : List.of(folder, Folders.zip(root, false, "", items), Folders.zip(root, true, "app/", items),
                Folders.zip(root, false, "", ofFinder), Folders.tarGz(root, "./", items), Folders.tarGz(root, "a/b/", items),
                Packer.pack(folder, root).file())) {
            assertEquals(digest, digest(source), source.toString());
        }
        assertNotEquals(digest,
                digest(Folders.write(root, Stream.of(APP).map(item -> item.replace("*", "")).toArray(String[]::new))));
    }

    @Test
    void linksAndExecutableBitsAreKeptAsOtherToolsReadThem() throws Exception {
        Path folder = Folders.write(root, PROCFILE, "bin/run*=x", "bin/copy*=x", "tool->bin/run", "gone->bin/nothing");
        Files.createSymbolicLink(folder.resolve("bin/absolute"), folder.resolve("tool"));
        String[] items = {PROCFILE, "bin/run*=x", "bin/copy=>bin/run", "tool->bin//run",
                "gone->bin/nothing", "bin/absolute->../tool"};
        assertEquals(digest(folder), digest(Folders.tarGz(root, "app/", items)));
        Path file = Packer.pack(folder, scratch).file();
        assertEquals(new ZipModes(Set.of("tool", "gone", "bin/absolute"), Set.of("bin/run", "bin/copy")), ZipModes.read(file));
        try (var zip = org.apache.commons.compress.archivers.zip.ZipFile.builder().setPath(file).get()) {
            assertEquals("bin/run", zip.getUnixSymlink(zip.getEntry("tool")));
            assertEquals(0100644, zip.getEntry("Procfile").getUnixMode());
        }
        try (ZipFile zip = new ZipFile(file.toFile())) {
            assertEquals(LocalDateTime.of(1980, 2, 1, 0, 0), zip.getEntry("Procfile").getTimeLocal());
            assertEquals(null, zip.getEntry("Procfile").getExtra());
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            out->../x                                           | link 'out' (to '../x') leads out
            out->/no/hosts                                      | link 'out'
            a/up->.. chain->a/up/..                             | link 'chain'
            a->b b->a                                           | in a circle
            venv/pyvenv.cfg= venv/bin/python->/no/bin/python3  | pip install --target
            node_modules/ui->../../ui                           | pnpm deploy
            """)
    void aLinkThatLeavesIsRefusedByName(String links, String said) throws Exception {
        String[] items = Stream.concat(Stream.of(PROCFILE), Stream.of(links.split(" "))).toArray(String[]::new);
        assertRefused(said, Folders.write(root, items));
        assertRefused(said, Folders.zip(root, false, "", items));
        assertRefused(said, Folders.tarGz(root, "app/", items));
    }

    @Test
    void whatStaysOutIsNamedAndGitignoreDoesNotCount() throws Exception {
        Path folder = Folders.write(root, PROCFILE, ".git/HEAD=", ".env=", "api/.env.local=", ".env.example=", ".gitignore=dist",
                "dist/a.js=", "venv/python->/no/bin/python3", ".lazuliignore=\uFEFF!*\r\nvenv/\r\n!.env.example\r\n");
        assertEquals(0, new ProcessBuilder("mkfifo", folder.resolve("pipe").toString()).start().waitFor());
        Packed packed = Packer.pack(folder, scratch);
        assertEquals(List.of(".env.example", ".gitignore", "Procfile", "api/", "dist/", "dist/a.js"),
                Folders.names(packed.file()));
        assertEquals(List.of("Left out: .env, .git, pipe, api/.env.local, 1 path that .lazuliignore names.",
                Procfile.PLAIN_NOTE), packed.notes());
        assertTrue(packed.leftOutEnv());
    }

    @Test
    void theDataOfACloudInTheFolderStayOut() throws Exception {
        Packed packed = Packer.pack(Folders.write(root, "index.html=", "data/cloud.lock=", "data/node-1/node.conf="), scratch);
        assertEquals(List.of("data/", "index.html"), Folders.names(packed.file()));
        assertEquals(List.of("Left out: the data of the cloud in data/."), packed.notes());
    }

    @Test
    void aLibraryOfABuildLeavesNoBytesInThePackageOfItsFolder() throws Exception {
        Path folder = Folders.write(root, "index.html=", "target/");
        String[] classes = IntStream.range(0, 200).mapToObj(i -> "A" + i + ".class=").toArray(String[]::new);
        Files.copy(Folders.zip(root, false, "", classes), folder.resolve("target/a.jar"));
        assertEquals(List.of("index.html", "target/", "target/a.jar"), Folders.names(Packer.pack(folder, scratch).file()));
    }

    @Test
    void whatIsAPackageAlreadyStaysAsItIs() throws Exception {
        for (Path file : List.of(Folders.zip(root, false, "", EXECUTABLE),
                Folders.zip(root, false, "", "WEB-INF/web.xml=", ".env="),
                Folders.zip(root, false, "", "META-INF/lazuli/service.conf=", PROCFILE, "out->/etc"))) {
            Packer.pack(file, scratch).close();
            assertEquals(FileDigest.of(file), digest(file));
        }
    }

    @Test
    void theOneJarOfABuildIsThePackage() throws Exception {
        Path folder = Folders.write(root, "pom.xml=", "target/", "build/libs/");
        assertRefused("build the project first", folder);
        Files.copy(Folders.zip(root, false, "", "A.class="), folder.resolve("target/z-library.jar"));
        assertRefused("target/z-library.jar has no Main-Class", folder);
        Path jar = Folders.zip(root, false, "", EXECUTABLE);
        for (String name : List.of("app.jar", "original-app.jar", "app-plain.jar", "app-sources.jar", "app.jar.original")) {
            Files.copy(jar, folder.resolve("target").resolve(name));
        }
        assertEquals(FileDigest.of(jar), digest(folder));
        Files.copy(Folders.zip(root, false, "", "WEB-INF/web.xml="), folder.resolve("build/libs/app.war"));
        assertRefused("several packages: build/libs/app.war, target/app.jar;", folder);
    }

    @Test
    void anArchiveCannotReachOutOfItsFolder() throws Exception {
        assertRefused("leads out of it: '../x'", Folders.tarGz(root, "", PROCFILE, "../x="));
        assertRefused("leads out of it: '/x'", Folders.tarGz(root, "", PROCFILE, "/x="));
        assertRefused("leads out of it", Folders.zip(root, true, "", PROCFILE, "../x="));
        assertRefused("'a' both as a folder", Folders.tarGz(root, "", PROCFILE, "a->.", "a/b="));
        assertRefused("no file of the archive", Folders.tarGz(root, "", PROCFILE, "a=>/etc/hosts"));
    }

    @Test
    void whatIsPastALimitIsRefusedUnread() throws Exception {
        Path folder = Folders.write(root, PROCFILE, "data/");
        try (RandomAccessFile sparse = new RandomAccessFile(folder.resolve("data/dump").toFile(), "rw")) {
            sparse.setLength(6L << 30);
        }
        assertTrue(assertRefused("most in 'data'", folder).isTooLarge());
        assertRefused("3000 bytes", Folders.tarGz(root, "", PROCFILE, ("a".repeat(200) + "/").repeat(20)));
        String rules = ".lazuliignore=" + "*a".repeat(20_000);
        assertRefused("in 'a/.lazuliignore' and above", Folders.write(root, PROCFILE, rules, "a/" + rules));
        TarArchiveEntry bomb = new TarArchiveEntry("zeros");
        bomb.setSize(2L << 30);
        byte[] header = new byte[TarConstants.DEFAULT_RCDSIZE];
        bomb.writeEntryHeader(header);
        assertRefused("1024 MiB unpacked", Files.write(root.resolve("bomb.tar"), header));
        TarArchiveEntry longName = new TarArchiveEntry("name", TarConstants.LF_GNUTYPE_LONGNAME);
        longName.setSize(1 << 29);
        longName.writeEntryHeader(header);
        assertRefused("KiB of headers", Files.write(root.resolve("name.tar"), Arrays.copyOf(header, 1 << 20)));
    }

    @Test
    void aDamagedArchiveNeverGivesOtherContent() throws Exception {
        Random random = Folders.seeded();
        String[] items = {PROCFILE, "data=" + "0123456789".repeat(100)};
        for (Path archive : List.of(Folders.tarGz(root, "", items), Folders.zip(root, false, "", items))) {
            byte[] whole = Files.readAllBytes(archive);
            for (int i = 0; i < 150; i++) {
                byte[] damaged = Arrays.copyOf(whole, i % 3 == 0 ? 1 + random.nextInt(whole.length) : whole.length);
                damaged[random.nextInt(damaged.length)] ^= (byte) (1 << random.nextInt(Byte.SIZE));
                try (Packed packed = Packer.pack(Files.write(archive, damaged), scratch)) {
                    if (packed.made()) {
                        assertProcfileIsWhole(packed.file());
                    }
                } catch (PackingException refused) {
                    assertEquals(1, refused.getMessage().lines().count());
                }
            }
        }
    }

    private static void assertProcfileIsWhole(Path file) throws Exception {
        try (ZipFile zip = new ZipFile(file.toFile())) {
            assertEquals(Procfile.roles("web: bin/run", ProcfileRules.PLAIN), RoleFinder.find(PackedZip.read(zip, file)));
        }
    }

    @Test
    void stampsChangeWithThePackageButNotWithWhatStaysOut() throws Exception {
        Path folder = Folders.write(root, PROCFILE, ".lazuliignore=*.log", "node_modules/a/index.js=");
        Map<String, String> first = FolderFingerprints.of(folder);
        Files.writeString(folder.resolve("app.log"), "x");
        Files.writeString(folder.resolve(".env"), "x");
        assertEquals(first, FolderFingerprints.of(folder));
        assertFalse(first.containsKey("node_modules/a/index.js"));
        Files.writeString(folder.resolve("node_modules/.package-lock.json"), "x");
        assertNotEquals(first, FolderFingerprints.of(folder));
    }

    private String digest(Path source) throws Exception {
        try (Packed packed = Packer.pack(source, scratch)) {
            return FileDigest.of(packed.file());
        }
    }

    private PackingException assertRefused(String said, Path source) {
        PackingException refused = assertThrows(PackingException.class, () -> Packer.pack(source, scratch));
        assertTrue(refused.getMessage().contains(said), refused.getMessage());
        assertArrayEquals(new String[0], scratch.toFile().list());
        return refused;
    }
}
