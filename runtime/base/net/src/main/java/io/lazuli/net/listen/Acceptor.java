package io.lazuli.net.listen;

import io.netty.channel.Channel;

/** Decides on each new connection to one port, and puts TLS before whatever reads it. */
public interface Acceptor {

    /** Takes every connection as it is. */
    Acceptor ALL = channel -> true;

    /**
     * Is called on any thread, before the channel has handlers. The caller closes a channel that is refused.
     *
     * @return whether the connection is admitted
     */
    boolean admit(Channel channel);
}
