package io.lazuli.host.packages;

import io.lazuli.spec.role.WebOptions;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.BiConsumer;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import java.util.zip.ZipInputStream;

/**
 * Reads the files of a WAR, which is a package, a folder in it or a file in it. It unpacks nothing to a disk. Each file is given
 * with its name and its first bytes as characters. Blocks; for one thread.
 */
final class WarEntries {

    private static final int MAX_HEAD_BYTES = 1 << 20;
    /** Of all passes and WARs of a package together. No other limit bounds what is in the archives that a package holds. */
    private static final long MAX_READ_BYTES = 2L << 30;
    /** An empty entry takes time too. */
    private static final int BYTES_PER_ENTRY = 512;

    private interface Visitor {
        void visit(String name, InputStream content) throws IOException;
    }

    private final ZipFile zip;
    private final String path;
    private final long maxBytes;
    private final byte[] buffer = new byte[MAX_HEAD_BYTES];
    private long readBytes;
    private boolean damaged;

    /** @param path as {@link WebOptions#war} has it */
    WarEntries(ZipFile zip, String path) {
        this(zip, path, 1);
    }

    /** @param wars how many share the limit */
    WarEntries(ZipFile zip, String path, int wars) {
        this.maxBytes = MAX_READ_BYTES / wars;
        this.zip = zip;
        this.path = path;
    }

    /** All but the libraries. */
    void readOwn(BiConsumer<String, String> reader) throws IOException {
        visitAll((name, content) -> reader.accept(name, isLibrary(name) ? "" : head(content)));
    }

    /** The files in the jars of {@code WEB-INF/lib}. */
    void readLibraries(BiConsumer<String, String> reader) throws IOException {
        visitAll((library, jar) -> {
            if (isLibrary(library)) {
                visitArchive(jar, (name, content) -> reader.accept(name, head(content)));
            }
        });
    }

    /** False if something was left out, because it is too large or no stream can read it. */
    boolean wasWhole() {
        return !damaged && readBytes < maxBytes;
    }

    private static boolean isLibrary(String name) {
        return name.startsWith("WEB-INF/lib/") && name.endsWith(".jar");
    }

    private void visitAll(Visitor visitor) throws IOException {
        ZipEntry file = zip.getEntry(path);
        if (file != null && !file.isDirectory()) {
            try (InputStream war = zip.getInputStream(file)) {
                visitArchive(war, visitor);
            }
            return;
        }
        String folder = path.equals(WebOptions.WHOLE_PACKAGE) ? "" : path + "/";
        for (ZipEntry entry : (Iterable<ZipEntry>) () -> zip.stream().map(ZipEntry.class::cast).iterator()) {
            if (!entry.isDirectory() && entry.getName().startsWith(folder) && readBytes < maxBytes) {
                try (InputStream content = zip.getInputStream(entry)) {
                    visitor.visit(entry.getName().substring(folder.length()), content);
                }
            }
        }
    }

    private void visitArchive(InputStream archive, Visitor visitor) throws IOException {
        ZipInputStream entries = new ZipInputStream(archive, StandardCharsets.ISO_8859_1);
        try {
            for (ZipEntry entry = entries.getNextEntry(); entry != null; entry = entries.getNextEntry()) {
                readBytes += BYTES_PER_ENTRY;
                visitor.visit(entry.getName(), entries);
                for (int count = 0; count >= 0 && readBytes < maxBytes; count = entries.read(buffer)) {
                    readBytes += count;
                }
                if (readBytes >= maxBytes) {
                    return;
                }
            }
        } catch (ZipException | EOFException | IllegalArgumentException e) {
            // The container reads an archive by its directory. It may succeed, and otherwise its start names the file.
            damaged = true;
        }
    }

    private String head(InputStream content) throws IOException {
        int count = content.readNBytes(buffer, 0, buffer.length);
        readBytes += count;
        return new String(buffer, 0, count, StandardCharsets.ISO_8859_1);
    }
}
