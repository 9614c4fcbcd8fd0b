package io.lazuli.volume.snapshot.linux;

import io.lazuli.host.disk.DiskUsage;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** What {@code statx} says of an inode. */
public record Stat(int device, long inode, int mode, int links, long lengthBytes, long mtimeNanos, long ctimeNanos,
        int uid, int gid, long allocatedBytes) {

    static final int STRUCT_BYTES = 256;
    static final int BASIC_FIELDS = 0x7ff;

    static Stat parse(byte[] statx) {
        ByteBuffer fields = ByteBuffer.wrap(statx).order(ByteOrder.LITTLE_ENDIAN);
        return new Stat(fields.getInt(136) << 20 | fields.getInt(140), fields.getLong(32), fields.getChar(28), fields.getInt(16),
                fields.getLong(40), FileClock.nanos(fields.getLong(112), fields.getInt(120)),
                FileClock.nanos(fields.getLong(96), fields.getInt(104)), fields.getInt(20), fields.getInt(24),
                fields.getLong(48) * DiskUsage.SECTOR_BYTES);
    }

    public int type() {
        return Modes.type(mode);
    }
}
