package io.lazuli.gateway.feed;

import io.lazuli.kernel.NodeId;
import io.lazuli.spec.web.WebCatalog;
import io.lazuli.spec.web.WebInstance;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Whether an edge node wants traffic: what {@code /ready} says. Written by its {@link GatewayFeed}, read by any thread. */
public final class EdgeState {

    private final NodeId node;
    private final Supplier<Optional<String>> ofServices;
    private final CompletableFuture<Void> informed = new CompletableFuture<>();
    private final CompletableFuture<Void> opened = new CompletableFuture<>();
    private volatile Set<NodeId> drainedNodes = Set.of();
    private volatile boolean hasInstances;
    private volatile boolean listening;
    private volatile boolean withdrawn;
    private volatile boolean leaving;
    private volatile boolean reachesVoters;
    private volatile BooleanSupplier reachesStore = () -> true;

    /** @param ofServices the obstacle that the node's other services name */
    public EdgeState(NodeId node, Supplier<Optional<String>> ofServices) {
        this.ofServices = ofServices;
        this.node = node;
    }

    /** Why this node should get no traffic, for people; empty if it should. */
    public Optional<String> obstacle() {
        if (isStopping()) {
            return Optional.of("this node is stopping");
        }
        if (isDrained(node)) {
            return Optional.of("this node is drained");
        }
        return ofServices.get()
                .or(() -> listening ? Optional.empty() : Optional.of("the gateway of this node does not listen yet"));
    }

    /** Whether this node reaches most storage nodes. It is false while the node does not know them. */
    public boolean hasMajority() {
        return reachesVoters && reachesStore.getAsBoolean();
    }

    /** Adds a second witness to {@link #hasMajority}. It must not block. */
    public void requireForMajority(BooleanSupplier witness) {
        reachesStore = witness;
    }

    public boolean isStopping() {
        return leaving || withdrawn;
    }

    public boolean isListening() {
        return listening;
    }

    public boolean isDrained(NodeId anyNode) {
        return drainedNodes.contains(anyNode);
    }

    /** Whether the cloud has a web instance. */
    public boolean hasInstances() {
        return hasInstances;
    }

    /** The node will soon begin to stop. */
    public void withdraw() {
        withdrawn = true;
    }

    /** The node has begun to stop. */
    public void leave() {
        leaving = true;
    }

    /** Completes when the gateway knows the cloud's roles. */
    public CompletableFuture<Void> informed() {
        return informed;
    }

    /** Completes when the gateway has tried to listen for the first time. */
    public CompletableFuture<Void> opened() {
        return opened;
    }

    NodeId node() {
        return node;
    }

    boolean isLeaving() {
        return leaving;
    }

    void setReachesVoters(boolean reaches) {
        reachesVoters = reaches;
    }

    void listens() {
        listening = true;
    }

    void heard(WebCatalog catalog, List<WebInstance> instances) {
        drainedNodes = catalog.drainedNodes();
        hasInstances = !instances.isEmpty();
    }
}
