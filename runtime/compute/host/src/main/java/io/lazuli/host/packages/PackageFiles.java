package io.lazuli.host.packages;

import io.lazuli.packing.Links;
import io.lazuli.packing.PackedZip;
import io.lazuli.packing.ZipModes;
import io.lazuli.spec.conf.InvalidPackageException;
import io.lazuli.spec.conf.MountedFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * The content of a package as files, for programs. All methods that take a package block.
 *
 * <p>The package of a folder says which files are executable. Its entries have no times, so they get that of the package's file,
 * which grows with each new package. Web servers tell versions of a file apart by it. Any other package keeps the times of its
 * entries, and all its files are executable.
 */
public final class PackageFiles {

    /** @param folder whether it is the package of a folder */
    public record Shape(boolean folder, int entries, long sizeBytes) {}

    /** It changes when a file is written. */
    public record Stamp(long sizeBytes, long modifiedSeconds) {}

    private static final Set<PosixFilePermission> EXECUTABLE = PosixFilePermissions.fromString("rwxr-xr-x");
    private static final Set<PosixFilePermission> PLAIN = PosixFilePermissions.fromString("rw-r--r--");
    private static final HexFormat PERCENT_ENCODING = HexFormat.of().withPrefix("%");
    /** The longest that Linux takes. */
    private static final int MAX_TARGET_BYTES = 4_095;

    private PackageFiles() {}

