package io.lazuli.host.network;

import io.lazuli.host.network.NetworkNamespace;
import io.lazuli.kernel.HostPort;
import io.lazuli.spec.instance.InstanceSpec;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Refuses all code that needs its own network. */
final class NoNetworks implements SandboxNetworks {

    private static final String REASON = "this node makes no networks";

    @Override
    public String problem() {
        return "";
    }

    @Override
    public void onChange(Runnable listener) {
        // Nothing changes.
    }

    @Override
    public CompletionStage<String> tryOne() {
        return CompletableFuture.completedStage(REASON);
    }

    @Override
    public CompletionStage<String> prepare() {
        return tryOne();
    }

    @Override
    public CompletionStage<?> applyPolicy() {
        return CompletableFuture.completedStage(null);
    }

    @Override
    public URI gateway() {
        throw new IllegalStateException(REASON);
    }

    @Override
    public NetworkNamespace open(InstanceSpec spec, Set<HostPort> services) throws IOException {
        throw new IOException(REASON);
    }

    @Override
    public Socket probe(int instancePort, int port, int timeoutMillis) throws IOException {
        throw new IOException(REASON);
    }
}
