package io.lazuli.host.packages;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HexFormat;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** The content of a package as files, for programs. */
public final class PackageFiles {

    /** Jars do not say which files are executable, so all are. */
    private static final Set<PosixFilePermission> MODE = PosixFilePermissions.fromString("rwxr-xr-x");
    private static final HexFormat PERCENT_ENCODING = HexFormat.of().withPrefix("%");

    private PackageFiles() {}

    /** Unpacks a package that {@link RolePackage#read} has accepted; blocks. @param cancelled is asked before each file */
    public static void unpack(Path jar, Path directory, BooleanSupplier cancelled) throws IOException, InvalidPackageException {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            for (ZipEntry entry : PackageArchive.entries(zip)) {
                if (cancelled.getAsBoolean()) {
                    throw new InterruptedIOException("unpacking was cancelled");
                }
                PackageArchive.checkName(entry.getName());
                Path file = resolve(directory, entry.getName());
                Files.createDirectories(entry.isDirectory() ? file : file.getParent());
                if (!entry.isDirectory()) {
                    try (InputStream in = zip.getInputStream(entry)) {
                        Files.copy(in, file, StandardCopyOption.REPLACE_EXISTING);
                    }
                    Files.setPosixFilePermissions(file, MODE);
                    // So that instances give the same Last-Modified for a file.
                    Files.setLastModifiedTime(file, entry.getLastModifiedTime());
                }
            }
        }
    }

    /** As {@link Path#resolve(String)}, but always in UTF-8. Under LANG=C only a URI can give a path bytes beyond ASCII. */
    public static Path resolve(Path directory, String path) {
        Path resolved = path.startsWith("/") ? Path.of("/") : directory;
        for (String name : path.split("/", -1)) {
            if (!name.isEmpty() && !name.equals(".")) {
                URI encoded = URI.create("file:///" + PERCENT_ENCODING.formatHex(name.getBytes(StandardCharsets.UTF_8)));
                resolved = resolved.resolve(Path.of(encoded).getFileName());
            }
        }
        return resolved;
    }
}
