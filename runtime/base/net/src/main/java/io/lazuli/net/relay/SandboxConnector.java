package io.lazuli.net.relay;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import java.io.IOException;

/** The way into the sandboxes of this node that have their own network. They have no port on the machine. Any thread. */
public interface SandboxConnector {

    /** Stands for the TCP port that has the number of {@code instancePort}, since that number itself means HTTP. */
    int OWN_NUMBER = 0;

    /** Of a node that has no such sandboxes. */
    SandboxConnector NONE =
            (loop, deployment, instancePort, port) -> loop.newFailedFuture(new IOException("this node has no sandboxes"));

    /**
     * Connects to an instance. Only HTTP to code that is no image comes from the sandbox's loopback.
     *
     * @param loop of the epoll transport; listeners of the result run on it
     * @param deployment of the instance, as a {@link SandboxName}. An outdated port so never leads to another deployment's code
     * @param instancePort the port under which the node lists the instance
     * @param port {@code instancePort} for its HTTP, or a TCP port that it offers
     * @return a connected channel without handlers that does not read yet. It fails with an {@link IOException} if there
     *     is no such instance or port, or after 2 s
     */
    Future<Channel> connect(EventLoop loop, String deployment, int instancePort, int port);
}
