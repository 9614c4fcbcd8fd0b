package io.lazuli.volume.snapshot;

import com.dynatrace.hash4j.hashing.Hashing;
import io.lazuli.volume.snapshot.linux.FileSystemKind;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;

/**
 * Saves which content the files had at which stamps, so that a restarted node need not read them again. Each record stands
 * alone: an inode's number, the hash of its content, and a checksum that also covers the stamp. It covers the machine's boot too,
 * because a power cut can keep a write and lose its ctime.
 */
final class StampFile {

    private static final int RECORD_BYTES = 4 * Long.BYTES;
    private static final int BUFFER_BYTES = 64 << 10;
    private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");

    private final Path file;
    private final long boot;

    StampFile(Path file) throws IOException {
        this.file = file;
        boot = Files.isReadable(BOOT_ID) ? Names.hash(0, Files.readAllBytes(BOOT_ID))
                : UUID.randomUUID().getLeastSignificantBits();
    }

    void save(LiveTree tree) throws IOException {
        try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file), BUFFER_BYTES)) {
            Encoder record = new Encoder();
            for (Inode inode : tree.inodes.select(each -> each.trust == Inode.Trust.READ)) {
                long high = inode.content == null ? 0 : inode.content.hashHigh();
                long low = inode.content == null ? 0 : inode.content.hashLow();
                record.clear();
                record.fixed(inode.number).fixed(high).fixed(low).fixed(checksum(inode, high, low));
                out.write(record.array(), 0, RECORD_BYTES);
            }
        }
    }

    /** The contents have no places, until the tree is bound to a snapshot. */
    void load(LiveTree tree) throws IOException {
        if (tree.kind == FileSystemKind.MEMORY || !Files.isReadable(file)) {
            return;
        }
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES)) {
            byte[] bytes = new byte[RECORD_BYTES];
            while (in.readNBytes(bytes, 0, RECORD_BYTES) == RECORD_BYTES) {
                Decoder record = new Decoder(bytes);
                long number = record.fixed();
                long high = record.fixed();
                long low = record.fixed();
                long checksum = record.fixed();
                tree.inodes.forEachFile(number, inode -> {
                    if (checksum == checksum(inode, high, low)) {
                        inode.content = high == 0 && low == 0 ? null : new Chunk(0, 0, 0, 0, high, low);
                        inode.trust = Inode.Trust.READ;
                    }
                });
            }
        }
    }

    private long checksum(Inode inode, long high, long low) {
        long hash = Hashing.xxh3_64().hashLongLongLongToLong(boot, high, low);
        hash = Hashing.xxh3_64().hashLongLongLongToLong(hash, inode.device, inode.number);
        hash = Hashing.xxh3_64().hashLongLongLongToLong(hash, inode.ctimeNanos, inode.mtimeNanos);
        return Hashing.xxh3_64().hashLongLongToLong(hash, inode.lengthBytes);
    }
}
