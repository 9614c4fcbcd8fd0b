package io.lazuli.host.site;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.function.BiConsumer;
import java.util.zip.Inflater;
import java.util.zip.InflaterInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/**
 * Reads where the entries of a zip file lie. {@link ZipFile} tells neither which entries are links nor their compressed bytes,
 * which are the body of a gzip answer. Each stream opens the file by itself, so there is nothing else to close.
 */
final class ZipIndex {

    /** The names are in the heap, also in that of the node which takes the package. */
    private static final int MAX_ENTRIES = 250_000;
    private static final int MAX_ALL_NAMES_BYTES = 32 << 20;
    /** As Linux has it. */
    private static final int MAX_NAME_BYTES = 4 << 10;
    private static final int MAX_COMMENT_BYTES = 0xFFFF;
    private static final int ZIP64_END_SIGNATURE = 0x06064b50;
    private static final int ZIP64_END_AND_LOCATOR_BYTES = 56 + 20;
    private static final int ZIP64_END_SIZE = 40;
    private static final int ZIP64_END_OFFSET = 48;
    private static final int ZIP64_EXTRA_ID = 1;
    private static final long IN_ZIP64_EXTRA = 0xFFFFFFFFL;
    private static final long MAX_NUMBER = Long.MAX_VALUE / 2;
    private static final int FILE_TYPE_MASK = 0xF000;
    private static final int LINK_TYPE = 0xA000;
    private static final int BUFFER_BYTES = 16 << 10;

    /** @param offset of its local header in the file */
    record Entry(ZipSource zip, long offset, long bytes, long compressedBytes, int crc, boolean deflated, boolean link) {

        /** At the first of its compressed bytes. The stream does not end with the last. */
        InputStream openCompressed() throws IOException {
            InputStream in = zip.openAt(offset);
            try {
                ByteBuffer header = read(in, ZipFile.LOCHDR);
                if (header.getInt(0) != ZipFile.LOCSIG) {
                    throw new ZipException("no entry begins at " + offset);
                }
                in.skipNBytes(unsignedShort(header, ZipFile.LOCNAM) + unsignedShort(header, ZipFile.LOCEXT));
                return in;
            } catch (IOException e) {
                in.close();
                throw e;
            }
        }

        /** The caller reads no more than {@link #bytes}. */
        InputStream open() throws IOException {
            return !deflated ? openCompressed() : new InflaterInputStream(openCompressed(), new Inflater(true), BUFFER_BYTES) {
                @Override
                public void close() throws IOException {
                    inf.end();
                    super.close();
                }
            };
        }

        byte[] head(int maxBytes) throws IOException {
            try (InputStream in = open()) {
                return in.readNBytes((int) Math.min(maxBytes, bytes));
            }
        }
    }

    /** @param shift the bytes before the archive, such as a launch script */
    private record Directory(long start, long bytes, long shift) {}

    private ZipIndex() {}

    static void read(Path zip, BiConsumer<String, Entry> entries) throws IOException {
        read(new ZipSource.Local(zip), true, entries);
    }

    /** @param ofSite whether the caller keeps all entries, so that the limits of a site apply */
    static void read(ZipSource zip, boolean ofSite, BiConsumer<String, Entry> entries) throws IOException {
        Directory directory = directory(zip);
        try (InputStream in = new BufferedInputStream(zip.openAt(directory.start()), BUFFER_BYTES)) {
            long leftBytes = directory.bytes();
            long namesBytes = 0;
            for (int count = 1; leftBytes > 0; count++) {
                ByteBuffer header = read(in, ZipFile.CENHDR);
                if (header.getInt(0) != ZipFile.CENSIG) {
                    throw new ZipException("the list of entries is damaged");
                }
                byte[] name = read(in, unsignedShort(header, ZipFile.CENNAM)).array();
                namesBytes += name.length;
                if (ofSite && (count > MAX_ENTRIES || namesBytes > MAX_ALL_NAMES_BYTES || name.length > MAX_NAME_BYTES)) {
                    throw new ZipException("the package of a site has at most " + MAX_ENTRIES + " entries, with paths of "
                            + MAX_NAME_BYTES + " bytes each and " + (MAX_ALL_NAMES_BYTES >> 20) + " MiB together");
                }
                ByteBuffer extra = read(in, unsignedShort(header, ZipFile.CENEXT));
                int commentBytes = unsignedShort(header, ZipFile.CENCOM);
                in.skipNBytes(commentBytes);
                leftBytes -= ZipFile.CENHDR + name.length + extra.limit() + commentBytes;
                entries.accept(new String(name, StandardCharsets.UTF_8), entry(zip, header, extra, directory.shift()));
            }
        }
    }

