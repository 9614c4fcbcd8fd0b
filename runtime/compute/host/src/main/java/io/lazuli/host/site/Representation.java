package io.lazuli.host.site;

import io.lazuli.packing.ZipIndex;
import io.lazuli.spec.web.AcceptEncoding;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HexFormat;
import java.util.zip.GZIPOutputStream;

/**
 * The bytes that stand for a file in an answer.
 *
 * @param coding its {@code Content-Encoding}, or empty
 * @param gzipped whether the entry has yet to be put into that coding
 */
record Representation(ZipIndex.Entry entry, String coding, boolean gzipped) {

    /** As the JDK's server writes it. */
    static final long UNKNOWN_LENGTH = 0;

    private static final String GZIP = "gzip";
    /** Without a name and a time. */
    private static final byte[] GZIP_HEADER = HexFormat.of().parseHex("1f8b08000000000000ff");
    private static final int GZIP_TRAILER_BYTES = 8;
    private static final int MIN_GZIP_BYTES = 256;
    private static final int BUFFER_BYTES = 16 << 10;

    /** Takes {@code NAME.br} or {@code NAME.gz} if the site has it and the client accepts it. */
    static Representation choose(SiteFiles files, String path, ZipIndex.Entry file, String accepted) throws IOException {
        if (AcceptEncoding.accepts(accepted, "br") && files.hasFile(path + ".br")) {
            return new Representation(files.file(path + ".br").orElseThrow(), "br", false);
        }
        boolean gzip = AcceptEncoding.accepts(accepted, GZIP);
        if (gzip && files.hasFile(path + ".gz")) {
            return new Representation(files.file(path + ".gz").orElseThrow(), GZIP, false);
        }
        boolean compress = gzip && file.bytes() >= MIN_GZIP_BYTES && MediaTypes.isCompressible(MediaTypes.of(path));
        return new Representation(file, compress ? GZIP : "", compress);
    }

    /** Made of checksum and size, so it is the same on all instances, and after an update that leaves the file alone. */
    String etag() {
        return "\"" + HexFormat.of().toHexDigits(entry.crc()) + "-" + Long.toHexString(entry.bytes())
                + (coding.isEmpty() ? "" : "-" + coding) + (takesPackagesBytes() ? Long.toHexString(bytes()) : "") + "\"";
    }

    boolean isEmpty() {
        return entry.bytes() == 0;
    }

    long bytes() {
        if (takesPackagesBytes()) {
            return GZIP_HEADER.length + entry.compressedBytes() + GZIP_TRAILER_BYTES;
        }
        return gzipped ? UNKNOWN_LENGTH : entry.bytes();
    }

    /** Zip and gzip have the same compression and checksum, so such an answer costs no more than a copy. */
    private boolean takesPackagesBytes() {
        return gzipped && entry.deflated() && entry.compressedBytes() < entry.bytes();
    }

    void writeTo(OutputStream out) throws IOException {
        if (takesPackagesBytes()) {
            try (InputStream in = entry.openCompressed()) {
                out.write(GZIP_HEADER);
                copy(in, out, entry.compressedBytes());
                out.write(ByteBuffer.allocate(GZIP_TRAILER_BYTES).order(ByteOrder.LITTLE_ENDIAN)
                        .putInt(entry.crc()).putInt((int) entry.bytes()).array());
            }
        } else if (gzipped) {
            try (OutputStream compressing = new GZIPOutputStream(out, BUFFER_BYTES)) {
                writeTo(compressing, new ByteRange(0, entry.bytes()));
            }
        } else {
            writeTo(out, new ByteRange(0, entry.bytes()));
        }
    }

    void writeTo(OutputStream out, ByteRange range) throws IOException {
        try (InputStream in = entry.open()) {
            if (entry.deflated()) {
                // The stream's own skip inflates 512 bytes at a time.
                copy(in, OutputStream.nullOutputStream(), range.first());
            } else {
                in.skipNBytes(range.first());
            }
            copy(in, out, range.bytes());
        }
    }

    private static void copy(InputStream in, OutputStream out, long bytes) throws IOException {
        byte[] buffer = new byte[(int) Math.min(BUFFER_BYTES, bytes)];
        long leftBytes = bytes;
        while (leftBytes > 0) {
            int read = in.read(buffer, 0, (int) Math.min(buffer.length, leftBytes));
            if (read < 0) {
                throw new EOFException("the package has fewer bytes of the file than it says");
            }
            out.write(buffer, 0, read);
            leftBytes -= read;
        }
    }
}
