package io.lazuli.storage.store.keeper;

import io.lazuli.storage.store.GroupRow;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.RowBatch;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.store.RowStore;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/**
 * The store's groups besides group 0, as its rows ({@link GroupRow}) tell them. Known only while this node leads group 0,
 * where it is the one who writes them. A complete group is made known to this node's board, from where it spreads. For
 * the keeper's thread.
 *
 * <pre>
 * none --claim, read--> known --write failed, leadership lost--> none
 * </pre>
 */
final class GroupTable {

    /**
     * As read and written under one claim while this node led group 0 in one term.
     *
     * @param defaultMaxGroups see {@link GroupLimitRow}
     */
    record Known(long term, long epoch, Map<Integer, GroupRow> groups, int defaultMaxGroups) {}

    private final RowStore store;
    private final LiveLeaderBoard board;
    private final boolean isFounder;
    private Optional<Known> known = Optional.empty();
    private boolean reading;

    GroupTable(RowStore store, LiveLeaderBoard board, boolean isFounder) {
        this.store = store;
        this.board = board;
        this.isFounder = isFounder;
    }

    Optional<Known> known() {
        return known;
    }

    /**
     * Forgets the table when the term is over.
     *
     * @param term in which this node leads group 0, if it does
     * @return a reading that was begun because the table is not known; its end is to be told to {@link #learn} or
     *     {@link #readingFailed}
     */
    Optional<CompletionStage<Known>> follow(Optional<Long> term) {
        if (!known.map(Known::term).equals(term)) {
            known = Optional.empty();
        }
        if (term.isEmpty() || known.isPresent() || reading) {
            return Optional.empty();
        }
        reading = true;
        return Optional.of(read(term.get()));
    }

    private CompletionStage<Known> read(long term) {
        return store.claim(GroupRow.PARTITION).thenCompose(claim -> store
                .scan(GroupRow.PARTITION, RowRange.ascending(new byte[0], null, GroupRow.MAX_ROWS), claim.at())
                .thenApply(page -> page.rows().stream()
                        .map(GroupRow::decode)
                        .collect(Collectors.toMap(GroupRow::group, row -> row, (a, b) -> b, TreeMap::new)))
                .thenCombine(GroupLimitRow.readOrCreate(store, isFounder),
                        (groups, limit) -> new Known(term, claim.epoch(), groups, limit)));
    }

    void learn(Known read) {
        reading = false;
        known = Optional.of(read);
        read.groups().values().forEach(this::announce);
    }

    void readingFailed() {
        reading = false;
    }

    void forget() {
        known = Optional.empty();
    }

    /** The table must be known. When the row is written, {@link #written} is to be told. */
    CompletionStage<ReadPoint> write(GroupRow row) {
        return commit(known.orElseThrow().epoch(), row);
    }

    /** As {@link #write}, but not before {@code ready}, and still under the claim of now. */
    CompletionStage<ReadPoint> writeAfter(CompletionStage<?> ready, GroupRow row) {
        long epoch = known.orElseThrow().epoch();
        return ready.thenCompose(done -> commit(epoch, row));
    }

    private CompletionStage<ReadPoint> commit(long epoch, GroupRow row) {
        return store.commit(new RowBatch(GroupRow.PARTITION, epoch, List.of(row.put())));
    }

    void written(GroupRow row) {
        known.ifPresent(table -> table.groups().put(row.group(), row));
        announce(row);
    }

    private void announce(GroupRow row) {
        if (row.open()) {
            board.learnGroup(row.group());
        }
    }
}
