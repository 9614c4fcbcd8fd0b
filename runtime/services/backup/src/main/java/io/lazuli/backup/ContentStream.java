package io.lazuli.backup;

import io.lazuli.api.backup.Content;
import io.lazuli.api.backup.RestoreTarget;
import io.lazuli.backup.pack.Catalog;
import io.lazuli.kernel.files.BulkInputStream;
import java.io.IOException;
import java.util.Objects;
import java.util.function.IntConsumer;

/**
 * The bytes of a content, one part in memory. No byte of a part is given out before its checksum is right. One reader at a time.
 */
final class ContentStream extends BulkInputStream {

    private final Catalog catalog;
    private final Content content;
    private final IntConsumer onBytes;
    private byte[] part = new byte[0];
    private int position;
    private long nextPart;
    private volatile RuntimeException failure;

    /** @param onBytes is told of bytes before they are given out, and may wait */
    ContentStream(Catalog catalog, Content content, IntConsumer onBytes) {
        this.catalog = catalog;
        this.content = content;
        this.onBytes = onBytes;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, into.length);
        if (length == 0) {
            return 0;
        }
        if (position == part.length && nextPart == Pieces.parts(content)) {
            return -1;
        }
        try {
            if (position == part.length) {
                loadPart();
            }
            int count = Math.min(length, part.length - position);
            onBytes.accept(count);
            System.arraycopy(part, position, into, offset, count);
            position += count;
            return count;
        } catch (RuntimeException e) {
            failure = e;
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Sends all bytes to the cloud. */
    Content upload(RestoreTarget target, String handle) {
        Content uploaded;
        try {
            uploaded = target.upload(handle, content.lengthBytes(), this);
        } catch (RuntimeException e) {
            check();
            throw e;
        }
        check();
        return uploaded;
    }

    /** Throws what made reading fail. The reader only saw an {@link IOException}, and may have made something else of it. */
    private void check() {
        if (failure != null) {
            throw failure;
        }
    }

    private void loadPart() {
        part = new byte[0];
        position = 0;
        part = Pieces.readPart(catalog, content, nextPart);
        nextPart++;
    }
}
