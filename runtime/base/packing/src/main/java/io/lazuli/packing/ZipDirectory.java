package io.lazuli.packing;

import io.lazuli.packing.input.StoredInput;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.stream.LongStream;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/**
 * The list of a zip file's entries (APPNOTE.TXT 4.3.12), for what {@link ZipFile} does not tell: the size of the list before it
 * is in the heap, Unix modes, the bytes of names, and where entries lie. It is read as a stream.
 */
public final class ZipDirectory implements Closeable {

    static final int TYPE_MASK = 0170000;
    static final int TYPE_FOLDER = 0040000;
    static final int TYPE_FILE = 0100000;
    static final int TYPE_LINK = 0120000;
    static final int OWNER_EXECUTE = 0100;
    static final int HOST_OFFSET = 5;
    static final int MODE_OFFSET = 40;
    static final byte HOST_UNIX = 3;

    private static final byte HOST_MACOS = 19;
    private static final int MAX_COMMENT_BYTES = 0xFFFF;
    private static final int ZIP64_END_SIGNATURE = 0x06064b50;
    private static final int ZIP64_LOCATOR_SIGNATURE = 0x07064b50;
    private static final int ZIP64_END_BYTES = 56;
    private static final int ZIP64_LOCATOR_BYTES = 20;
    private static final int ZIP64_END_AND_LOCATOR_BYTES = ZIP64_END_BYTES + ZIP64_LOCATOR_BYTES;
    private static final int ZIP64_SIZE_OFFSET = 40;
    private static final int ZIP64_START_OFFSET = 48;
    private static final int MAX_TAIL_BYTES = ZIP64_END_AND_LOCATOR_BYTES + ZipFile.ENDHDR + MAX_COMMENT_BYTES;
    /** The JDK searches in blocks, and so a little further than the format allows. */
    private static final int MAX_SEARCHED_BYTES = MAX_TAIL_BYTES + 1_024;
    private static final int BUFFER_BYTES = 16 << 10;

    private final boolean strict;
    private final Place place;
    private final InputStream in;
    private long position;

    /** @param header the record's part of fixed size @param position of the record in the file */
    record Entry(ByteBuffer header, byte[] name, ByteBuffer extra, long position) {

        /** 0 if the archive has none. */
        int mode() {
            byte host = header.get(HOST_OFFSET);
            return host == HOST_UNIX || host == HOST_MACOS ? header.getChar(MODE_OFFSET) : 0;
        }
    }

    private record Place(long start, long bytes, long prefixBytes) {}

    /** For a file that {@link ZipFile} judges. A missing list is empty, and a list ends at a record without a signature. */
    ZipDirectory(Path archive) throws IOException {
        this(new ZipSource.Local(archive), false);
    }

    /** @param strict whether a missing or damaged list is an error. The end record must then also tell where the entries lie */
    ZipDirectory(ZipSource zip, boolean strict) throws IOException {
        this.strict = strict;
        this.place = place(zip, strict);
        this.position = place.start();
        this.in = new BufferedInputStream(zip.openAt(position), BUFFER_BYTES);
    }

    /** The most that an end record says; 0 if there is none. An archive can have several, and the JDK may believe any. */
    public static long sizeBytes(Path archive) throws IOException {
        ZipSource zip = new ZipSource.Local(archive);
        if (StoredInput.isOpen()) {
            // It was accepted for what its last end record says.
            return place(zip, false).bytes();
        }
        long length = zip.lengthBytes();
        ByteBuffer tail = readAt(zip, Math.max(0, length - MAX_SEARCHED_BYTES), MAX_SEARCHED_BYTES);
        LongStream.Builder sizes = LongStream.builder();
        for (int end = tail.limit() - ZipFile.ENDHDR; end >= 0; end--) {
            if (tail.getInt(end) == ZipFile.ENDSIG) {
                sizes.add(Integer.toUnsignedLong(tail.getInt(end + ZipFile.ENDSIZ))).add(sizeOfZip64(zip, tail, end));
            }
        }
        return sizes.build().filter(size -> size >= 0 && size < length).max().orElse(0);
    }

