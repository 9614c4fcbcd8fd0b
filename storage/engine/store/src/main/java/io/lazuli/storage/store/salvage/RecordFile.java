package io.lazuli.storage.store.salvage;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/**
 * The form of RocksDB's write-ahead logs and MANIFESTs: pages of 32 KiB, and records cut into fragments that fit into them.
 * RocksDB gives up the rest of a page at a bad fragment. This reader goes on at the next sound one.
 *
 * <pre>
 * fragment := checksum(4) length(2) type(1) bytes
 * </pre>
 */
final class RecordFile {

    private static final int PAGE_BYTES = 32 << 10;
    private static final int HEADER_BYTES = 7;
    private static final int WHOLE = 1;
    private static final int FIRST = 2;
    private static final int LAST = 4;
    private static final int CHECKSUM_MASK = 0xA282EAD8;

    private RecordFile() {}

    /** Tells the sound records in order. Returns whether the file consists of those alone. */
    static boolean read(Path file, Consumer<ByteBuffer> records) throws IOException {
        ByteBuffer in = Bytes.ofFile(file);
        ByteArrayOutputStream begun = null;
        boolean whole = true;
        int at = 0;
        while (at < in.limit()) {
            int leftOfPage = PAGE_BYTES - at % PAGE_BYTES;
            if (leftOfPage < HEADER_BYTES) {
                at += leftOfPage;
            } else if (isSound(in, at)) {
                int type = in.get(at + HEADER_BYTES - 1);
                begun = type <= FIRST ? new ByteArrayOutputStream() : begun;
                if (begun != null) {
                    begun.write(in.array(), in.arrayOffset() + at + HEADER_BYTES, length(in, at));
                    if (type == WHOLE || type == LAST) {
                        records.accept(Bytes.littleEndian(begun.toByteArray()));
                        begun = null;
                    }
                }
                at += HEADER_BYTES + length(in, at);
            } else {
                whole = false;
                begun = null;
                at++;
            }
        }
        return whole && begun == null;
    }

    private static boolean isSound(ByteBuffer in, int at) {
        if (at + HEADER_BYTES > in.limit()) {
            return false;
        }
        int type = in.get(at + HEADER_BYTES - 1);
        int bytes = HEADER_BYTES + length(in, at);
        if (type < WHOLE || type > LAST || bytes > Math.min(in.limit() - at, PAGE_BYTES - at % PAGE_BYTES)) {
            return false;
        }
        CRC32C checksum = new CRC32C();
        checksum.update(in.array(), in.arrayOffset() + at + HEADER_BYTES - 1, 1 + length(in, at));
        return Integer.rotateRight((int) checksum.getValue(), 15) + CHECKSUM_MASK == in.getInt(at);
    }

    private static int length(ByteBuffer in, int at) {
        return Short.toUnsignedInt(in.getShort(at + Integer.BYTES));
    }
}
