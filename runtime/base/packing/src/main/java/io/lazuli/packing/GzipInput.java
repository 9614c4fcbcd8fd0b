package io.lazuli.packing;

import java.io.IOException;
import java.io.InputStream;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/** Reads a stranger's gzip. The JDK calls {@code read} again for each empty member, until the stack overflows. */
public final class GzipInput extends GZIPInputStream {

    private static final int MAX_EMPTY_MEMBERS = 100;

    private int depth;

    public GzipInput(InputStream in, int bufferBytes) throws IOException {
        super(in, bufferBytes);
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        if (depth > MAX_EMPTY_MEMBERS) {
            throw new ZipException("it has more than " + MAX_EMPTY_MEMBERS + " empty parts of gzip in a row");
        }
        depth++;
        try {
            return super.read(into, offset, length);
        } finally {
            depth--;
        }
    }
}
