package io.lazuli.packing;

import io.lazuli.kernel.files.DurableFiles;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.UserDefinedFileAttributeView;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;

/** A tar of a file or of a directory's content, made while it is read. It keeps modes, links and times, but no owners. */
public final class TarStream extends InputStream {

    private static final int PIECE_BYTES = 64 << 10;
    private static final int MODE_BITS = 07777;

    private record Source(Path path, String name) {}

    private final Deque<Source> waiting = new ArrayDeque<>();
    private final ByteArrayOutputStream made = new ByteArrayOutputStream();
    private final TarArchiveOutputStream tar = new TarArchiveOutputStream(made, RawNames.CHARSET.name());
    private final Consumer<Path> onSkipped;
    private ByteArrayInputStream piece = new ByteArrayInputStream(new byte[0]);
    /** Null between files. */
    private InputStream file;
    private boolean ended;
    private boolean hasLeftOutAttributes;

    /**
     * @param fileName that a single file gets in place of its own
     * @param onSkipped is told of pipes, sockets and devices
     */
    public TarStream(Path source, Optional<String> fileName, Consumer<Path> onSkipped) throws IOException {
        this.onSkipped = onSkipped;
        tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_GNU);
        tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
        if (Files.isDirectory(source)) {
            noteAttributes(source);
            addChildren(source, "");
        } else {
            waiting.add(new Source(source.toRealPath(),
                    fileName.map(RawNames::ofText).orElse(RawNames.of(source.getFileName()))));
        }
    }

    /** Whether a file so far has had extended attributes of the namespace {@code user}. The JDK cannot see POSIX ACLs. */
    public boolean hasLeftOutAttributes() {
        return hasLeftOutAttributes;
    }

    private void noteAttributes(Path path) {
        UserDefinedFileAttributeView view = Files.getFileAttributeView(path, UserDefinedFileAttributeView.class);
        try {
            // macOS marks nearly each file with attributes of its own.
            hasLeftOutAttributes = hasLeftOutAttributes
                    || (view != null && view.list().stream().anyMatch(name -> !name.startsWith("com.apple.")));
        } catch (IOException e) {
            // The file system has no attributes. Any other fault also fails the reading of the file.
        }
    }

    @Override
    public int read() throws IOException {
        return fill().read();
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        return fill().read(into, offset, length);
    }

    private InputStream fill() throws IOException {
        while (piece.available() == 0 && !ended) {
            if (file != null) {
                copyPiece();
            } else if (!waiting.isEmpty()) {
                begin(waiting.pop());
            } else {
                tar.close();
                ended = true;
            }
            piece = new ByteArrayInputStream(made.toByteArray());
            made.reset();
        }
        return piece;
    }

    /** The library fails if the file's length has changed. */
    private void copyPiece() throws IOException {
        byte[] bytes = file.readNBytes(PIECE_BYTES);
        tar.write(bytes);
        if (bytes.length < PIECE_BYTES) {
            file.close();
            file = null;
            tar.closeArchiveEntry();
        }
    }

    private void begin(Source source) throws IOException {
        BasicFileAttributes attributes =
                Files.readAttributes(source.path(), BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        TarArchiveEntry entry;
        if (attributes.isDirectory()) {
            entry = new TarArchiveEntry(source.name() + "/");
            addChildren(source.path(), entry.getName());
        } else if (attributes.isSymbolicLink()) {
            entry = new TarArchiveEntry(source.name(), TarConstants.LF_SYMLINK);
            entry.setLinkName(RawNames.of(Files.readSymbolicLink(source.path())));
        } else if (attributes.isRegularFile()) {
            entry = new TarArchiveEntry(source.name());
            entry.setSize(attributes.size());
            file = Files.newInputStream(source.path());
        } else {
            onSkipped.accept(source.path());
            return;
        }
        if (!attributes.isSymbolicLink()) {
            noteAttributes(source.path());
        }
        entry.setMode((int) Files.getAttribute(source.path(), "unix:mode", LinkOption.NOFOLLOW_LINKS) & MODE_BITS);
        entry.setLastModifiedTime(attributes.lastModifiedTime());
        tar.putArchiveEntry(entry);
        if (file == null) {
            tar.closeArchiveEntry();
        }
    }

    private void addChildren(Path directory, String prefix) throws IOException {
        DurableFiles.list(directory).stream().sorted(Comparator.reverseOrder())
                .forEach(child -> waiting.push(new Source(child, prefix + RawNames.of(child.getFileName()))));
    }

    @Override
    public void close() throws IOException {
        if (file != null) {
            file.close();
        }
    }
}
