package io.lazuli.host.inspection;

import io.lazuli.packing.ZipDirectory;
import io.lazuli.packing.ZipSource;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * The class files of a package, in the order in which a role finds them. The libraries are unpacked when the jar itself first
 * lacks a class. It keeps no class, and fails when it has done too much work. It blocks, and is for one thread.
 */
final class PackageClassPath implements AutoCloseable {

    static final int MAX_NAME_CHARS = 500;
    private static final int MAX_CLASS_BYTES = 512 << 10;
    /** The lists of entries are in the heap. These are about 150,000 entries. */
    private static final int MAX_DIRECTORY_BYTES = 16 << 20;
    /** Bytes and characters that are read, also repeatedly. That takes a few seconds. */
    private static final long MAX_WORK = 256L << 20;
    private static final int WORK_PER_LOOK_UP = 128;
    private static final List<String> PROVIDED_PREFIXES =
            List.of("java/", "scala/", "org/apache/pekko/", "io/lazuli/role/", "com/typesafe/config/", "org/slf4j/");

    private final Path jar;
    private final Path scratch;
    private final List<ZipFile> archives = new ArrayList<>();
    private boolean hasLibraries;
    private long directoryBytes;
    private long work;

    /** @param scratch gets the libraries; the caller deletes it */
    PackageClassPath(Path jar, Path scratch) throws IOException {
        this.jar = jar;
        this.scratch = scratch;
        open(jar);
    }

    /** Whether the cloud has the class, so that an update does not change it. */
    static boolean isProvided(String name) {
        return PROVIDED_PREFIXES.stream().anyMatch(name::startsWith);
    }

    /** Empty if the class is none of the package's. */
    Optional<ClassFile> find(String name) throws IOException {
        charge(WORK_PER_LOOK_UP);
        if (name.isEmpty() || name.startsWith("[") || name.length() > MAX_NAME_CHARS || isProvided(name)) {
            return Optional.empty();
        }
        String path = name + ".class";
        if (!hasLibraries && archives.getFirst().getEntry(path) == null) {
            hasLibraries = true;
            PackageLibraries.unpack(new ZipSource.Local(jar), scratch, library -> true, (library, file) -> open(file));
        }
        for (ZipFile archive : archives) {
            charge(path.length());
            ZipEntry entry = archive.getEntry(path);
            if (entry != null) {
                return Optional.of(read(name, archive, entry));
            }
        }
        return Optional.empty();
    }

    private ClassFile read(String name, ZipFile archive, ZipEntry entry) throws IOException {
        try (InputStream in = archive.getInputStream(entry)) {
            byte[] bytes = in.readNBytes(MAX_CLASS_BYTES + 1);
            charge(Math.max(bytes.length, entry.getCompressedSize()));
            return bytes.length > MAX_CLASS_BYTES ? ClassFile.opaque(name) : ClassFileParser.parse(name, bytes);
        }
    }

    /** Counts further work with the classes. */
    void charge(long amount) throws IOException {
        work += amount;
        if (work > MAX_WORK) {
            throw new IOException("a package has too many classes");
        }
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException("the node stops");
        }
    }

    private void open(Path file) throws IOException {
        directoryBytes += ZipDirectory.sizeBytes(file);
        if (directoryBytes > MAX_DIRECTORY_BYTES) {
            throw new IOException("a package has too many entries");
        }
        archives.add(new ZipFile(file.toFile()));
    }

    @Override
    public void close() throws IOException {
        for (ZipFile archive : archives) {
            archive.close();
        }
    }
}
