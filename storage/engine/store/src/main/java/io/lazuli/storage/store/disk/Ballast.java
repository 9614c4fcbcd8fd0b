package io.lazuli.storage.store.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.SplittableRandom;

/**
 * A file that only holds room. A reserve of free bytes protects the store from itself, not from others who fill the
 * disk; the ballast's bytes nobody else can take. It is given up when the disk is all but full, and at a start on such
 * a disk, so that there is room for deletions; it is made again when there is room.
 */
public final class Ballast {

    /** In the store's directory. */
    public static final String FILE = "ballast";
    private static final int BLOCK_BYTES = 1 << 20;

    private final Path file;
    private final long bytes;

    public Ballast(Path directory, long bytes) {
        this.file = directory.resolve(FILE);
        this.bytes = bytes;
    }

    public long bytes() {
        return bytes;
    }

    /** Whether it holds all that it should; one that a crash left half made does not. */
    public boolean isWhole() throws IOException {
        return Files.exists(file) && Files.size(file) >= bytes;
    }

    /** Writes bytes that no file system can compress; blocks. */
    public void make() throws IOException {
        SplittableRandom random = new SplittableRandom(bytes);
        byte[] block = new byte[BLOCK_BYTES];
        try (FileChannel channel = FileChannel.open(
                file, StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING)) {
            for (long written = 0; written < bytes; ) {
                random.nextBytes(block);
                ByteBuffer rest = ByteBuffer.wrap(block, 0, (int) Math.min(block.length, bytes - written));
                while (rest.hasRemaining()) {
                    written += channel.write(rest);
                }
            }
            channel.force(true);
        } catch (IOException e) {
            giveUp();
            throw e;
        }
    }

    /** Returns whether there was one. */
    public boolean giveUp() throws IOException {
        return Files.deleteIfExists(file);
    }
}
