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
 * One connection, with its calls. It remembers the items that it has carried, because some workers return no token: those
 * of the Java SDK 1.5.0, of Go and of Dapr. For the port's event loop.
 */
final class Peer {

    /** An item as an answer without a token names it. */
    private record Item(HubName hub, String id, int taskId) {}

    /** A worker does not tell this before it answers. Behind a proxy its answers may never come on this connection. */
    private enum Tokens { UNKNOWN, RETURNED, MISSING }

    /**
     * The last delivery of an item.
     *
     * @param ambiguous whether it was sent while an earlier one had no answer. An answer without a token may then be of either
     * @param unanswered deliveries of the item, with this one
     */
    record Delivered(String token, WorkStream stream, boolean ambiguous, int unanswered) {}

    /** A worker that has been told of so many items and has answered none here, answers elsewhere. */
    private static final int MAX_OBSOLETE_WHILE_UNKNOWN = 4_096;

    final String address;
    final Set<Call<?>> calls = new HashSet<>();
    final Set<WorkStream> streams = new HashSet<>();
    final Chunks chunks = new Chunks();

    private final Map<Item, Delivered> delivered = new HashMap<>();
    private Tokens tokens = Tokens.UNKNOWN;
    private int obsoleteWhileUnknown;

    Peer(String address) {
        this.address = address;
    }

    /** False if an answer to an earlier delivery of the same work may still come, and could be taken for one to this. */
    boolean deliver(HubName hub, String token, WorkStream stream) {
        Item item = itemOf(hub, token).orElseThrow();
        Delivered former = tokens == Tokens.RETURNED ? null : delivered.get(item);
        if (former != null && !streams.contains(former.stream) && executionOf(former.token) == executionOf(token)) {
            // Either answer is right for this activity.
            former = null;
        }
        if (former != null && tokens == Tokens.MISSING) {
            return false;
        }
        delivered.put(item, new Delivered(token, stream, former != null, former == null ? 1 : former.unanswered + 1));
        return true;
    }

    /** The delivery that an answer belongs to, with the answers that are still to come. Empty if it was not carried here. */
    Optional<Delivered> answered(HubName hub, String token, String id, int taskId) {
        tokens = token.isEmpty() ? Tokens.MISSING : Tokens.RETURNED;
        if (!token.isEmpty()) {
            return remove(hub, token);
        }
        Item item = new Item(hub, id, taskId);
        Optional<Delivered> found = Optional.ofNullable(delivered.remove(item))
                .map(known -> new Delivered(known.token, known.stream, known.ambiguous, known.unanswered - 1));
        found.filter(known -> known.unanswered > 0).ifPresent(known -> delivered.put(item, known));
        return found;
    }

    /** The hub has taken an answer. If that has not come on this connection, it had a token. */
    void answeredSomewhere() {
        tokens = tokens == Tokens.UNKNOWN ? Tokens.RETURNED : tokens;
    }

    boolean returnsTokens() {
        return tokens == Tokens.RETURNED;
    }

    /** A worker without tokens will answer all the same, so its delivery is kept. */
    void obsolete(HubName hub, String token) {
        chunks.forget(token);
        if (tokens == Tokens.UNKNOWN && ++obsoleteWhileUnknown > MAX_OBSOLETE_WHILE_UNKNOWN) {
            tokens = Tokens.RETURNED;
        }
        if (returnsTokens()) {
            remove(hub, token);
        }
    }

    /**
     * A worker without tokens may open another stream, and still answer the activities of this one. The Java SDK does not.
     *
     * @return whether {@link #forget} has to follow, since an item that was on its way gets no answer
     */
    boolean ended(WorkStream stream) {
        streams.remove(stream);
        boolean keepsTasks = tokens == Tokens.MISSING && !stream.isJava();
        delivered.entrySet().removeIf(entry -> entry.getValue().stream == stream
                && (!keepsTasks || entry.getKey().taskId == WorkToken.EPISODE));
        return keepsTasks;
    }

    void forget(WorkStream stream) {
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

    private Optional<Delivered> remove(HubName hub, String token) {
        return itemOf(hub, token).flatMap(item -> Optional.ofNullable(delivered.get(item))
                .filter(known -> known.token.equals(token) && delivered.remove(item, known)));
    }

    private static long executionOf(String token) {
        return WorkToken.parse(token).orElseThrow().execution();
    }

    private static Optional<Item> itemOf(HubName hub, String token) {
        return WorkToken.parse(token).map(parsed -> new Item(hub, parsed.id(), parsed.taskId()));
    }
}
