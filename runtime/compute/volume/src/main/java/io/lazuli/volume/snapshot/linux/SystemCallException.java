package io.lazuli.volume.snapshot.linux;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** The kernel has refused a call. */
public final class SystemCallException extends IOException {

    private static final long serialVersionUID = 1;

    private final int errno;

    SystemCallException(int errno, String action, byte[] name) {
        super("cannot " + action + " '" + new String(name, StandardCharsets.UTF_8).replaceAll("\\p{Cc}", "?") + "': "
                + Libc.strerror(errno));
        this.errno = errno;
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
