package io.lazuli.packing;

import io.lazuli.packing.input.StoredInput;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.stream.LongStream;
import java.util.zip.ZipFile;

/**
 * The list of a zip file's entries (APPNOTE.TXT 4.3.12), for what {@link ZipFile} does not tell: the size of the list before it
 * is in the heap, Unix modes, and the bytes of names. It is read as a stream.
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
    private static final int MAX_TAIL_BYTES = ZIP64_END_AND_LOCATOR_BYTES + ZipFile.ENDHDR + MAX_COMMENT_BYTES;
    /** The JDK searches in blocks, and so a little further than the format allows. */
    private static final int MAX_SEARCHED_BYTES = MAX_TAIL_BYTES + 1_024;

    private final InputStream in;
    private final long end;
    private long position;

    /** @param mode 0 if the archive has none @param position of the record in the file */
    record Entry(byte[] name, int mode, long position) {}

    private record Place(long start, long bytes) {}

    ZipDirectory(Path archive) throws IOException {
        Place place = place(archive);
        this.position = place.start();
        this.end = place.start() + place.bytes();
        this.in = new BufferedInputStream(Channels.newInputStream(FileChannel.open(archive).position(position)));
    }

    /** The most that an end record says; 0 if there is none. An archive can have several, and the JDK may believe any. */
    public static long sizeBytes(Path archive) throws IOException {
        if (StoredInput.isOpen()) {
            // It was accepted for what its last end record says.
            return place(archive).bytes();
        }
        try (RandomAccessFile file = new RandomAccessFile(archive.toFile(), "r")) {
            long length = file.length();
            ByteBuffer tail = read(file, Math.max(0, length - MAX_SEARCHED_BYTES), MAX_SEARCHED_BYTES);
            LongStream.Builder sizes = LongStream.builder();
            for (int end = tail.limit() - ZipFile.ENDHDR; end >= 0; end--) {
                if (tail.getInt(end) == ZipFile.ENDSIG) {
                    sizes.add(Integer.toUnsignedLong(tail.getInt(end + ZipFile.ENDSIZ))).add(sizeOfZip64(file, tail, end));
                }
            }
            return sizes.build().filter(size -> size >= 0 && size < length).max().orElse(0);
        }
    }

    /** The locator before an end record can point anywhere in the file. */
    private static long sizeOfZip64(RandomAccessFile file, ByteBuffer tail, int end) throws IOException {
        int locator = end - ZIP64_LOCATOR_BYTES;
        long position = locator >= 0 && tail.getInt(locator) == ZIP64_LOCATOR_SIGNATURE ? tail.getLong(locator + Long.BYTES) : -1;
        if (position < 0 || position > file.length() - ZIP64_END_BYTES) {
            return 0;
        }
        ByteBuffer record = read(file, position, ZIP64_END_BYTES);
        return record.getInt(0) == ZIP64_END_SIGNATURE ? record.getLong(ZIP64_SIZE_OFFSET) : 0;
    }

    private static ByteBuffer read(RandomAccessFile file, long position, int maxBytes) throws IOException {
        byte[] bytes = new byte[(int) Math.min(file.length() - position, maxBytes)];
        file.seek(position);
        file.readFully(bytes);
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    private static Place place(Path archive) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(archive.toFile(), "r")) {
            long tailStart = Math.max(0, file.length() - MAX_TAIL_BYTES);
            ByteBuffer tail = read(file, tailStart, MAX_TAIL_BYTES);
            for (int end = tail.limit() - ZipFile.ENDHDR; end >= 0; end--) {
                if (tail.getInt(end) == ZipFile.ENDSIG) {
                    int end64 = end - ZIP64_END_AND_LOCATOR_BYTES;
                    boolean zip64 = end64 >= 0 && tail.getInt(end64) == ZIP64_END_SIGNATURE;
                    long size = zip64 ? tail.getLong(end64 + ZIP64_SIZE_OFFSET) : tail.getInt(end + ZipFile.ENDSIZ);
                    if (size >= 0 && size < file.length()) {
                        return new Place(Math.max(0, tailStart + (zip64 ? end64 : end) - size), size);
                    }
                }
            }
            return new Place(0, 0);
        }
    }

    /** In the order of {@link ZipFile#stream}; null after the last. */
    Entry next() throws IOException {
        ByteBuffer head = ByteBuffer.wrap(in.readNBytes(position < end ? ZipFile.CENHDR : 0)).order(ByteOrder.LITTLE_ENDIAN);
        if (head.limit() < ZipFile.CENHDR || head.getInt(0) != ZipFile.CENSIG) {
            return null;
        }
        boolean hasMode = head.get(HOST_OFFSET) == HOST_UNIX || head.get(HOST_OFFSET) == HOST_MACOS;
        Entry entry = new Entry(in.readNBytes(head.getChar(ZipFile.CENNAM)), hasMode ? head.getChar(MODE_OFFSET) : 0, position);
        int restBytes = in.readNBytes(head.getChar(ZipFile.CENEXT) + head.getChar(ZipFile.CENCOM)).length;
        position += ZipFile.CENHDR + entry.name().length + restBytes;
        return entry;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