    private static Entry entry(ZipSource zip, ByteBuffer header, ByteBuffer extra, long shift) throws IOException {
        ByteBuffer large = zip64Field(extra);
        long bytes = number(header, ZipFile.CENLEN, large);
        long compressedBytes = number(header, ZipFile.CENSIZ, large);
        return new Entry(zip, shift + number(header, ZipFile.CENOFF, large), bytes, compressedBytes,
                header.getInt(ZipFile.CENCRC), unsignedShort(header, ZipFile.CENHOW) == ZipEntry.DEFLATED,
                (header.getInt(ZipFile.CENATX) >>> Short.SIZE & FILE_TYPE_MASK) == LINK_TYPE);
    }

    /** The extra field from its 64-bit numbers on; empty if it has none. */
    private static ByteBuffer zip64Field(ByteBuffer extra) {
        int at = 0;
        while (at + Integer.BYTES <= extra.limit() && unsignedShort(extra, at) != ZIP64_EXTRA_ID) {
            at += Integer.BYTES + unsignedShort(extra, at + Short.BYTES);
        }
        return extra.position(Math.min(extra.limit(), at + Integer.BYTES));
    }

    private static long number(ByteBuffer header, int at, ByteBuffer large) throws ZipException {
        long small = Integer.toUnsignedLong(header.getInt(at));
        long number = small == IN_ZIP64_EXTRA && large.remaining() >= Long.BYTES ? large.getLong() : small;
        if (number < 0 || number > MAX_NUMBER) {
            throw new ZipException("an entry has an impossible size or offset");
        }
        return number;
    }

    private static Directory directory(ZipSource zip) throws IOException {
        int tailBytes = (int) Math.min(zip.lengthBytes(), ZIP64_END_AND_LOCATOR_BYTES + ZipFile.ENDHDR + MAX_COMMENT_BYTES);
        long tailStart = zip.lengthBytes() - tailBytes;
        try (InputStream in = zip.openAt(tailStart)) {
            ByteBuffer tail = read(in, tailBytes);
            for (int end = tailBytes - ZipFile.ENDHDR; end >= 0; end--) {
                if (tail.getInt(end) == ZipFile.ENDSIG) {
                    int end64 = end - ZIP64_END_AND_LOCATOR_BYTES;
                    boolean zip64 = end64 >= 0 && tail.getInt(end64) == ZIP64_END_SIGNATURE;
                    long bytes = zip64 ? tail.getLong(end64 + ZIP64_END_SIZE) : tail.getInt(end + ZipFile.ENDSIZ);
                    long offset = zip64 ? tail.getLong(end64 + ZIP64_END_OFFSET) : tail.getInt(end + ZipFile.ENDOFF);
                    long start = tailStart + (zip64 ? end64 : end) - bytes;
                    if (bytes >= 0 && offset >= 0 && start >= offset) {
                        return new Directory(start, bytes, start - offset);
                    }
                }
            }
            throw new ZipException("the list of entries is missing");
        }
    }

    /** @throws EOFException if there are fewer bytes */
    private static ByteBuffer read(InputStream in, int count) throws IOException {
        byte[] bytes = new byte[count];
        new DataInputStream(in).readFully(bytes);
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    private static int unsignedShort(ByteBuffer buffer, int at) {
        return Short.toUnsignedInt(buffer.getShort(at));
    }
}