    /** The locator before an end record can point anywhere in the file. */
    private static long sizeOfZip64(ZipSource zip, ByteBuffer tail, int end) throws IOException {
        int locator = end - ZIP64_LOCATOR_BYTES;
        long position = locator >= 0 && tail.getInt(locator) == ZIP64_LOCATOR_SIGNATURE ? tail.getLong(locator + Long.BYTES) : -1;
        if (position < 0 || position > zip.lengthBytes() - ZIP64_END_BYTES) {
            return 0;
        }
        ByteBuffer record = readAt(zip, position, ZIP64_END_BYTES);
        return record.getInt(0) == ZIP64_END_SIGNATURE ? record.getLong(ZIP64_SIZE_OFFSET) : 0;
    }

    private static Place place(ZipSource zip, boolean strict) throws IOException {
        long length = zip.lengthBytes();
        long tailStart = Math.max(0, length - MAX_TAIL_BYTES);
        ByteBuffer tail = readAt(zip, tailStart, MAX_TAIL_BYTES);
        for (int end = tail.limit() - ZipFile.ENDHDR; end >= 0; end--) {
            if (tail.getInt(end) == ZipFile.ENDSIG) {
                int end64 = end - ZIP64_END_AND_LOCATOR_BYTES;
                boolean zip64 = end64 >= 0 && tail.getInt(end64) == ZIP64_END_SIGNATURE;
                long size = zip64 ? tail.getLong(end64 + ZIP64_SIZE_OFFSET) : tail.getInt(end + ZipFile.ENDSIZ);
                long offset = zip64 ? tail.getLong(end64 + ZIP64_START_OFFSET) : tail.getInt(end + ZipFile.ENDOFF);
                long start = tailStart + (zip64 ? end64 : end) - size;
                if (size >= 0 && (strict ? offset >= 0 && start >= offset : size < length)) {
                    return new Place(Math.max(0, start), size, start - offset);
                }
            }
        }
        if (strict) {
            throw new ZipException("the list of entries is missing");
        }
        return new Place(0, 0, 0);
    }

    private static ByteBuffer readAt(ZipSource zip, long position, int maxBytes) throws IOException {
        try (InputStream in = zip.openAt(position)) {
            return read(in, (int) Math.min(zip.lengthBytes() - position, maxBytes));
        }
    }

    /** @throws EOFException if there are fewer bytes */
    static ByteBuffer read(InputStream in, int count) throws IOException {
        byte[] bytes = new byte[count];
        new DataInputStream(in).readFully(bytes);
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** The bytes before the archive, such as a launch script. The offsets of entries do not count them. */
    long prefixBytes() {
        return place.prefixBytes();
    }

    /** In the order of {@link ZipFile#stream}; null after the last. */
    Entry next() throws IOException {
        if (position >= place.start() + place.bytes()) {
            return null;
        }
        ByteBuffer header = readPart(ZipFile.CENHDR);
        if (header.limit() < ZipFile.CENHDR || header.getInt(0) != ZipFile.CENSIG) {
            if (strict) {
                throw new ZipException("the list of entries is damaged");
            }
            return null;
        }
        byte[] name = readPart(header.getChar(ZipFile.CENNAM)).array();
        Entry entry = new Entry(header, name, readPart(header.getChar(ZipFile.CENEXT)), position);
        position += ZipFile.CENHDR + name.length + entry.extra().limit() + readPart(header.getChar(ZipFile.CENCOM)).limit();
        return entry;
    }

    private ByteBuffer readPart(int count) throws IOException {
        return strict ? read(in, count) : ByteBuffer.wrap(in.readNBytes(count)).order(ByteOrder.LITTLE_ENDIAN);
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
