package io.lazuli.sync;

import io.lazuli.kernel.files.Sha256;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.security.MessageDigest;
import java.util.HexFormat;

/** The SHA-256 of a file, which can begin while the file's end is still being written. One thread at a time. */
final class FileDigest {

    private static final int BUFFER_BYTES = 256 << 10;

    private final FileChannel file;
    private final MessageDigest digest = Sha256.newDigest();
    private long position;

    FileDigest(FileChannel file) {
        this.file = file;
    }

    /** Hashes the bytes before this position, which must not change any more. */
    void advanceTo(long end) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocate(Math.clamp(end - position, 0, BUFFER_BYTES));
        while (position < end && file.read(buffer.clear().limit((int) Math.min(end - position, BUFFER_BYTES)), position) >= 0) {
            position += buffer.position();
            digest.update(buffer.flip());
        }
    }

    /** Hashes the rest, and returns the result in hex. */
    String finish() throws IOException {
        advanceTo(file.size());
        return HexFormat.of().formatHex(digest.digest());
    }
}
