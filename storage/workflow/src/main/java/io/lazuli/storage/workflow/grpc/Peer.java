package io.lazuli.storage.workflow.grpc;

import io.lazuli.storage.workflow.HubName;
import io.lazuli.storage.workflow.WorkToken;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * One connection, with its calls. It remembers the items that it has carried, because the Java SDK 1.5.0 returns no token. For
 * the port's event loop.
 */
final class Peer {

    /** An item as an answer without a token names it. */
    private record Item(HubName hub, String id, int taskId) {}

    record Delivered(String token, WorkStream stream) {}

    final String address;
    final Set<Call<?>> calls = new HashSet<>();
    final Set<WorkStream> streams = new HashSet<>();
    final Chunks chunks = new Chunks();

    private final Map<Item, Delivered> delivered = new HashMap<>();
    private boolean returnsTokens;

    Peer(String address) {
        this.address = address;
    }

    /** False if an answer to an earlier delivery of the same work may still come, and could be taken for one to this. */
    boolean deliver(HubName hub, String token, WorkStream stream) {
        Item item = itemOf(hub, token).orElseThrow();
        if (mayLackTokens(stream) && delivered.containsKey(item)) {
            return false;
        }
        delivered.put(item, new Delivered(token, stream));
        return true;
    }

    /** The delivery that an answer belongs to. Empty if this connection has not carried it. */
    Optional<Delivered> answered(HubName hub, String token, String id, int taskId) {
        if (token.isEmpty()) {
            return Optional.ofNullable(delivered.remove(new Item(hub, id, taskId)));
        }
        returnsTokens = true;
        return remove(hub, token);
    }

    /** A worker without tokens will answer all the same, so its delivery is kept. */
    void obsolete(HubName hub, String token, WorkStream stream) {
        chunks.forget(token);
        if (!mayLackTokens(stream)) {
            remove(hub, token);
        }
    }

    void ended(WorkStream stream) {
        streams.remove(stream);
        delivered.values().removeIf(known -> known.stream == stream);
    }

    /**
     * After an error the Java SDK opens another stream, and leaves the first one unread. So the streams end with the error, and
     * their items are offered again.
     */
    void endStreams(CallException reason) {
        List.copyOf(streams).forEach(stream -> stream.fail(reason));
    }

    void closed() {
        List.copyOf(calls).forEach(Call::lost);
    }

    /** The answers of other workers may come on another connection, as behind a proxy. */
    private boolean mayLackTokens(WorkStream stream) {
        return stream.isJava() && !returnsTokens;
    }

    private Optional<Delivered> remove(HubName hub, String token) {
        return itemOf(hub, token).flatMap(item -> Optional.ofNullable(delivered.get(item))
                .filter(known -> known.token.equals(token) && delivered.remove(item, known)));
    }

    private static Optional<Item> itemOf(HubName hub, String token) {
        return WorkToken.parse(token).map(parsed -> new Item(hub, parsed.id(), parsed.taskId()));
    }
}
