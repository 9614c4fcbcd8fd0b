package io.lazuli.backup.destination;

import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupException.Reason;
import io.lazuli.backup.work.Interrupts;
import io.lazuli.kernel.files.DurableFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** A folder. What is created in it is for its owner alone. A file is written under another name, forced to disk, and renamed. */
final class FolderDestination implements Destination {

    private static final String INCOMING = "incoming";
    private static final String PREFIX = "lazuli-";
    private static final String SUFFIX = ".part";
    /** A half-written file of this age was left by a crash. */
    private static final Duration MAX_INCOMING_AGE = Duration.ofHours(1);
    /** Of one system call: the JDK keeps a native buffer of this size for each thread. */
    private static final int SLICE_BYTES = 256 << 10;

    private final Path root;

    private FolderDestination(Path root) {
        this.root = root;
    }

    static FolderDestination of(String text) {
        if (text.isBlank()) {
            throw new BackupException(Reason.FAILED,
                    "the place of the backups is empty: name a folder or the URL of a container");
        }
        try {
            return new FolderDestination(Path.of(text).toAbsolutePath());
        } catch (InvalidPathException e) {
            throw new BackupException(Reason.FAILED, "not the name of a folder: " + e.getMessage(), e);
        }
    }

    @Override
    public void create() {
        try {
            if (!Files.isDirectory(root)) {
                DurableFiles.createDirectories(root.getParent());
                createPrivate(root);
            }
        } catch (IOException e) {
            throw failure("create", root, e);
        }
        Instant oldest = Instant.now().minus(MAX_INCOMING_AGE);
        for (Listed file : list(INCOMING)) {
            boolean isOurs = file.name().startsWith(INCOMING + "/" + PREFIX) && file.name().endsWith(SUFFIX);
            if (isOurs && file.modified().isBefore(oldest)) {
                delete(file.name());
            }
        }
    }

    @Override
    public void write(String name, byte[] bytes, int lengthBytes) {
        Path file = root.resolve(name);
        try {
            createPrivate(root.resolve(INCOMING));
            createPrivate(file.getParent());
            Path fresh = Files.createTempFile(root.resolve(INCOMING), PREFIX, SUFFIX);
            try {
                try (OutputStream out = Files.newOutputStream(fresh)) {
                    for (int done = 0; done < lengthBytes; done += SLICE_BYTES) {
                        out.write(bytes, done, Math.min(SLICE_BYTES, lengthBytes - done));
                    }
                }
                DurableFiles.moveInto(fresh, file);
            } finally {
                Files.deleteIfExists(fresh);
            }
        } catch (IOException e) {
            throw failure("write", file, e);
        }
    }

    @Override
    public Optional<byte[]> read(String name, long offset, int maxBytes) {
        Path file = root.resolve(name);
        try (FileChannel channel = FileChannel.open(file); InputStream in = Channels.newInputStream(channel.position(offset))) {
            byte[] bytes = new byte[Math.clamp(channel.size() - offset, 0, maxBytes)];
            int done = 0;
            while (done < bytes.length) {
                int count = in.read(bytes, done, Math.min(SLICE_BYTES, bytes.length - done));
                if (count < 0) {
                    return Optional.of(Arrays.copyOf(bytes, done));
                }
                done += count;
            }
            return Optional.of(bytes);
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw failure("read", file, e);
        }
    }

    @Override
    public List<Listed> list(String directory) {
        List<Listed> files = new ArrayList<>();
        try (DirectoryStream<Path> paths = Files.newDirectoryStream(root.resolve(directory))) {
            for (Path path : paths) {
                attributes(path).filter(BasicFileAttributes::isRegularFile).ifPresent(file -> files.add(
                        new Listed(directory + "/" + path.getFileName(), file.size(), file.lastModifiedTime().toInstant())));
            }
        } catch (NoSuchFileException e) {
            if (!Files.isDirectory(root)) {
                throw new BackupException(Reason.FAILED, "there is no folder " + root, e);
            }
        } catch (DirectoryIteratorException e) {
            throw failure("list", root.resolve(directory), e.getCause());
        } catch (IOException e) {
            throw failure("list", root.resolve(directory), e);
        }
        files.sort(Comparator.comparing(Listed::name));
        return files;
    }

    @Override
    public void delete(String name) {
        Path file = root.resolve(name);
        try {
            if (Files.deleteIfExists(file)) {
                DurableFiles.sync(file.getParent());
            }
        } catch (IOException e) {
            throw failure("delete", file, e);
        }
    }

    @Override
    public void close() {}

    @Override
    public String toString() {
        return root.toString();
    }

    private static Optional<BasicFileAttributes> attributes(Path path) throws IOException {
        try {
            return Optional.of(Files.readAttributes(path, BasicFileAttributes.class));
        } catch (NoSuchFileException deletedMeanwhile) {
            return Optional.empty();
        }
    }

    private static void createPrivate(Path directory) throws IOException {
        if (Files.isDirectory(directory)) {
            return;
        }
        try {
            Files.createDirectory(directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        } catch (FileAlreadyExistsException e) {
            if (!Files.isDirectory(directory)) {
                throw e;
            }
        }
        DurableFiles.sync(directory.getParent());
    }

    private static BackupException failure(String verb, Path path, IOException e) {
        Interrupts.check();
        String cause = switch (e) {
            case AccessDeniedException denied -> "permission denied";
            case FileAlreadyExistsException file -> file.getFile() + " is not a folder";
            case NoSuchFileException missing -> missing.getFile() + " does not exist";
            case FileSystemException other when other.getReason() != null -> other.getReason();
            default -> e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage();
        };
        return new BackupException(Reason.FAILED, "cannot " + verb + " " + path + ": " + cause, e);
    }
}
