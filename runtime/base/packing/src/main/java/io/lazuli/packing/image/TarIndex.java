package io.lazuli.packing.image;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.utils.BoundedArchiveInputStream;

/**
 * Where the files of an image's tar file are. A plain one is read in place, and the contents of a compressed one go into one
 * spool file. The scan ends at the first name that no image archive has, so other archives cost next to nothing.
 */
final class TarIndex implements ArchiveFiles {

    private static final int BLOCK_BYTES = 512;
    private static final int MAX_HEADER_BYTES = 16 << 10;
    private static final int MAX_ENTRIES = 20_000;
    /** With the target of a link. The paths of all entries are in the heap. */
    private static final int MAX_PATH_CHARS = 600;
    private static final int MAX_LINKS = 8;
    private static final long MAX_SPOOL_BYTES = 128L << 30;
    private static final Pattern BLOB_NAME =
            Pattern.compile("((sha256[:-])?[0-9a-f]{64,128}(\\.json|\\.tar)?|layer\\.tar)(\\.gz|\\.zst)?");
    /** No roles are found in files of these names. */
    private static final Pattern OTHER_NAME = Pattern.compile("(manifest|index|config)\\.json(\\.lock)?|oci-layout|repositories"
            + "|json|VERSION|(README|LICENSE)(\\.md|\\.txt)?|\\.DS_Store|\\._.*");

    private record Extent(long offset, long sizeBytes) {}

    private final FileChannel contents;
    private final boolean spooled;
    private final Map<String, Extent> files = new HashMap<>();
    private final Map<String, String> links = new HashMap<>();
    private boolean hasBlob;
    private String top = "/";

    private TarIndex(FileChannel contents, boolean spooled) {
        this.contents = contents;
        this.spooled = spooled;
    }

    /** It is empty if the file is no tar, or has other things than images. */
    static Optional<ArchiveFiles> read(Path file, Path scratch) throws IOException, ImageException {
        boolean compressed;
        try (InputStream in = Files.newInputStream(file)) {
            compressed = Compression.of(in.readNBytes(Compression.MAGIC_BYTES)) != Compression.NONE;
        }
        TarIndex index = new TarIndex(!compressed ? FileChannel.open(file)
                : FileChannel.open(Files.createTempFile(scratch, "lazuli-image-", ""), StandardOpenOption.READ,
                        StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE), compressed);
        boolean found = false;
        try {
            found = compressed ? index.spool(file) : index.scan(Channels.newInputStream(index.contents));
        } catch (IOException | IllegalArgumentException e) {
            // Before the first blob it may be any file, whose damage the packer reports.
            if (index.hasBlob) {
                throw new ImageException("the archive is damaged or incomplete"
                        + (compressed ? ", or " + scratch + " is full" : "")
                        + ": " + Objects.toString(e.getMessage(), "it ends early"));
            }
        } finally {
            if (!found) {
                index.close();
            }
        }
        return found ? Optional.of(index) : Optional.empty();
    }

    private boolean spool(Path file) throws IOException, ImageException {
        try (InputStream raw = Files.newInputStream(file); InputStream in = Compression.decoding(raw)) {
            return scan(in);
        }
    }

    private boolean scan(InputStream in) throws IOException, ImageException {
        for (int count = 0; count < MAX_ENTRIES; count++) {
            // A new reader for each entry, because the library would read the contents that it skips.
            TarArchiveEntry entry = new TarArchiveInputStream(limited(in, MAX_HEADER_BYTES), UTF_8.name()).getNextEntry();
            if (entry == null) {
                findTop();
                return true;
            }
            String path = ConfigParser.absolute(entry.getName());
            String name = path.substring(path.lastIndexOf('/') + 1);
            boolean isBlob = BLOB_NAME.matcher(name).matches();
            if (path.length() + entry.getLinkName().length() > MAX_PATH_CHARS || path.contains("/WEB-INF")
                    || !(isBlob || entry.isDirectory() || OTHER_NAME.matcher(name).matches())) {
                return false;
            }
            hasBlob |= isBlob;
            add(path, entry, in);
        }
        return false;
    }

    private void add(String path, TarArchiveEntry entry, InputStream in) throws IOException, ImageException {
        if (entry.isLink() || entry.isSymbolicLink()) {
            links.put(path, ConfigParser.absolute((entry.isLink() ? "" : path + "/../") + entry.getLinkName()));
        } else if (!entry.isDirectory()) {
            files.put(path, new Extent(contents.position(), entry.getSize()));
            if (!spooled) {
                in.skipNBytes(entry.getSize());
            } else if (entry.getSize() > MAX_SPOOL_BYTES - contents.position()) {
                throw ImageException.tooLarge("the archive has more than " + (MAX_SPOOL_BYTES >> 30) + " GiB unpacked");
            } else if (limited(in, entry.getSize()).transferTo(Channels.newOutputStream(contents)) < entry.getSize()) {
                throw new EOFException();
            }
            in.skipNBytes(Math.floorMod(-entry.getSize(), BLOCK_BYTES));
        }
    }

    private static InputStream limited(InputStream in, long maxBytes) {
        return new InputStream() {
            private long leftBytes = maxBytes;

            @Override
            public int read() throws IOException {
                return leftBytes-- > 0 ? in.read() : -1;
            }

            @Override
            public int read(byte[] target, int offset, int length) throws IOException {
                int count = leftBytes > 0 ? in.read(target, offset, (int) Math.min(length, leftBytes)) : -1;
                leftBytes -= Math.max(0, count);
                return count;
            }
        };
    }

    /** An archive of a layout's directory has that directory's name before all paths. */
    private void findTop() {
        files.keySet().stream().filter(path -> path.endsWith("/" + OciLayout.MARK) || path.endsWith("/" + DockerArchive.LIST))
                .map(path -> path.substring(0, path.lastIndexOf('/') + 1)).min(Comparator.comparingInt(String::length))
                .ifPresent(directory -> top = directory);
    }

    private Optional<Extent> find(String path) {
        String target = ConfigParser.absolute(top + path);
        for (int i = 0; i < MAX_LINKS; i++) {
            target = links.getOrDefault(target, target);
        }
        return Optional.ofNullable(files.get(target));
    }

    @Override
    public Optional<Long> sizeBytes(String path) {
        return find(path).map(Extent::sizeBytes);
    }

    @Override
    public InputStream open(String path) throws IOException {
        Extent extent = find(path).orElseThrow(() -> new NoSuchFileException(path));
        return new BoundedArchiveInputStream(extent.offset(), extent.sizeBytes()) {
            @Override
            protected int read(long position, ByteBuffer into) throws IOException {
                int count = contents.read(into, position);
                into.flip();
                return count;
            }
        };
    }

    @Override
    public void close() throws IOException {
        contents.close();
    }
}
