package io.lazuli.packing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class TarExtractorTest {

    @TempDir
    Path directory;

    @Test
    void aTreeKeepsItsNamesModesLinksAndTimes() throws IOException {
        Path source = Files.createDirectories(directory.resolve("source/sub")).getParent();
        Path name = RawNames.toPath("sub/" + RawNames.ofText("ä %41+\n\\日本".repeat(9)));
        FileTime time = FileTime.fromMillis(1_500_000_000_123L);
        Files.setLastModifiedTime(Files.write(source.resolve(name), new byte[1 << 17]), time);
        Files.setAttribute(source.resolve(name), "unix:mode", 0750);
        Files.createSymbolicLink(source.resolve("link"), Path.of("../.").resolve(name));
        Files.setLastModifiedTime(source.resolve("sub"), time);
        try (TarStream tar = new TarStream(source, Optional.empty(), skipped -> { })) {
            extract(tar.readAllBytes(), false);
        }
        assertEquals(-1, Files.mismatch(source.resolve(name), target().resolve(name)));
        assertEquals(PosixFilePermissions.fromString("rwxr-x---"), Files.getPosixFilePermissions(target().resolve(name)));
        assertEquals(time, Files.getLastModifiedTime(target().resolve(name)));
        assertEquals(time, Files.getLastModifiedTime(target().resolve("sub")));
        assertEquals(Path.of("../.").resolve(name), Files.readSymbolicLink(target().resolve("link")));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void bothWaysTellWhetherExtendedAttributesAreLeftOut() throws IOException {
        Path file = Files.createFile(Files.createDirectory(directory.resolve("source")).resolve("a"));
        TarArchiveEntry entry = new TarArchiveEntry("a");
        for (boolean hasAttributes : List.of(false, true)) {
            if (hasAttributes) {
                Files.setAttribute(file, "user:id", new byte[] {7});
                entry.addPaxHeader("SCHILY.xattr.user.id", "7");
            }
            try (TarStream tar = new TarStream(file.getParent(), Optional.empty(), skipped -> { })) {
                tar.readAllBytes();
                assertEquals(hasAttributes, tar.hasLeftOutAttributes());
            }
            TarExtractor extractor = new TarExtractor(new ByteArrayInputStream(tarOf(entry)), true, skipped -> { });
            extractor.extractInto(target());
            assertEquals(hasAttributes, extractor.hasLeftOutAttributes());
        }
    }

    @Test
    void nothingIsWrittenOutsideTheTarget() throws IOException {
        Path outside = Files.createDirectory(directory.resolve("outside"));
        TarArchiveEntry link = new TarArchiveEntry("link", TarConstants.LF_SYMLINK);
        link.setLinkName(outside.toString());
        for (String name : List.of("../outside/a", outside + "/a", "link/a", "link/b/")) {
            assertThrows(IOException.class, () -> extract(tarOf(link, new TarArchiveEntry(name, true)), true), name);
        }
        extract(tarOf(link, new TarArchiveEntry("link/"), new TarArchiveEntry("link/a")), true);
        assertEquals(List.of(), List.of(outside.toFile().list()));
    }

    @Test
    void nothingIsOverwrittenUnasked() throws IOException {
        Path file = Files.writeString(Files.createDirectory(target()).resolve("a"), "mine");
        assertThrows(FileAlreadyExistsException.class, () -> extract(tarOf(new TarArchiveEntry("a")), false));
        assertEquals("mine", Files.readString(file));
        extract(tarOf(new TarArchiveEntry("a")), true);
        assertEquals("", Files.readString(file));
    }

    @Test
    void aTarThatEndsBetweenTwoEntriesFails() throws IOException {
        byte[] whole = tarOf(new TarArchiveEntry("a"), new TarArchiveEntry("b"));
        assertThrows(IOException.class, () -> extract(Arrays.copyOf(whole, 512), false));
    }

    private Path target() {
        return directory.resolve("target");
    }

    private void extract(byte[] tar, boolean overwrite) throws IOException {
        new TarExtractor(new ByteArrayInputStream(tar), overwrite, skipped -> { }).extractInto(target());
    }

    private static byte[] tarOf(TarArchiveEntry... entries) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (TarArchiveOutputStream tar = new TarArchiveOutputStream(bytes)) {
            tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_GNU);
            for (TarArchiveEntry entry : entries) {
                tar.putArchiveEntry(entry);
                tar.closeArchiveEntry();
            }
        }
        return bytes.toByteArray();
    }
}
