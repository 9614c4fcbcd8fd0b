package io.lazuli.packing.image;

import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import io.lazuli.packing.GzipInput;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.HexFormat;

/** How a layer or an archive is compressed. Its first bytes decide, because tools write wrong media types. */
public enum Compression {
    NONE, GZIP, ZSTD;

    static final int MAGIC_BYTES = 4;

    private static final int BUFFER_BYTES = 64 << 10;

    static Compression of(byte[] head) {
        String magic = HexFormat.of().formatHex(head);
        if (magic.startsWith("1f8b08")) {
            return GZIP;
        }
        // The second form is a skippable frame.
        return magic.matches("28b52ffd|5.2a4d18") ? ZSTD : NONE;
    }

    /** The plain bytes. Closing the result closes the source. */
    public static InputStream decoding(InputStream source) throws IOException {
        InputStream in = new BufferedInputStream(source, BUFFER_BYTES) {
            /** Some JDKs look for a further member of a gzip file only if bytes are available. */
            @Override
            public synchronized int available() {
                return 1;
            }
        };
        in.mark(MAGIC_BYTES);
        Compression compression = of(in.readNBytes(MAGIC_BYTES));
        in.reset();
        return switch (compression) {
            case NONE -> in;
            case GZIP -> new GzipInput(in, BUFFER_BYTES);
            case ZSTD -> zstd(in);
        };
    }

    private static InputStream zstd(InputStream in) throws IOException {
        try {
            return new ZstdInputStreamNoFinalizer(in);
        } catch (LinkageError e) {
            throw new IOException("the library for zstd cannot be loaded; the temporary directory must allow programs: " + e, e);
        }
    }
}
