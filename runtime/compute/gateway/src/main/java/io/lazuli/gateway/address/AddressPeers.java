package io.lazuli.gateway.address;

import io.lazuli.kernel.Blocking;
import io.lazuli.service.documents.Documents;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The edge nodes that exchange VRRP, stored as lines {@code NODE ADDRESS}. A node stays listed until it is taken out. The members
 * of the cluster would not do: a node that is cut off and removed must still hear the new holder, or it would keep the address.
 */
record AddressPeers(Documents documents) {

    static final String DOCUMENT = "gateway/address-peers";

    private static final long TIMEOUT_MILLIS = 2_000;

    /** The addresses by the nodes' names. It blocks, and succeeds only while this node reaches the store's majority. */
    SortedMap<String, String> read() {
        return parse(await(documents.read(DOCUMENT)));
    }

    /** It blocks. Returns the new list. */
    SortedMap<String, String> add(String node, String address) {
        return parse(Optional.of(await(change(peers -> {
            peers.values().remove(address);
            peers.put(node, address);
        }))));
    }

    CompletionStage<String> remove(String node) {
        return change(peers -> peers.remove(node));
    }

    private CompletionStage<String> change(Consumer<SortedMap<String, String>> edit) {
        return documents.update(DOCUMENT, stored -> {
            SortedMap<String, String> peers = parse(stored);
            edit.accept(peers);
            return peers.entrySet().stream().map(peer -> peer.getKey() + " " + peer.getValue() + "\n")
                    .collect(Collectors.joining());
        });
    }

    private static SortedMap<String, String> parse(Optional<String> stored) {
        SortedMap<String, String> peers = new TreeMap<>();
        stored.orElse("").lines().map(line -> line.split(" ", 2)).forEach(fields -> peers.put(fields[0], fields[1]));
        return peers;
    }

    private static <T> T await(CompletionStage<T> answer) {
        return Blocking.await(answer.toCompletableFuture().copy().orTimeout(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS));
    }
}
