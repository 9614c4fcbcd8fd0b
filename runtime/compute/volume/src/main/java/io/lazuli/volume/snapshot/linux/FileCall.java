package io.lazuli.volume.snapshot.linux;

import com.sun.jna.Native;
import java.nio.ByteBuffer;
import java.util.stream.IntStream;

/**
 * A system call that checks permissions. It is a value, so that a {@link FileBroker} can repeat it with more rights.
 *
 * @param otherName for {@link Kind#GETXATTR} the buffer that the call fills
 * @param number the flags, the mode, the time or the two ids
 */
record FileCall(Kind kind, int descriptor, byte[] name, int otherDescriptor, byte[] otherName, long number) {

    enum Kind { OPEN, MKDIR, MKFIFO, SYMLINK, LINK, RENAME, UNLINK, CHMOD, CHOWN, UTIME, WATCH, GETXATTR }

    static final byte[] NO_NAME = {};

    private static final long UTIME_OMIT = (1 << 30) - 2;
    private static final int FIXED_BYTES = 1 + 4 * Integer.BYTES + Long.BYTES;

    FileCall(Kind kind, int descriptor, byte[] name, long number) {
        this(kind, descriptor, name, Libc.AT_FDCWD, NO_NAME, number);
    }

    /** Returns the result, or the negated {@code errno}. */
    int run() {
        byte[] path = Libc.terminated(name);
        int result = switch (kind) {
            case OPEN -> Libc.openat(descriptor, path, (int) number, Modes.OWNER_READ | Modes.OWNER_WRITE);
            case MKDIR -> Libc.mkdirat(descriptor, path, (int) number);
            case MKFIFO -> Libc.mkfifoat(descriptor, path, (int) number);
            case SYMLINK -> Libc.symlinkat(Libc.terminated(otherName), descriptor, path);
            case LINK -> Libc.linkat(otherDescriptor, Libc.terminated(otherName), descriptor, path, 0);
            case RENAME -> Libc.renameat(descriptor, path, otherDescriptor, Libc.terminated(otherName));
            case UNLINK -> Libc.unlinkat(descriptor, path, (int) number);
            case CHMOD -> Libc.chmod(Libc.procPath(descriptor), (int) number);
            case CHOWN -> Libc.fchownat(descriptor, path, (int) (number >>> Integer.SIZE), (int) number, Libc.AT_EMPTY_PATH);
            case UTIME -> Libc.utimensat(descriptor, path, times(), Libc.AT_SYMLINK_NOFOLLOW);
            case WATCH -> Libc.inotify_add_watch(otherDescriptor, Libc.procPath(descriptor), (int) number);
            case GETXATTR -> (int) Libc.getxattr(Libc.procPath(descriptor), path, otherName, otherName.length);
        };
        return result < 0 ? -Native.getLastError() : result;
    }

    private long[] times() {
        return new long[] {0, UTIME_OMIT, Math.floorDiv(number, FileClock.SECOND_NANOS),
            Math.floorMod(number, FileClock.SECOND_NANOS)};
    }

    /** The result, followed by what the call has read. */
    Packet toAnswer(int result) {
        int readBytes = kind == Kind.GETXATTR ? Math.max(0, result) : 0;
        byte[] bytes = ByteBuffer.allocate(Integer.BYTES + readBytes).putInt(result).put(otherName, 0, readBytes).array();
        return kind == Kind.OPEN && result >= 0 ? new Packet(bytes, result) : new Packet(bytes);
    }

    /** Returns the result, and fills the buffer, as {@link #run} would have. */
    int takeAnswer(Packet answer) {
        ByteBuffer in = ByteBuffer.wrap(answer.bytes());
        int result = in.getInt();
        in.get(otherName, 0, in.remaining());
        return answer.descriptors().length > 0 ? answer.descriptors()[0] : result;
    }

    /** The socket for the answer is the first descriptor. */
    Packet toPacket(int answerSocket) {
        ByteBuffer out = ByteBuffer.allocate(FIXED_BYTES + name.length + otherName.length).put((byte) kind.ordinal())
                .putInt(descriptor).putInt(name.length).put(name)
                .putInt(otherDescriptor).putInt(otherName.length).put(otherName).putLong(number);
        return new Packet(out.array(), IntStream.of(answerSocket, descriptor, otherDescriptor).filter(one -> one >= 0).toArray());
    }

    static FileCall of(Packet packet) {
        ByteBuffer in = ByteBuffer.wrap(packet.bytes());
        int[] passed = packet.descriptors();
        return new FileCall(Kind.values()[in.get()], readDescriptor(in, passed, 1), readName(in),
                readDescriptor(in, passed, passed.length - 1), readName(in), in.getLong());
    }

    private static int readDescriptor(ByteBuffer in, int[] passed, int index) {
        int ofSender = in.getInt();
        return ofSender < 0 ? ofSender : passed[index];
    }

    private static byte[] readName(ByteBuffer in) {
        byte[] name = new byte[in.getInt()];
        in.get(name);
        return name;
    }
}
