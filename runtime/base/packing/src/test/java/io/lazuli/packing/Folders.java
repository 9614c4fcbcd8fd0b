package io.lazuli.packing;

import io.lazuli.testsupport.TestSeed;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Random;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;

/** Writes folders and archives for tests. A file is "PATH=TEXT", an executable one "PATH*=TEXT", a link "PATH->TARGET". */
final class Folders {

    private Folders() {}

    static Path write(Path parent, String... items) throws IOException {
        Path folder = Files.createTempDirectory(parent, "app");
        for (String item : items) {
            String[] parts = item.split("\\*?=|->", 2);
            Path path = Path.of(URI.create(folder.toUri() + encoded(parts[0])));
            Files.createDirectories(parts.length == 1 ? path : path.getParent());
            if (item.startsWith(parts[0] + "->")) {
                Files.createSymbolicLink(path, Path.of(parts[1]));
            } else if (parts.length == 2) {
                Files.setPosixFilePermissions(Files.writeString(path, parts[1]),
                        PosixFilePermissions.fromString(item.startsWith(parts[0] + "*") ? "rwx------" : "rw-rw-r--"));
            }
        }
        return folder;
    }

    private static String encoded(String path) {
        return URLEncoder.encode(path, StandardCharsets.UTF_8).replace("+", "%20").replace("%2F", "/");
    }

    /** @param windows whether it has backslashes, no modes and code page 437 */
    static Path zip(Path parent, boolean windows, String top, String... items) throws IOException {
        Path file = Files.createTempFile(parent, "app", ".zip");
        try (ZipArchiveOutputStream zip = new ZipArchiveOutputStream(file)) {
            zip.setEncoding(windows ? "IBM437" : "UTF-8");
            zip.setUseLanguageEncodingFlag(false);
            for (String item : items) {
                String[] parts = item.split("\\*?=|->", 2);
                ZipArchiveEntry entry = new ZipArchiveEntry(top + parts[0]) {
                    @Override
                    public String getName() {
                        return windows ? super.getName().replace('/', '\\') : super.getName();
                    }
                };
                if (!windows) {
                    entry.setUnixMode(item.startsWith(parts[0] + "->") ? 0120777 : item.contains("*=") ? 0100750 : 0600);
                }
                zip.putArchiveEntry(entry);
                zip.write((parts.length == 1 ? "" : parts[1]).getBytes(StandardCharsets.UTF_8));
                zip.closeArchiveEntry();
            }
        }
        return file;
    }

    /** A hard link is "PATH=>TARGET". */
    static Path tarGz(Path parent, String top, String... items) throws IOException {
        Path file = Files.createTempFile(parent, "app", ".tar.gz");
        try (TarArchiveOutputStream tar =
                new TarArchiveOutputStream(new GZIPOutputStream(Files.newOutputStream(file)), "UTF-8")) {
            tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
            for (String item : items) {
                String[] parts = item.split("=>|\\*?=|->", 2);
                boolean hard = item.startsWith(parts[0] + "=>");
                byte[] content = new byte[0];
                TarArchiveEntry entry = new TarArchiveEntry(top + parts[0], true);
                if (hard || item.startsWith(parts[0] + "->")) {
                    entry = new TarArchiveEntry(top + parts[0], hard ? TarConstants.LF_LINK : TarConstants.LF_SYMLINK);
                    entry.setLinkName(hard ? top + parts[1] : parts[1]);
                } else if (parts.length == 2) {
                    content = parts[1].getBytes(StandardCharsets.UTF_8);
                    entry.setSize(content.length);
                    entry.setMode(item.contains("*=") ? 0775 : 0664);
                }
                tar.putArchiveEntry(entry);
                tar.write(content);
                tar.closeArchiveEntry();
            }
        }
        return file;
    }

    static List<String> names(Path zipFile) throws IOException {
        try (ZipFile zip = new ZipFile(zipFile.toFile())) {
            return zip.stream().map(ZipEntry::getName).toList();
        }
    }

    static Random seeded() {
        return new Random(TestSeed.get());
    }
}
