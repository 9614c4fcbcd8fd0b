package io.lazuli.kernel.files;

import java.io.IOException;
import java.io.OutputStream;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Recognizes errors of the operating system for which Java has no exception type. Java gives only the C library's text,
 * which is in the language of the process. So each method causes the error itself and compares the two texts.
 * That takes a few system calls, and waits for no disk or network. Any thread may call them.
 */
public final class SystemErrors {

    private static final System.Logger LOG = System.getLogger(SystemErrors.class.getName());

    /** On Linux every write to this device fails with {@code ENOSPC}. */
    private static final Path FULL_DEVICE = Path.of("/dev/full");

    private SystemErrors() {}

    /** Whether this is {@code EADDRINUSE}. A {@link BindException} may also mean a foreign address or a privileged port. */
    public static boolean isAddressInUse(Throwable failure) {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (ServerSocket first = new ServerSocket(0, 1, loopback); ServerSocket second = new ServerSocket()) {
            try {
                second.bind(new InetSocketAddress(loopback, first.getLocalPort()));
            } catch (BindException inUse) {
                return hasTextOf(failure, inUse);
            }
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "cannot bind a port of the loopback address", e);
        }
        return false;
    }

    /** Whether this is {@code ENOSPC}. The answer is false on a system without {@code /dev/full}. */
    public static boolean isNoSpace(Throwable failure) {
        try (OutputStream full = Files.newOutputStream(FULL_DEVICE, StandardOpenOption.WRITE)) {
            full.write(0);
            return false;
        } catch (FileSystemException e) {
            LOG.log(System.Logger.Level.DEBUG, "cannot open " + FULL_DEVICE, e);
            return false;
        } catch (IOException noSpace) {
            return hasTextOf(failure, noSpace);
        }
    }

    /** Java and Netty may put a path or the name of the call around the text. */
    private static boolean hasTextOf(Throwable failure, IOException known) {
        return failure.getMessage() != null && known.getMessage() != null && failure.getMessage().contains(known.getMessage());
    }
}
