package io.lazuli.storage.chunk.replication;

import io.lazuli.kernel.NodeId;
import io.lazuli.storage.chunk.SlotPeer;
import java.util.Collection;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks several storage nodes at once. */
public final class FanOut {

    private static final Logger LOG = LoggerFactory.getLogger(FanOut.class);

    private FanOut() {}

    /** Returns the answers that have come in time. It never fails. */
    public static <T> CompletionStage<SortedMap<NodeId, T>> ask(
            Collection<SlotPeer> peers, Function<SlotPeer, CompletionStage<T>> question, long timeoutMillis) {
        Map<NodeId, T> answers = new ConcurrentHashMap<>();
        CompletableFuture<?>[] calls = peers.stream().map(peer -> question.apply(peer)
                .thenAccept(answer -> answers.put(peer.node(), answer)).toCompletableFuture()
                .orTimeout(timeoutMillis, TimeUnit.MILLISECONDS)
                .exceptionally(failure -> {
                    LOG.debug("node {} did not answer: {}", peer.node(), failure.toString());
                    return null;
                })).toArray(CompletableFuture<?>[]::new);
        return CompletableFuture.allOf(calls).thenApply(all -> new TreeMap<>(answers));
    }
}
