package io.lazuli.host.agent;

import io.lazuli.host.ids.IdSpace;
import io.lazuli.host.network.NetworkNamespace;
import io.lazuli.host.network.SandboxNetworks;
import io.lazuli.kernel.HostPort;
import io.lazuli.spec.instance.InstanceSpec;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** Gives each image a network without a link. Every probe passes. */
final class EmptyNetworks implements SandboxNetworks, NetworkNamespace {

    /** Commands that change the machine's mounts for each container. */
    volatile String mounts = ":";

    @Override
    public String problem() {
        return "";
    }

    @Override
    public void onChange(Runnable listener) {}

    @Override
    public CompletionStage<String> tryOne() {
        return CompletableFuture.completedStage("");
    }

    @Override
    public CompletionStage<String> prepare() {
        return CompletableFuture.completedStage("");
    }

    @Override
    public CompletionStage<?> applyPolicy() {
        return CompletableFuture.completedStage("");
    }

    @Override
    public URI gateway() {
        return URI.create("http://127.0.0.1:1");
    }

    @Override
    public NetworkNamespace open(InstanceSpec spec, Set<HostPort> services) {
        return this;
    }

    @Override
    public Socket probe(int instancePort, int port, int timeoutMillis) {
        return new Socket();
    }

    @Override
    public List<String> prefix(List<String> mount) {
        throw new UnsupportedOperationException();
    }

    @Override
    public List<String> imagePrefix() throws IOException {
        return Stream.concat(IdSpace.get().enter().stream(),
                Stream.of("unshare", "--net", "--mount", "--cgroup", "sh", "-ec", mounts + "; exec \"$@\"", "sh")).toList();
    }

    @Override
    public InetAddress address() {
        return InetAddress.ofLiteral("198.19.16.1");
    }

    @Override
    public String resolverConfiguration() {
        return "nameserver 127.0.0.11\n";
    }

    @Override
    public void serve(int instancePort) {}

    @Override
    public CompletionStage<?> lost() {
        return new CompletableFuture<>();
    }

    @Override
    public void close() {}
}
