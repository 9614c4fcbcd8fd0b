package io.lazuli.volume.snapshot.linux;

import com.sun.jna.Memory;
import com.sun.jna.Native;
import java.io.EOFException;
import java.io.IOException;
import java.util.Arrays;
import java.util.function.LongSupplier;

/**
 * One message on a pair of Unix sockets, with descriptors that the receiver gets as its own. No failure is a
 * {@link SystemCallException}, which would be taken for a fact about a file.
 */
record Packet(byte[] bytes, int... descriptors) {

    private static final int AF_UNIX = 1;
    private static final int SOCK_SEQPACKET = 5;
    private static final int SOL_SOCKET = 1;
    private static final int SCM_RIGHTS = 1;
    private static final int SO_RCVTIMEO = 20;
    private static final int SO_SNDTIMEO = 21;
    private static final int MSG_NOSIGNAL = 0x4000;
    private static final int MSG_CMSG_CLOEXEC = 0x40000000;
    /** MSG_TRUNC and MSG_CTRUNC. */
    private static final int TRUNCATED = 0x28;
    /** Enough for two paths, or for the name and the value of an attribute. */
    private static final int MAX_BYTES = 65 << 10;

    // One buffer has the msghdr, its iovec, its cmsghdr and the bytes.
    private static final int CONTROL_LENGTH_OFFSET = 40;
    private static final int FLAGS_OFFSET = 48;
    private static final int IOVEC_OFFSET = 56;
    private static final int CONTROL_OFFSET = 72;
    private static final int CONTROL_HEADER_BYTES = 16;
    private static final int BYTES_OFFSET = 104;
    private static final ThreadLocal<Memory> BUFFER = ThreadLocal.withInitial(() -> new Memory(BYTES_OFFSET + MAX_BYTES));

    static int[] socketPair() throws IOException {
        int[] pair = new int[2];
        check(() -> Libc.socketpair(AF_UNIX, SOCK_SEQPACKET | Libc.O_CLOEXEC, 0, pair));
        return pair;
    }

    static void setTimeout(int socket, long seconds) throws IOException {
        for (int option : new int[] {SO_RCVTIMEO, SO_SNDTIMEO}) {
            check(() -> Libc.setsockopt(socket, SOL_SOCKET, option, new long[] {seconds, 0}, 2 * Long.BYTES));
        }
    }

    void send(int socket) throws IOException {
        int controlBytes = descriptors.length == 0 ? 0 : CONTROL_HEADER_BYTES + descriptors.length * Integer.BYTES;
        Memory message = header(bytes.length, controlBytes);
        message.setLong(CONTROL_OFFSET, controlBytes);
        message.write(CONTROL_OFFSET + Long.BYTES, new int[] {SOL_SOCKET, SCM_RIGHTS}, 0, 2);
        message.write(CONTROL_OFFSET + CONTROL_HEADER_BYTES, descriptors, 0, descriptors.length);
        message.write(BYTES_OFFSET, bytes, 0, bytes.length);
        check(() -> Libc.sendmsg(socket, message, MSG_NOSIGNAL));
    }

    static Packet receive(int socket) throws IOException {
        Memory message = header(MAX_BYTES, BYTES_OFFSET - CONTROL_OFFSET);
        int length = check(() -> Libc.recvmsg(socket, message, MSG_CMSG_CLOEXEC));
        if (length == 0) {
            throw new EOFException("it has ended");
        }
        Packet packet = new Packet(message.getByteArray(BYTES_OFFSET, length), message.getLong(CONTROL_LENGTH_OFFSET) == 0
                ? new int[0] : message.getIntArray(CONTROL_OFFSET + CONTROL_HEADER_BYTES,
                        (message.getInt(CONTROL_OFFSET) - CONTROL_HEADER_BYTES) / Integer.BYTES));
        if ((message.getInt(FLAGS_OFFSET) & TRUNCATED) != 0) {
            packet.closeDescriptors();
            throw new IOException("too many files are open");
        }
        return packet;
    }

    void closeDescriptors() {
        Arrays.stream(descriptors).forEach(Libc::close);
    }

    private static Memory header(int lengthBytes, int controlBytes) {
        Memory message = BUFFER.get();
        long address = Memory.nativeValue(message);
        long[] fields = {0, 0, address + IOVEC_OFFSET, 1, address + CONTROL_OFFSET, controlBytes, 0,
            address + BYTES_OFFSET, lengthBytes};
        message.write(0, fields, 0, fields.length);
        return message;
    }

    /** Repeats a call that a signal has interrupted. */
    static int check(LongSupplier call) throws IOException {
        while (true) {
            long result = call.getAsLong();
            if (result >= 0) {
                return (int) result;
            }
            int errno = Native.getLastError();
            if (errno != Libc.EINTR) {
                throw new IOException(errno == Libc.EAGAIN ? "it has not answered in time" : Libc.strerror(errno));
            }
        }
    }
}
