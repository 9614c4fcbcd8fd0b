package io.lazuli.fabric.packages;

import io.lazuli.kernel.files.BulkInputStream;
import io.lazuli.packing.ZipSource;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;

/** A stored package that is read by ranges. Its streams block. */
record StoredZip(StoredPackages packages, String digest, long lengthBytes) implements ZipSource {

    private static final int RANGE_BYTES = 512 << 10;

    @Override
    public InputStream openAt(long offset) {
        return new BufferedInputStream(new BulkInputStream() {
            private long position = offset;

            @Override
            public int read(byte[] target, int start, int maxBytes) throws IOException {
                if (position >= lengthBytes) {
                    return -1;
                }
                byte[] range = packages.read(digest, position, maxBytes);
                System.arraycopy(range, 0, target, start, range.length);
                position += range.length;
                return range.length;
            }
        }, RANGE_BYTES);
    }
}
