package io.lazuli.packing;

import io.lazuli.packing.input.ListingPool;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/** A zip file as a tree, whose files can be read while the zip file is open. */
final class ZipReader {

    /** What the format prescribes for names that are not marked as UTF-8. Most tools of Unix write UTF-8 without the mark. */
    private static final Charset LEGACY = Charset.forName("IBM437");
    /** The extra field in which Info-ZIP, 7-Zip and WinRAR repeat such a name in UTF-8, after a version and a checksum. */
    private static final int UNICODE_PATH = 0x7075;
    private static final int UNICODE_PATH_HEAD_BYTES = 5;

    private final ZipFile zip;
    private Optional<String> guessedName = Optional.empty();

    ZipReader(ZipFile zip) {
        this.zip = zip;
    }

    /** Empty if it is no zip file that the JDK can read. It takes names in any encoding. */
    static Optional<ZipFile> open(Path file) throws IOException, PackingException {
        long directoryBytes = ZipDirectory.sizeBytes(file);
        if (directoryBytes > PackingLimits.MAX_DIRECTORY_BYTES) {
            throw PackingException.tooLarge("the package has too many entries: their list takes more than "
                    + (PackingLimits.MAX_DIRECTORY_BYTES >> 20) + " MiB");
        }
        ListingPool.charge(directoryBytes);
        try {
            return Optional.of(new ZipFile(file.toFile(), StandardCharsets.ISO_8859_1));
        } catch (ZipException | EOFException noZip) {
            return Optional.empty();
        }
    }

    Tree read(Path file) throws IOException, PackingException {
        Tree tree = new Tree();
        long archiveBytes = Files.size(file);
        long bytes = 0;
        try (ZipDirectory directory = new ZipDirectory(file)) {
            for (Iterator<? extends ZipEntry> entries = zip.stream().iterator(); entries.hasNext(); ) {
                ZipEntry entry = entries.next();
                ZipDirectory.Entry listed = directory.next();
                if (listed == null || entry.getSize() < 0) {
                    throw new PackingException("the archive is damaged at '" + entry.getName() + "'");
                }
                PackingLimits.checkUnpacked(entry.getSize(), archiveBytes);
                bytes += entry.getSize();
                PackingLimits.checkUnpacked(bytes, archiveBytes);
                String name = name(listed.name(), entry).replace('\\', '/');
                tree.add(name, item(entry, name.endsWith("/") ? ZipDirectory.TYPE_FOLDER : listed.mode()));
            }
        }
        return tree;
    }

    /** One of the names whose encoding the archive does not tell. */
    Optional<String> guessedName() {
        return guessedName;
    }

    private String name(byte[] bytes, ZipEntry entry) {
        return FileNameDecoder.utf8(bytes).or(() -> unicodePath(entry)).orElseGet(() -> {
            guessedName = Optional.of(new String(bytes, LEGACY));
            return guessedName.get();
        });
    }

    private static Optional<String> unicodePath(ZipEntry entry) {
        ByteBuffer extra = ByteBuffer.wrap(Objects.requireNonNullElse(entry.getExtra(), new byte[0]));
        while (extra.order(ByteOrder.LITTLE_ENDIAN).remaining() >= 2 * Character.BYTES) {
            int id = extra.getChar();
            byte[] field = new byte[Math.min(extra.getChar(), extra.remaining())];
            extra.get(field);
            if (id == UNICODE_PATH && field.length > UNICODE_PATH_HEAD_BYTES) {
                return FileNameDecoder.utf8(Arrays.copyOfRange(field, UNICODE_PATH_HEAD_BYTES, field.length));
            }
        }
        return Optional.empty();
    }

    private Item item(ZipEntry entry, int mode) throws IOException {
        return switch (mode & ZipDirectory.TYPE_MASK) {
            case ZipDirectory.TYPE_FOLDER -> Item.Folder.of(new TreeMap<>());
            case ZipDirectory.TYPE_LINK -> {
                try (InputStream in = checked(entry)) {
                    yield new Item.Link(new String(in.readNBytes(PackingLimits.MAX_TARGET_BYTES + 1), StandardCharsets.UTF_8));
                }
            }
            case ZipDirectory.TYPE_FILE, 0 -> new Item.File(entry.getSize(), mode(mode), 0, () -> checked(entry));
            default -> new Item.Special();
        };
    }

    static Item.Mode mode(int mode) {
        if (mode == 0) {
            return Item.Mode.UNKNOWN;
        }
        return (mode & ZipDirectory.OWNER_EXECUTE) == 0 ? Item.Mode.PLAIN : Item.Mode.EXECUTABLE;
    }

    /** {@link ZipFile} compares neither size nor checksum, and the package would get new ones that hide the damage. */
    private InputStream checked(ZipEntry entry) throws IOException {
        return new CheckedInputStream(zip.getInputStream(entry), new CRC32()) {
            private long bytes;

            @Override
            public int read(byte[] buffer, int offset, int length) throws IOException {
                int read = super.read(buffer, offset, length);
                bytes += Math.max(read, 0);
                if (bytes > entry.getSize() || (read < 0 && getChecksum().getValue() != entry.getCrc())) {
                    throw new ZipException("'" + entry.getName() + "' does not have the size or checksum that is listed");
                }
                return read;
            }
        };
    }
}
