package io.lazuli.packing;

import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.UUID;
import java.util.function.Consumer;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/**
 * Unpacks one tar stream with its modes, links and times. Its names may be anybody's, so nothing is written through a link. A
 * file gets its name only when it is whole.
 */
public final class TarExtractor {

    private static final int RECORD_BYTES = 512;
    /** Without the bits by which a program would run as the person who has fetched it. */
    private static final int MODE_BITS = 01777;

    private final TarArchiveInputStream tar;
    private final boolean overwrite;
    private final Consumer<Path> onSkipped;
    private boolean hasLeftOutAttributes;

    /** @param onSkipped is told of pipes and devices */
    public TarExtractor(InputStream in, boolean overwrite, Consumer<Path> onSkipped) {
        this.tar = new TarArchiveInputStream(new WithoutEnd(in), RECORD_BYTES, RawNames.CHARSET.name());
        this.overwrite = overwrite;
        this.onSkipped = onSkipped;
    }

    /**
     * Directories that exist keep their modes.
     *
     * @throws FileAlreadyExistsException if something is in the way
     */
    public void extractInto(Path directory) throws IOException {
        boolean isNew = !Files.exists(directory);
        Path root = Files.createDirectories(directory).toRealPath();
        SequencedMap<Path, TarArchiveEntry> madeDirectories = new LinkedHashMap<>();
        for (TarArchiveEntry entry = nextEntry(); entry != null; entry = nextEntry()) {
            Path target = resolve(root, entry.getName());
            if (!entry.isDirectory()) {
                extract(entry, target, root);
            } else if (isNew && target.equals(root)) {
                madeDirectories.putFirst(root, entry);
            } else if (!Files.isDirectory(target, LinkOption.NOFOLLOW_LINKS)) {
                if (overwrite) {
                    Files.deleteIfExists(target);
                }
                madeDirectories.put(Files.createDirectory(target, ownerOnly("rwx")), entry);
            }
        }
        for (var made : madeDirectories.reversed().entrySet()) {
            setTimeAndMode(made.getKey(), made.getValue());
        }
    }

    /** For a tar of one file or link, which gets another name. */
    public void extractAs(Path file) throws IOException {
        TarArchiveEntry entry = nextEntry();
        if (entry == null || entry.isDirectory() || entry.isLink()) {
            throw new IOException("the tar has no single file");
        }
        extract(entry, file.toAbsolutePath(), file.toAbsolutePath().getParent());
    }

    /** Whether an entry so far has had extended attributes or an ACL, which are never unpacked. */
    public boolean hasLeftOutAttributes() {
        return hasLeftOutAttributes;
    }

    /** Null at the end. */
    private TarArchiveEntry nextEntry() throws IOException {
        TarArchiveEntry entry = tar.getNextEntry();
        hasLeftOutAttributes |= entry != null && entry.getExtraPaxHeaders().keySet().stream()
                .anyMatch(key -> key.startsWith("SCHILY.xattr.") || key.startsWith("SCHILY.acl."));
        return entry;
    }

    private static Path resolve(Path root, String name) throws IOException {
        Path relative = RawNames.fromTar(name).normalize();
        if (relative.isAbsolute() || relative.startsWith("..")) {
            throw new IOException("the name '" + relative + "' leads out of the directory");
        }
        Path target = root;
        for (Path part : relative) {
            if (!Files.isDirectory(target, LinkOption.NOFOLLOW_LINKS)) {
                Files.createDirectory(target);
            }
            target = target.resolve(part);
        }
        return target;
    }

    private void extract(TarArchiveEntry entry, Path target, Path root) throws IOException {
        if (entry.isFIFO() || entry.isBlockDevice() || entry.isCharacterDevice()) {
            onSkipped.accept(target);
            return;
        }
        if (Files.isDirectory(target, LinkOption.NOFOLLOW_LINKS)) {
            throw new IOException(target + " is a directory");
        }
        if (!overwrite && Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
            throw new FileAlreadyExistsException(target.toString());
        }
        Path part = target.resolveSibling(".lazuli-" + UUID.randomUUID() + ".part");
        try {
            create(entry, part, root);
            Files.move(part, target, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(part);
        }
    }

    private void create(TarArchiveEntry entry, Path path, Path root) throws IOException {
        if (entry.isSymbolicLink()) {
            Files.createSymbolicLink(path, RawNames.fromTar(entry.getLinkName()));
            Files.getFileAttributeView(path, BasicFileAttributeView.class, LinkOption.NOFOLLOW_LINKS)
                    .setTimes(entry.getLastModifiedTime(), null, null);
        } else if (entry.isLink()) {
            Path original = resolve(root, entry.getLinkName());
            if (!Files.isRegularFile(original, LinkOption.NOFOLLOW_LINKS)) {
                throw new IOException("a hard link is to " + original + ", which is no file");
            }
            Files.createLink(path, original);
        } else {
            try (OutputStream out = Files.newOutputStream(Files.createFile(path, ownerOnly("rw-")))) {
                tar.transferTo(out);
            }
            setTimeAndMode(path, entry);
        }
    }

    private static void setTimeAndMode(Path path, TarArchiveEntry entry) throws IOException {
        Files.setLastModifiedTime(path, entry.getLastModifiedTime());
        Files.setAttribute(path, "unix:mode", entry.getMode() & MODE_BITS);
    }

    private static FileAttribute<?> ownerOnly(String rights) {
        return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(rights + "------"));
    }

    /** A whole tar ends with two empty records. The library would take the end of the stream for them. */
    private static final class WithoutEnd extends FilterInputStream {

        WithoutEnd(InputStream in) {
            super(in);
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            int read = in.read(into, offset, length);
            if (read < 0) {
                throw new EOFException("the tar ends too early");
            }
            return read;
        }
    }
}
