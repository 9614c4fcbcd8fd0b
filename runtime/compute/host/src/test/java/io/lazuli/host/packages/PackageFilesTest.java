package io.lazuli.host.packages;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.kernel.files.DurableFiles;
import io.lazuli.kernel.files.FileDigest;
import io.lazuli.packing.Packed;
import io.lazuli.packing.Packer;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PackageFilesTest {

    private static final FileTime STORED = FileTime.fromMillis(1_800_000_000_000L);

    @TempDir
    Path directory;

    @Test
    void aZipGetsItsInnerLinksAndKeepsTheOthersAsText() throws Exception {
        Map<String, String> inner = Map.of("bin/tool", "../lib/ü.js", "a/up", "..", "here", ".", "chain", "a/up/bin/tool");
        Map<String, String> leaving = Map.of("out", "../x", "root", "/x", "around", "a/up/..", "loop", "loop", "empty", "");
        Path zip = directory.resolve("released.zip");
        try (ZipArchiveOutputStream out = new ZipArchiveOutputStream(zip)) {
            for (Map<String, String> links : List.of(inner, leaving)) {
                for (Map.Entry<String, String> link : links.entrySet()) {
                    add(out, link.getKey(), 0xA1FF, link.getValue());
                }
            }
            add(out, "lib/ü.js", 0x81A4, "code");
        }
        Path files = unpack(zip);
        inner.keySet().forEach(link -> assertTrue(Files.isSymbolicLink(files.resolve(link)), link));
        assertEquals("code", Files.readString(files.resolve("chain")));
        assertEquals("rwxr-xr-x", modeOf(files.resolve("chain")));
        for (Map.Entry<String, String> link : leaving.entrySet()) {
            assertFalse(Files.isSymbolicLink(files.resolve(link.getKey())), link.getKey());
            assertEquals(link.getValue(), Files.readString(files.resolve(link.getKey())));
        }
    }

    @Test
    void nothingIsWrittenThroughALink() throws Exception {
        Path beside = Files.createDirectory(directory.resolve("beside"));
        Path zip = directory.resolve("through.zip");
        try (ZipArchiveOutputStream out = new ZipArchiveOutputStream(zip)) {
            add(out, "link", 0xA1FF, "../beside");
            add(out, "link/file", 0x81A4, "text");
        }
        assertThrows(IOException.class, () -> unpack(zip));
        assertEquals(List.of(), DurableFiles.list(beside));
    }

    @Test
    void aFolderKeepsModesAndLinksAndGetsTheTimeOfItsPackageAlsoInACopy() throws Exception {
        Path files = unpack(packFolder());
        Path copy = Files.createDirectory(directory.resolve("copy"));
        PackageFiles.copy(files, copy, () -> false);
        for (Path top : List.of(files, copy)) {
            assertEquals("rw-r--r--", modeOf(top.resolve("data")));
            assertEquals("rwxr-xr-x", modeOf(top.resolve("run")));
            assertEquals(Path.of("run"), Files.readSymbolicLink(top.resolve("link")));
            assertEquals(STORED, Files.getLastModifiedTime(top.resolve("data")));
        }
        Files.writeString(copy.resolve("data"), "changed");
        assertEquals("data", Files.readString(files.resolve("data")));
    }

    @Test
    void aTreeIsUnpackedOnceAndOutlivesARestartUnlessItIsDamaged() throws Exception {
        Path jar = packFolder();
        PackageTrees trees = new PackageTrees();
        assertThrows(InterruptedIOException.class, () -> trees.open(jar, () -> true));
        assertEquals(List.of(jar), DurableFiles.list(jar.getParent()));
        List<CompletableFuture<Path>> starters = Stream.generate(() -> CompletableFuture.supplyAsync(
                () -> assertDoesNotThrow(() -> trees.open(jar, () -> false)), Thread::startVirtualThread)).limit(4).toList();
        Path tree = starters.getFirst().join();
        starters.forEach(starter -> assertEquals(tree, starter.join()));
        Path mark = Files.createFile(tree.resolve("mark"));
        new PackageTrees().open(jar, () -> false);
        assertTrue(Files.exists(mark));

        Files.setLastModifiedTime(Files.write(tree.resolve("data"), new byte[4]), STORED);
        new PackageTrees().open(jar, () -> false);
        assertEquals("data", Files.readString(tree.resolve("data")));

        new PackageCache(jar.getParent(), digest -> new CompletableFuture<>(), Runnable::run).retain(Set::of);
        assertEquals(List.of(), DurableFiles.list(jar.getParent()));
    }

    private Path packFolder() throws Exception {
        Path folder = Files.createDirectory(directory.resolve("app"));
        Files.writeString(folder.resolve("Procfile"), "web: ./run\n");
        Files.writeString(folder.resolve("data"), "data");
        assertTrue(Files.writeString(folder.resolve("run"), "#!/bin/sh\n").toFile().setExecutable(true));
        Files.createSymbolicLink(folder.resolve("link"), Path.of("run"));
        try (Packed packed = Packer.pack(folder, directory)) {
            Path jar = Files.createDirectory(directory.resolve("cache")).resolve(FileDigest.of(packed.file()) + ".jar");
            return Files.setLastModifiedTime(Files.copy(packed.file(), jar), STORED);
        }
    }

    private Path unpack(Path zip) throws Exception {
        Path files = Files.createDirectory(directory.resolve("files"));
        PackageFiles.unpack(zip, files, () -> false);
        return files;
    }

    private static void add(ZipArchiveOutputStream out, String name, int mode, String content) throws IOException {
        ZipArchiveEntry entry = new ZipArchiveEntry(name);
        entry.setUnixMode(mode);
        out.putArchiveEntry(entry);
        out.write(content.getBytes(UTF_8));
        out.closeArchiveEntry();
    }

    private static String modeOf(Path file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }
}
