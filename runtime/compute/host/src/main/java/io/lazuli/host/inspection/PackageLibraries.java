package io.lazuli.host.inspection;

import io.lazuli.packing.ZipIndex;
import io.lazuli.packing.ZipSource;
import io.lazuli.spec.conf.PackageLimits;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Copies the {@code lib/*.jar} of a package to files. It reads no other entry, and blocks. */
final class PackageLibraries {

    private static final Pattern LIBRARY = Pattern.compile("lib/[^/]{1,255}\\.jar");
    private static final long MAX_UNPACKED_BYTES = 512L << 20;
    private static final int BUFFER_BYTES = 64 << 10;

    interface Visitor {
        void visit(String library, Path file) throws IOException;
    }

    private PackageLibraries() {}

    /** Visits them in the order of their names. The caller deletes the directory. */
    static void unpack(ZipSource zip, Path directory, Predicate<String> wanted, Visitor visitor) throws IOException {
        SortedMap<String, ZipIndex.Entry> libraries = new TreeMap<>();
        ZipIndex.read(zip, false, (name, entry) -> {
            if (LIBRARY.matcher(name).matches() && wanted.test(name) && !entry.link()
                    && libraries.size() < PackageLimits.MAX_LIBRARIES) {
                libraries.put(name, entry);
            }
        });
        long leftBytes = MAX_UNPACKED_BYTES;
        for (Map.Entry<String, ZipIndex.Entry> library : libraries.entrySet()) {
            leftBytes -= library.getValue().bytes();
            if (leftBytes < 0) {
                throw new IOException("the libraries of a package have more than " + (MAX_UNPACKED_BYTES >> 20) + " MiB");
            }
            Path file = Files.createTempFile(directory, "library-", ".jar");
            copy(library.getValue(), file);
            visitor.visit(library.getKey(), file);
        }
    }

    private static void copy(ZipIndex.Entry entry, Path file) throws IOException {
        try (InputStream in = entry.open(); OutputStream out = Files.newOutputStream(file)) {
            for (long leftBytes = entry.bytes(); leftBytes > 0; leftBytes -= BUFFER_BYTES) {
                out.write(in.readNBytes((int) Math.min(leftBytes, BUFFER_BYTES)));
            }
        }
    }
}
