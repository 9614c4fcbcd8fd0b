package io.lazuli.volume.snapshot.linux;

import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;

/** The kernel has refused a call. The reason does not name the file. */
public final class SystemCallException extends FileSystemException {

    private static final long serialVersionUID = 1;

    private final int errno;

    SystemCallException(int errno, String action, byte[] name) {
        super(new String(name, StandardCharsets.UTF_8).replaceAll("\\p{Cc}", "?"), null,
                "cannot " + action + ": " + Libc.strerror(errno));
        this.errno = errno;
    }

    /** What the C library calls the error. */
    public String errorText() {
        return Libc.strerror(errno);
    }

    /** The name is gone, or is of another type now. */
    public boolean isGone() {
        return errno == Libc.ENOENT || errno == Libc.ENOTDIR || errno == Libc.ELOOP || errno == Libc.ENXIO || errno == Libc.ESRCH;
    }

    /** A mode or a lease is in the way. */
    public boolean isDenied() {
        return errno == Libc.EACCES || errno == Libc.EAGAIN;
    }
}
