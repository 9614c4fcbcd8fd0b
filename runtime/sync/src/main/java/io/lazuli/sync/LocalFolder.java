package io.lazuli.sync;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Reads the folder. It follows no link, and calls a name absent only when the system says so. */
final class LocalFolder {

    private static final boolean UTF8_NAMES = System.getProperty("sun.jnu.encoding", "UTF-8").equalsIgnoreCase("UTF-8");
    private static final int BUFFER_BYTES = 256 << 10;
    private static final int TYPE_BITS = 0170000;
    private static final int REGULAR = 0100000;
    private static final int DIRECTORY = 0040000;
    private static final int LINK = 0120000;
    private static final int OWNER_EXECUTES = 0100;

    private final Path root;
    private final boolean hasExecutableBit;
    private final boolean ignoresCase;

    LocalFolder(Path root, boolean hasExecutableBit) {
        this.root = root;
        this.hasExecutableBit = hasExecutableBit;
        this.ignoresCase = Files.exists(root.resolve(StateFolder.NAME.toUpperCase(Locale.ROOT)), NOFOLLOW_LINKS);
    }

    /** The name must have no {@link #flaw}. */
    Path path(String name) {
        return root.resolve(name);
    }

    /** Why this folder cannot hold the name. */
    static Optional<String> flaw(String name) {
        if (!UTF8_NAMES && name.chars().anyMatch(c -> c > Byte.MAX_VALUE)) {
            return Optional.of("the name needs a locale with UTF-8, such as LC_ALL=C.UTF-8");
        }
        return Names.flaw(name);
    }

    /** Whether the text of this entry's name leads back to it. */
    static boolean isDecodable(Path entry) {
        try {
            return entry.resolveSibling(entry.getFileName().toString()).equals(entry);
        } catch (InvalidPathException undecodable) {
            return false;
        }
    }

    /** A folder is looked into only if the name ends with a slash. */
    Local look(String name) {
        Optional<String> flaw = flaw(name);
        if (flaw.isPresent()) {
            return new Local.Blocked(flaw.get());
        }
        try {
            for (String ancestor : Names.ancestors(name)) {
                Local above = stat(path(ancestor));
                if (!(above instanceof Local.Folder)) {
                    return above instanceof Local.Blocked no ? new Local.Blocked(ancestor + ": " + no.reason())
                            : new Local.Absent();
                }
            }
            Local found = stat(path(name));
            if (!(found instanceof Local.Absent) && !isSpelledSo(path(name))) {
                return new Local.Absent();
            }
            return found instanceof Local.Folder && name.endsWith("/") ? new Local.Folder(isEmpty(path(name))) : found;
        } catch (NoSuchFileException gone) {
            return new Local.Absent();
        } catch (IOException | InvalidPathException e) {
            return new Local.Blocked(reason(e));
        }
    }

    /** For a path whose folders are known to be no links. */
    Local stat(Path path) {
        try {
            Map<String, Object> all = Files.readAttributes(path, "unix:mode,size,lastModifiedTime,ctime,ino", NOFOLLOW_LINKS);
            int mode = (Integer) all.get("mode");
            return switch (mode & TYPE_BITS) {
                case REGULAR -> new Local.File(new Stamp((Long) all.get("size"),
                        Records.instant(Records.nanos(((FileTime) all.get("lastModifiedTime")).toInstant())),
                        ((FileTime) all.get("ctime")).toInstant(), (Long) all.get("ino"),
                        hasExecutableBit && (mode & OWNER_EXECUTES) != 0));
                case DIRECTORY -> new Local.Folder(false);
                case LINK -> new Local.Blocked("it is a link, and links are not synced");
                default -> new Local.Blocked("it is neither a file nor a folder");
            };
        } catch (NoSuchFileException none) {
            return new Local.Absent();
        } catch (IOException e) {
            return new Local.Blocked(reason(e));
        }
    }

    /** Where case is ignored, a path also finds what is spelled differently. */
    boolean isSpelledSo(Path existing) throws IOException {
        return !ignoresCase || existing.toRealPath(NOFOLLOW_LINKS).equals(existing);
    }

    void expect(String name, Local expected) throws LocalChange {
        if (!look(name).equals(expected)) {
            throw new LocalChange();
        }
    }

    FileChannel open(String name) throws IOException {
        if (!(look(name) instanceof Local.File)) {
            throw new LocalChange();
        }
        return FileChannel.open(path(name), StandardOpenOption.READ, NOFOLLOW_LINKS);
    }

    static boolean isEmpty(Path folder) throws IOException {
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(folder)) {
            return !entries.iterator().hasNext();
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
    }

    /** Of the bytes that the file has now, in hex. */
    static String sha256(FileChannel file) throws IOException {
        MessageDigest digest = digest();
        long length = file.size();
        ByteBuffer buffer = ByteBuffer.allocate((int) Math.min(length, BUFFER_BYTES));
        for (long at = 0; at < length && file.read(buffer.clear(), at) >= 0; at += buffer.limit()) {
            digest.update(buffer.flip());
        }
        return HexFormat.of().formatHex(digest.digest());
    }

    static MessageDigest digest() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Without the path, which Java often gives in place of a reason. */
    static String reason(Exception failure) {
        return switch (failure) {
            case AccessDeniedException denied -> "permission denied";
            case FileSystemException system when system.getReason() != null -> system.getReason();
            case FileSystemException system -> system.toString();
            default -> failure.getMessage() == null ? failure.toString() : failure.getMessage();
        };
    }
}
