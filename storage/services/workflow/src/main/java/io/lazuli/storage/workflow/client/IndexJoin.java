package io.lazuli.storage.workflow.client;

import io.lazuli.storage.store.RowPage;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.store.RowsRead;
import io.lazuli.storage.store.RowsWanted;
import io.lazuli.storage.store.StoreLimits;
import io.lazuli.storage.workflow.proto.Header;
import io.lazuli.storage.workflow.rows.HubReader;
import io.lazuli.storage.workflow.rows.HubRows;
import io.lazuli.storage.workflow.rows.Phase;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds the candidates of a selection in the index of phases and that of terms, which have the same order.
 *
 * <p>Each step reads one block of every condition from the same position on. The block that reaches furthest has the rarest
 * condition there, so it drives: the next step begins behind it. The other blocks remove candidates as far as they reach, and
 * the heads decide about the rest. So a search takes no more steps than its rarest condition has blocks.
 *
 * @param unindexed is told if the selection has terms, and the hub's index of terms is not complete
 */
record IndexJoin(HubReader rows, Selection selection, boolean newestFirst, Runnable unindexed) {

    /**
     * All that a condition has from one position on, in the order of the list.
     *
     * @param horizon where it ends; empty at the end of the list
     */
    record Block(List<ListPosition> positions, Optional<ListPosition> horizon) {}

    /** @param blockRows how many rows are read of each term and phase */
    CompletionStage<Block> step(Optional<ListPosition> after, int blockRows) {
        // One snapshot serves all phases, so a workflow that changes its phase meanwhile is found once.
        RowsWanted wanted = new RowsWanted(Optional.empty(), List.of(HubRows.header()), RowsWanted.NEW_SNAPSHOT);
        return rows.store().read(rows.partition(), wanted, rows.at()).thenComposeAsync(read -> {
            Header header = read.values().getFirst().map(value -> HubRows.parse(Header.parser(), value))
                    .orElse(Header.getDefaultInstance());
            return Listing.all(conditions(header).stream().map(spans -> Listing.all(spans.stream()
                    .flatMap(span -> range(span, after, blockRows).stream())
                    .map(range -> rows.store()
                            .read(rows.partition(), new RowsWanted(Optional.of(range), List.of(), read.snapshot()), rows.at())))
                    .thenApplyAsync(this::union, rows.executor())));
        }, rows.executor()).thenApply(this::intersection);
    }

    /** Each condition is a union of spans. A span gives the key of a position. */
    private List<List<Function<ListPosition, byte[]>>> conditions(Header header) {
        List<List<Function<ListPosition, byte[]>>> conditions = new ArrayList<>();
        List<Phase> present = Stream.of(Phase.values()).filter(phase -> header.getCountsOrDefault(phase.code(), 0) > 0).toList();
        if (header.getIndexed()) {
            selection.terms().forEach(term -> conditions.add(List.of(at -> HubRows.term(term, at.millis(), at.id()))));
        } else if (!present.isEmpty() && !selection.terms().isEmpty()) {
            unindexed.run();
        }
        if (conditions.isEmpty() || !selection.phases().containsAll(present)) {
            conditions.add(present.stream().filter(selection.phases()::contains)
                    .<Function<ListPosition, byte[]>>map(phase -> at -> HubRows.index(phase, at.millis(), at.id())).toList());
        }
        return conditions;
    }

    private Optional<RowRange> range(Function<ListPosition, byte[]> span, Optional<ListPosition> after, int blockRows) {
        Optional<byte[]> last = after.map(span);
        byte[] from = last.filter(key -> !newestFirst).map(HubRows::after)
                .orElse(span.apply(new ListPosition(selection.fromMillis(), "")));
        byte[] to = last.filter(key -> newestFirst).orElse(span.apply(new ListPosition(selection.toMillis() + 1, "")));
        return Arrays.compareUnsigned(from, to) >= 0 ? Optional.empty()
                : Optional.of(new RowRange(from, to, blockRows, StoreLimits.MAX_PAGE_BYTES, newestFirst));
    }

    /** It is known only as far as all of its spans are. */
    private Block union(List<RowsRead> reads) {
        Optional<ListPosition> horizon = reads.stream().map(RowsRead::page).filter(RowPage::more)
                .map(page -> ListPosition.ofKey(page.rows().getLast().key())).min(order());
        return new Block(reads.stream().flatMap(read -> read.page().rows().stream()).map(row -> ListPosition.ofKey(row.key()))
                .filter(position -> reaches(horizon, position)).distinct().sorted(order()).toList(), horizon);
    }

    private Block intersection(List<Block> blocks) {
        Block driver = Collections.max(blocks,
                Comparator.comparing(block -> block.horizon.orElse(null), Comparator.nullsLast(order())));
        List<ListPosition> candidates = new ArrayList<>(driver.positions);
        for (Block block : blocks) {
            Set<ListPosition> known = new HashSet<>(block.positions);
            candidates.removeIf(position -> !known.contains(position) && reaches(block.horizon, position));
        }
        return new Block(candidates, driver.horizon);
    }

    private boolean reaches(Optional<ListPosition> horizon, ListPosition position) {
        return horizon.isEmpty() || order().compare(position, horizon.get()) <= 0;
    }

    private Comparator<ListPosition> order() {
        return newestFirst ? ListPosition.ORDER.reversed() : ListPosition.ORDER;
    }
}
