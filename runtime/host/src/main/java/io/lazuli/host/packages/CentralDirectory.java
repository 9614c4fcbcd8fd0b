package io.lazuli.host.packages;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.zip.ZipFile;

/** The list of a zip file's entries. {@link ZipFile} reads it into the heap whole, so its size is looked up first. */
final class CentralDirectory {

    private static final int MAX_COMMENT_BYTES = 0xFFFF;
    private static final int ZIP64_END_SIGNATURE = 0x06064b50;
    private static final int ZIP64_END_AND_LOCATOR_BYTES = 56 + 20;
    private static final int ZIP64_SIZE_OFFSET = 40;
    private static final int MAX_TAIL_BYTES = ZIP64_END_AND_LOCATOR_BYTES + ZipFile.ENDHDR + MAX_COMMENT_BYTES;

    private CentralDirectory() {}

    static void check(long sizeBytes) throws InvalidPackageException {
        if (sizeBytes > PackageLimits.MAX_DIRECTORY_BYTES) {
            throw new InvalidPackageException(InvalidPackageException.Code.TOO_LARGE, "the package has too many entries: "
                    + "their list takes more than " + (PackageLimits.MAX_DIRECTORY_BYTES >> 20) + " MiB");
        }
    }

    /** As the archive's end record says; 0 if there is none. */
    static long sizeBytes(Path archive) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(archive.toFile(), "r")) {
            byte[] tail = new byte[(int) Math.min(file.length(), MAX_TAIL_BYTES)];
            file.seek(file.length() - tail.length);
            file.readFully(tail);
            return sizeBytes(ByteBuffer.wrap(tail).order(ByteOrder.LITTLE_ENDIAN), file.length());
        }
    }

    private static long sizeBytes(ByteBuffer tail, long fileBytes) {
        for (int end = tail.limit() - ZipFile.ENDHDR; end >= 0; end--) {
            if (tail.getInt(end) == ZipFile.ENDSIG) {
                int end64 = end - ZIP64_END_AND_LOCATOR_BYTES;
                long bytes = end64 >= 0 && tail.getInt(end64) == ZIP64_END_SIGNATURE
                        ? tail.getLong(end64 + ZIP64_SIZE_OFFSET) : tail.getInt(end + ZipFile.ENDSIZ);
                if (bytes >= 0 && bytes < fileBytes) {
                    return bytes;
                }
            }
        }
        return 0;
    }
}