    public static Shape shapeOf(Path jar) throws IOException {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            return new Shape(PackedZip.isPacked(zip), zip.size(), Files.size(jar));
        }
    }

    /**
     * Each link is first written as a file that holds its target, and becomes a link at the end. So nothing is written through
     * a link, and no link is below another. One that would lead out of the directory stays that file.
     *
     * @param directory is empty
     * @param cancelled is asked before each file
     */
    public static void unpack(Path jar, Path directory, BooleanSupplier cancelled) throws IOException, InvalidPackageException {
        ZipModes modes = ZipModes.read(jar);
        FileTime stored = timeOf(jar);
        Set<Path> made = new HashSet<>();
        Set<String> links = new HashSet<>();
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            boolean folder = PackedZip.isPacked(zip);
            for (ZipEntry entry : PackageArchive.entries(zip)) {
                stopIf(cancelled);
                String name = entry.getName();
                PackageArchive.checkName(name);
                Path file = resolve(directory, name);
                Path parent = entry.isDirectory() ? file : file.getParent();
                if (made.add(parent)) {
                    Files.createDirectories(parent);
                }
                if (!entry.isDirectory()) {
                    try (InputStream in = zip.getInputStream(entry); OutputStream out = Files.newOutputStream(file)) {
                        in.transferTo(out);
                    }
                    Files.setPosixFilePermissions(file, !folder || modes.isExecutable(name) ? EXECUTABLE : PLAIN);
                    Files.setLastModifiedTime(file, folder ? stored : entry.getLastModifiedTime());
                    if (modes.isLink(name)) {
                        links.add(String.join("/", MountedFiles.namesIn(name)));
                    }
                }
            }
        }
        restoreLinks(directory, links);
    }

    /** Those that {@link #unpack} gives the files, by their paths. */
    public static Map<String, Stamp> stampsOf(Path jar, Predicate<String> wanted) throws IOException {
        FileTime stored = timeOf(jar);
        Map<String, Stamp> stamps = new HashMap<>();
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            boolean folder = PackedZip.isPacked(zip);
            for (ZipEntry entry : PackageArchive.entries(zip)) {
                if (!entry.isDirectory() && wanted.test(entry.getName())) {
                    stamps.put(String.join("/", MountedFiles.namesIn(entry.getName())),
                            new Stamp(entry.getSize(), (folder ? stored : entry.getLastModifiedTime()).to(TimeUnit.SECONDS)));
                }
            }
        }
        return stamps;
    }

    private static void restoreLinks(Path directory, Set<String> links) throws IOException {
        Map<String, String> targets = new HashMap<>();
        for (String link : links) {
            Path file = resolve(directory, link);
            String target = Files.size(file) > MAX_TARGET_BYTES ? "" : textOf(Files.newInputStream(file));
            if (!target.isEmpty() && !target.contains("\0")) {
                targets.put(link, target);
            }
        }
        for (Map.Entry<String, String> link : targets.entrySet()) {
            if (!Links.leaves(link.getKey(), targets::get)) {
                Path file = resolve(directory, link.getKey());
                Files.delete(file);
                Files.createSymbolicLink(file, targetOf(link.getValue()));
            }
        }
    }

    /** Whether the directory has all that {@link #unpack} makes of the package of a folder. It reads every file. */
    static boolean matches(Path jar, Path directory, BooleanSupplier cancelled) throws IOException {
        ZipModes modes = ZipModes.read(jar);
        FileTime stored = timeOf(jar);
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            for (ZipEntry entry : PackageArchive.entries(zip)) {
                stopIf(cancelled);
                Path file = resolve(directory, entry.getName());
                PosixFileAttributes found = Files.readAttributes(file, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
                boolean same;
                if (entry.isDirectory()) {
                    same = found.isDirectory();
                } else if (modes.isLink(entry.getName())) {
                    same = found.isSymbolicLink()
                            && Files.readSymbolicLink(file).equals(targetOf(textOf(zip.getInputStream(entry))));
                } else {
                    same = found.isRegularFile() && found.size() == entry.getSize() && found.lastModifiedTime().equals(stored)
                            && found.permissions().equals(modes.isExecutable(entry.getName()) ? EXECUTABLE : PLAIN)
                            && checksumOf(file) == entry.getCrc();
                }
                if (!same) {
                    return false;
                }
            }
            return true;
        } catch (NoSuchFileException missing) {
            return false;
        }
    }

    /** Follows no link. The JDK lets the file system share the blocks of both files where it can. @param to is empty */
    public static void copy(Path from, Path to, BooleanSupplier cancelled) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : (Iterable<Path>) files.skip(1)::iterator) {
                stopIf(cancelled);
                Files.copy(file, to.resolve(from.relativize(file)),
                        LinkOption.NOFOLLOW_LINKS, StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }

    /** As {@link Path#resolve(String)}, but always in UTF-8. Under LANG=C only a URI can give a path bytes beyond ASCII. */
    public static Path resolve(Path directory, String path) {
        Path resolved = path.startsWith("/") ? Path.of("/") : directory;
        for (String name : MountedFiles.namesIn(path)) {
            if (name.chars().allMatch(c -> c < 0x80)) {
                resolved = resolved.resolve(name);
            } else {
                URI encoded = URI.create("file:///" + PERCENT_ENCODING.formatHex(name.getBytes(StandardCharsets.UTF_8)));
                resolved = resolved.resolve(Path.of(encoded).getFileName());
            }
        }
        return resolved;
    }

    static void stopIf(BooleanSupplier cancelled) throws InterruptedIOException {
        if (cancelled.getAsBoolean()) {
            throw new InterruptedIOException("unpacking was cancelled");
        }
    }

    private static Path targetOf(String text) {
        return MountedFiles.namesIn(text).isEmpty() ? Path.of(".") : resolve(Path.of(""), text);
    }

    private static String textOf(InputStream source) throws IOException {
        try (source) {
            return new String(source.readNBytes(MAX_TARGET_BYTES), StandardCharsets.UTF_8);
        }
    }

    /** In whole seconds, as in the headers of HTTP. */
    private static FileTime timeOf(Path jar) throws IOException {
        return FileTime.from(Files.getLastModifiedTime(jar).to(TimeUnit.SECONDS), TimeUnit.SECONDS);
    }

    private static long checksumOf(Path file) throws IOException {
        try (CheckedInputStream in = new CheckedInputStream(Files.newInputStream(file), new CRC32())) {
            in.transferTo(OutputStream.nullOutputStream());
            return in.getChecksum().getValue();
        }
    }
}
