package io.lazuli.network.router;

import io.netty.channel.unix.UnixChannel;
import java.util.function.Supplier;

/** A new socket of another network namespace that no channel has yet. Exactly one of its methods must be called. */
record DetachedSocket(Libc libc, int descriptor) {

    /**
     * Puts it in the place of a new channel's own socket. Netty's constructors for descriptors would take it for one that is
     * connected or listens already.
     */
    <C extends UnixChannel> C attachTo(Supplier<C> newChannel) {
        try {
            C channel = newChannel.get();
            libc.dup3(descriptor, channel.fd().intValue(), Libc.O_CLOEXEC);
            return channel;
        } finally {
            close();
        }
    }

    void close() {
        libc.close(descriptor);
    }
}
