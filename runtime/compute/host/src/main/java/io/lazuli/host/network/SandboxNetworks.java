package io.lazuli.host.network;

import io.lazuli.host.network.NetworkNamespace;
import io.lazuli.host.network.NoNetworks;
import io.lazuli.kernel.HostPort;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.instance.Tenancy;
import io.lazuli.spec.web.RelayAccess;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** Makes the networks of a node's sandboxes, and knows whether that works. Any thread. */
public interface SandboxNetworks {

    /** For an agent without a cloud around it. */
    SandboxNetworks NONE = new NoNetworks();

    /** Why code that needs its own network could not start. It is empty before any has tried. */
    String problem();

    /** Replaces the listener that is run when {@link #problem} or {@link #relay} has changed. */
    void onChange(Runnable listener);

    /** Gives the reason why this node cannot make a network, or an empty text. */
    CompletionStage<String> tryOne();

    /** The same for code that is about to start, so the reason becomes the node's {@link #problem}. */
    CompletionStage<String> prepare();

    /** Completes when the stored rules hold for all running code. */
    CompletionStage<?> applyPolicy();

    /** Where code inside reaches the gateway, without a path. */
    URI gateway();

    /**
     * Makes a network, after {@link #prepare} has succeeded. It blocks.
     *
     * @param services what the code's variables name
     */
    NetworkNamespace open(InstanceSpec spec, Set<HostPort> services) throws IOException;

    /** As {@link #open}, for a build. It has its project's egress and these mirrors, but no role and no service of the cloud. */
    default NetworkNamespace openForBuild(Tenancy tenancy, InstanceKey key, Set<HostPort> mirrors) throws IOException {
        throw new IOException("this node makes no networks for builds");
    }

    /**
     * Connects to an instance for a health check. It blocks.
     *
     * @param port {@code instancePort} for its HTTP, or one that it declares
     */
    Socket probe(int instancePort, int port, int timeoutMillis) throws IOException;

    /** How nodes without TLS reach the images of this one. */
    default RelayAccess relay() {
        return RelayAccess.NONE;
    }
}
