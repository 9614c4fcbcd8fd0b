package io.lazuli.host.network;

import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** The network of one sandbox. No method blocks. Any thread. */
public interface NetworkNamespace extends AutoCloseable {

    /**
     * The words that run the command after them inside. They make no further process.
     *
     * @param mount words of the same kind that mount the code's files, or none
     */
    List<String> prefix(List<String> mount);

    /**
     * The words that run the command after them inside, as root of the {@link io.lazuli.host.ids.IdSpace}. That has all
     * capabilities over this network, so the image's code must run in a user namespace below. They make no further process.
     *
     * @throws IOException if there is no such space
     */
    List<String> imagePrefix() throws IOException;

    /** The address at which the node connects to the servers inside. */
    InetAddress address();

    /** The text of its {@code /etc/resolv.conf}. */
    String resolverConfiguration();

    /** From now on the connections to the instance with this port come here. */
    void serve(int instancePort);

    /** Completes if the network breaks for good. Its code must then be ended. */
    CompletionStage<?> lost();

    @Override
    void close();
}
