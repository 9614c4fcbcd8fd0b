package io.lazuli.packing;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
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
public final class ZipIndex {

    /** The names are in the heap, also in that of the node which takes the package. */
    private static final int MAX_ENTRIES = 250_000;
    private static final int MAX_ALL_NAMES_BYTES = 32 << 20;
    /** As Linux has it. */
    private static final int MAX_NAME_BYTES = 4 << 10;
    private static final int ZIP64_EXTRA_ID = 1;
    private static final long IN_ZIP64_EXTRA = 0xFFFFFFFFL;
    private static final long MAX_NUMBER = Long.MAX_VALUE / 2;
    private static final int BUFFER_BYTES = 16 << 10;

    /** @param offset of its local header in the file */
    public record Entry(ZipSource zip, long offset, long bytes, long compressedBytes, int crc, boolean deflated, boolean link) {

        /** At the first of its compressed bytes. The stream does not end with the last. */
        public InputStream openCompressed() throws IOException {
            InputStream in = zip.openAt(offset);
            try {
                ByteBuffer header = ZipDirectory.read(in, ZipFile.LOCHDR);
                if (header.getInt(0) != ZipFile.LOCSIG) {
                    throw new ZipException("no entry begins at " + offset);
                }
                in.skipNBytes(header.getChar(ZipFile.LOCNAM) + header.getChar(ZipFile.LOCEXT));
                return in;
            } catch (IOException e) {
                in.close();
                throw e;
            }
        }

        /** The caller reads no more than {@link #bytes}. */
        public InputStream open() throws IOException {
            return !deflated ? openCompressed() : new InflaterInputStream(openCompressed(), new Inflater(true), BUFFER_BYTES) {
                @Override
                public void close() throws IOException {
                    inf.end();
                    super.close();
                }
            };
        }

        public byte[] head(int maxBytes) throws IOException {
            try (InputStream in = open()) {
                return in.readNBytes((int) Math.min(maxBytes, bytes));
            }
        }
    }

    private ZipIndex() {}

    /** Reads the package of a site, within its limits. */
    public static void read(Path zip, BiConsumer<String, Entry> entries) throws IOException {
        read(new ZipSource.Local(zip), true, entries);
    }

    /** @param ofSite whether the caller keeps all entries, so that the limits of a site apply */
    public static void read(ZipSource zip, boolean ofSite, BiConsumer<String, Entry> entries) throws IOException {
        try (ZipDirectory directory = new ZipDirectory(zip, true)) {
            int count = 0;
            long namesBytes = 0;
            for (ZipDirectory.Entry listed = directory.next(); listed != null; listed = directory.next()) {
                byte[] name = listed.name();
                count++;
                namesBytes += name.length;
                if (ofSite && (count > MAX_ENTRIES || namesBytes > MAX_ALL_NAMES_BYTES || name.length > MAX_NAME_BYTES)) {
                    throw new ZipException("the package of a site has at most " + MAX_ENTRIES + " entries, with paths of "
                            + MAX_NAME_BYTES + " bytes each and " + (MAX_ALL_NAMES_BYTES >> 20) + " MiB together");
                }
                entries.accept(new String(name, StandardCharsets.UTF_8), entry(zip, listed, directory.prefixBytes()));
            }
        }
    }

    private static Entry entry(ZipSource zip, ZipDirectory.Entry listed, long prefixBytes) throws IOException {
        ByteBuffer header = listed.header();
        ByteBuffer large = zip64Field(listed.extra());
        long bytes = number(header, ZipFile.CENLEN, large);
        long compressedBytes = number(header, ZipFile.CENSIZ, large);
        return new Entry(zip, prefixBytes + number(header, ZipFile.CENOFF, large), bytes, compressedBytes,
                header.getInt(ZipFile.CENCRC), header.getChar(ZipFile.CENHOW) == ZipEntry.DEFLATED,
                (header.getChar(ZipDirectory.MODE_OFFSET) & ZipDirectory.TYPE_MASK) == ZipDirectory.TYPE_LINK);
    }

    /** The extra field from its 64-bit numbers on; empty if it has none. */
    private static ByteBuffer zip64Field(ByteBuffer extra) {
        int at = 0;
        while (at + Integer.BYTES <= extra.limit() && extra.getChar(at) != ZIP64_EXTRA_ID) {
            at += Integer.BYTES + extra.getChar(at + Short.BYTES);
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
}
