package io.lazuli.shell.posix;

import static io.lazuli.host.session.Terminal.MAX_SIZE;

import com.sun.jna.Native;
import io.lazuli.host.session.SystemCalls;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * A pseudo-terminal. Its master never blocks, because closing it would wake no reader. It keeps the slave open too, so the output
 * does not end when a command closes its terminal for a while.
 */
final class PosixPty implements SystemCalls.Pty {

    /** Without {@code O_NOCTTY} a node that leads a session would get the terminal as its own. */
    private static final int FLAGS =
            PosixLibrary.O_RDWR | PosixLibrary.O_NOCTTY | PosixLibrary.O_CLOEXEC | PosixLibrary.O_NONBLOCK;
    private static final String FAILURE = "the node cannot make a terminal";
    private static final int POLL_MILLIS = 200;
    private static final int CHUNK_BYTES = 4_096;
    private static final int CTRL_D = 4;
    /** More than any {@code struct termios} has. The first has the flags of the input. */
    private static final int TERMIOS_INTS = 32;
    /** Backspace then erases a whole character. */
    private static final int IUTF8 = 0x4000;

    private final PosixLibrary libc;
    private final int master;
    private final InputStream output = new Output();
    private final OutputStream input = new Input();
    private Path path;
    private int slave = -1;
    /** Guarded by this object, as the next. */
    private boolean finished;
    private boolean closed;

    private PosixPty(PosixLibrary libc) throws IOException {
        this.libc = libc;
        this.master = libc.check(libc.open("/dev/ptmx", FLAGS), FAILURE);
    }

    static synchronized PosixPty open(PosixLibrary libc, int columns, int rows) throws IOException {
        PosixPty pty = new PosixPty(libc);
        try {
            pty.openSlave();
            pty.resize(columns, rows);
            return pty;
        } catch (IOException | RuntimeException e) {
            pty.close();
            throw e;
        }
    }

    private void openSlave() throws IOException {
        libc.check(libc.grantpt(master), FAILURE);
        libc.check(libc.unlockpt(master), FAILURE);
        path = Path.of(libc.ptsname(master));
        slave = libc.check(libc.open(path.toString(), FLAGS), FAILURE);
        int[] termios = new int[TERMIOS_INTS];
        libc.check(libc.tcgetattr(slave, termios), FAILURE);
        termios[0] |= IUTF8;
        libc.check(libc.tcsetattr(slave, 0, termios), FAILURE);
    }

    @Override
    public Path path() {
        return path;
    }

    @Override
    public OutputStream input() {
        return input;
    }

    @Override
    public InputStream output() {
        return output;
    }

    @Override
    public InputStream errors() {
        return InputStream.nullInputStream();
    }

    @Override
    public synchronized void resize(int columns, int rows) throws IOException {
        if (!finished) {
            short[] size = {(short) Math.clamp(rows, 0, MAX_SIZE), (short) Math.clamp(columns, 0, MAX_SIZE), 0, 0};
            libc.check(libc.ioctl(master, PosixLibrary.TIOCSWINSZ, (Object) size), "the terminal cannot be resized");
        }
    }

    @Override
    public synchronized void finish() {
        if (!finished) {
            finished = true;
            libc.close(slave);
        }
    }

    @Override
    public synchronized void close() {
        finish();
        if (!closed) {
            closed = true;
            libc.close(master);
        }
    }

    /** Returns 0 if there is nothing yet, and -1 at the end, which Linux reports as an error. */
    private synchronized int tryRead(byte[] chunk) {
        int count = closed ? 0 : (int) libc.read(master, chunk, chunk.length);
        return count > 0 ? count : count < 0 && mustWait() && !finished ? 0 : -1;
    }

    private synchronized int tryWrite(byte[] chunk) throws IOException {
        if (finished) {
            throw new IOException("the command has ended");
        }
        int count = (int) libc.write(master, chunk, chunk.length);
        return count < 0 && mustWait() ? 0 : libc.check(count, "the terminal takes no input");
    }

    private static boolean mustWait() {
        return Native.getLastError() == PosixLibrary.EAGAIN || Native.getLastError() == PosixLibrary.EINTR;
    }

    /** It needs no lock, because a poll does no harm to a descriptor that was reused. */
    private void await(int event) {
        libc.poll(new int[] {master, event}, 1, POLL_MILLIS);
    }

    private final class Output extends InputStream {

        @Override
        public int read() {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] bytes, int offset, int length) {
            byte[] chunk = new byte[Math.min(length, CHUNK_BYTES)];
            while (length > 0) {
                int count = tryRead(chunk);
                if (count != 0) {
                    System.arraycopy(chunk, 0, bytes, offset, Math.max(0, count));
                    return count;
                }
                await(PosixLibrary.POLLIN);
            }
            return 0;
        }
    }

    private final class Input extends OutputStream {

        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value});
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            for (int from = offset; from < offset + length;) {
                await(PosixLibrary.POLLOUT);
                from += tryWrite(Arrays.copyOfRange(bytes, from, Math.min(offset + length, from + CHUNK_BYTES)));
            }
        }

        @Override
        public void close() throws IOException {
            write(CTRL_D);
        }
    }
}
