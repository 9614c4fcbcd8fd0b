package io.lazuli.fabric.service.blobs;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lazuli.kernel.Blocking;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.RowBatch;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.RowPage;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.store.RowStore;
import io.lazuli.storage.store.StoreLimits;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * The rows of one feed, for their only writer. It blocks, and is of no use after a failure. Keys and values are text:
 *
 * <pre>
 * /CONTAINER   its {@link Position}
 * basis        what the positions are valid for
 * status       the {@link Status}
 * </pre>
 */
record FeedRows(RowStore store, PartitionId partition, long epoch) {

    private static final String CONTAINER = "/";
    private static final String AFTER_CONTAINERS = "0";
    private static final String BASIS = "basis";
    private static final String STATUS = "status";
    private static final RowOp DELETE_ALL = new RowOp.DeleteRange(new byte[0], null);

    /**
     * @param listing how many of the containers are not listed to their end yet
     * @param problem one line; empty if there is none
     */
    record Status(int containers, int listing, String problem) {

        /** With this problem, unless it has one. */
        Status or(String other) {
            return problem.isEmpty() ? new Status(containers, listing, other) : this;
        }
    }

    static FeedRows claim(RowStore store, FeedId id) {
        return new FeedRows(store, id.rows(), Blocking.await(store.claim(id.rows())).epoch());
    }

    static CompletionStage<Optional<Status>> status(RowStore store, FeedId id) {
        return text(store, id.rows(), STATUS).thenApply(row -> row.map(text -> text.split(" ", 3))
                .map(parts -> new Status(Integer.parseInt(parts[0]), Integer.parseInt(parts[1]), parts[2])));
    }

    /** By the names of the containers. Positions that were stored for another basis are dropped. */
    Map<String, Position> positions(String basis) {
        Map<String, Position> positions = new HashMap<>();
        if (!Blocking.await(text(store, partition, BASIS)).equals(Optional.of(basis))) {
            commit(new RowOp.DeleteRange(bytes(CONTAINER), bytes(AFTER_CONTAINERS)), new RowOp.Put(bytes(BASIS), bytes(basis)));
            return positions;
        }
        for (byte[] from = bytes(CONTAINER); from != null;) {
            RowPage page = Blocking.await(store.scan(
                    partition, RowRange.ascending(from, bytes(AFTER_CONTAINERS), StoreLimits.MAX_PAGE_ROWS), ReadPoint.latest()));
            page.rows().forEach(row -> positions.put(
                    new String(row.key(), UTF_8).substring(CONTAINER.length()), Position.parse(new String(row.value(), UTF_8))));
            from = page.next();
        }
        return positions;
    }

    void put(String container, Position position) {
        commit(new RowOp.Put(bytes(CONTAINER + container), bytes(position.toText())));
    }

    void put(Status status) {
        commit(new RowOp.Put(bytes(STATUS), bytes(status.containers() + " " + status.listing() + " " + status.problem())));
    }

    /** Writes a row, by which a sweep finds the feed's queue. */
    void register() {
        commit(new RowOp.Put(bytes("registered"), new byte[0]));
    }

    void forget(List<String> containers) {
        if (!containers.isEmpty()) {
            commit(containers.stream().map(name -> new RowOp.Delete(bytes(CONTAINER + name))).toArray(RowOp[]::new));
        }
    }

    void deleteAll() {
        commit(DELETE_ALL);
    }

    private void commit(RowOp... changes) {
        Blocking.await(store.commit(new RowBatch(partition, epoch, List.of(changes))));
    }

    private static CompletionStage<Optional<String>> text(RowStore store, PartitionId partition, String key) {
        return store.get(partition, bytes(key), ReadPoint.latest()).thenApply(row -> row.map(value -> new String(value, UTF_8)));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
