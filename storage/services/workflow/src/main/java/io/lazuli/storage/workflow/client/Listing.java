package io.lazuli.storage.workflow.client;

import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.store.StoreLimits;
import io.lazuli.storage.workflow.WorkflowLimits;
import io.lazuli.storage.workflow.proto.Head;
import io.lazuli.storage.workflow.proto.Status;
import io.lazuli.storage.workflow.rows.HubReader;
import io.lazuli.storage.workflow.rows.HubRows;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** Lists workflows from the indexes. The time of a page does not depend on how many there are. */
public final class Listing {

    public static final int MAX_PAGE = 1_000;
    /** A page ends after so many steps of its join, even if it is not full. */
    static final int MAX_STEPS = 8;

    /**
     * It may be short or empty, and still have a next one.
     *
     * @param cursor of the next page; empty after the last
     */
    public record Page<T>(List<T> values, String cursor) {}

    private Listing() {}

    /**
     * By the time of creation, or by id if the selection has a prefix.
     *
     * @param unindexed as in {@link IndexJoin}
     */
    static CompletionStage<Page<Head>> heads(
            HubReader rows, Selection selection, boolean newestFirst, int max, String cursor, Runnable unindexed) {
        Optional<ListPosition> after = ListPosition.ofCursor(cursor);
        IndexJoin join = new IndexJoin(rows, selection, newestFirst, unindexed);
        return selection.idPrefix().isEmpty() ? byTime(join, max, after, 1, new ArrayList<>()) : byId(join, max, after);
    }

    /** The ids of finished workflows. The order and the selection's times are those of their ends. */
    static CompletionStage<Page<String>> finished(HubReader rows, Selection selection, int max, String cursor) {
        byte[] from = ListPosition.ofCursor(cursor).map(after -> HubRows.after(HubRows.finished(after.millis(), after.id())))
                .orElse(HubRows.finished(selection.fromMillis(), ""));
        byte[] to = HubRows.finished(selection.toMillis() + 1, "");
        if (Arrays.compareUnsigned(from, to) >= 0) {
            return CompletableFuture.completedStage(new Page<>(List.of(), ""));
        }
        return rows.page(RowRange.ascending(from, to, max)).thenApply(page -> new Page<>(
                page.rows().stream().filter(row -> selection.phases().stream().anyMatch(phase -> phase.code() == row.value()[0]))
                        .map(row -> HubRows.idOf(row.key())).toList(),
                page.more() ? ListPosition.ofKey(page.rows().getLast().key()).cursor() : ""));
    }

    /**
     * Adds the payloads. A workflow that is gone meanwhile is left out, and the page ends early if it would not fit an answer.
     */
    static CompletionStage<Page<Snapshot>> snapshots(HubReader rows, Page<Head> page, boolean withPayloads) {
        List<Head> fitting = new ArrayList<>();
        long bytes = 0;
        for (Head head : page.values()) {
            bytes += head.getSerializedSize() + (withPayloads ? head.getStartBytes() + head.getCustomStatusBytes() : 0L)
                    + (withPayloads || head.getStatus() == Status.FAILED ? head.getEndBytes() : 0L);
            if (bytes > WorkflowLimits.MAX_ITEM_BYTES / 2 && !fitting.isEmpty()) {
                break;
            }
            fitting.add(head);
        }
        String cursor = fitting.size() == page.values().size() ? page.cursor() : ListPosition.of(fitting.getLast()).cursor();
        return all(fitting.stream().map(head -> Snapshot.read(rows, head, withPayloads)))
                .thenApply(found -> new Page<>(found.stream().flatMap(Optional::stream).toList(), cursor));
    }

    static <T> CompletionStage<List<T>> all(Stream<? extends CompletionStage<T>> stages) {
        List<CompletableFuture<T>> futures = stages.map(CompletionStage::toCompletableFuture).toList();
        return CompletableFuture.allOf(futures.toArray(CompletableFuture<?>[]::new))
                .thenApply(done -> futures.stream().map(CompletableFuture::join).toList());
    }

    /** The first step is small, because it fills the page unless the conditions are rarely met together. */
    private static CompletionStage<Page<Head>> byTime(
            IndexJoin join, int max, Optional<ListPosition> after, int step, List<Head> found) {
        return join.step(after, step == 1 ? max : MAX_PAGE).thenCompose(block -> take(join, block.positions(), max, max, found)
                .thenCompose(rest -> {
                    Optional<ListPosition> last = rest ? Optional.of(ListPosition.of(found.getLast())) : block.horizon();
                    return last.isPresent() && found.size() < max && step < MAX_STEPS ? byTime(join, max, last, step + 1, found)
                            : CompletableFuture.completedStage(new Page<>(found, last.map(ListPosition::cursor).orElse("")));
                }));
    }

    /** Adds the heads of candidates that the selection covers, until the page is full. Returns whether candidates are left. */
    private static CompletionStage<Boolean> take(
            IndexJoin join, List<ListPosition> candidates, int reads, int max, List<Head> found) {
        if (candidates.isEmpty() || found.size() == max) {
            return CompletableFuture.completedStage(!candidates.isEmpty());
        }
        List<ListPosition> next = candidates.subList(0, Math.min(reads, candidates.size()));
        return join.rows().values(next.stream().map(position -> HubRows.head(position.id())).toList()).thenCompose(values -> {
            int taken = 0;
            while (taken < next.size() && found.size() < max) {
                ListPosition position = next.get(taken);
                // An id that was used again meanwhile has another place in the list.
                values.get(taken++).map(value -> HubRows.parse(Head.parser(), value))
                        .filter(head -> head.getCreatedMillis() == position.millis() && join.selection().covers(head))
                        .ifPresent(found::add);
            }
            return take(join, candidates.subList(taken, candidates.size()), StoreLimits.MAX_READ_KEYS, max, found);
        });
    }

    /** The indexes have another order, so they serve only if one block has all candidates. */
    private static CompletionStage<Page<Head>> byId(IndexJoin join, int max, Optional<ListPosition> cursor) {
        Selection selection = join.selection();
        String prefix = selection.idPrefix();
        Checks.atMost("a prefix of ids", prefix.getBytes(StandardCharsets.UTF_8).length, WorkflowLimits.MAX_ID_BYTES);
        Optional<ListPosition> after = cursor.filter(position -> position.id().startsWith(prefix));
        if (selection.terms().isEmpty()) {
            return scanById(join.rows(), selection, max, after);
        }
        return join.step(Optional.empty(), MAX_PAGE).thenCompose(block -> {
            if (block.horizon().isPresent()) {
                return scanById(join.rows(), selection, max, after);
            }
            List<Head> found = new ArrayList<>();
            return take(join, block.positions().stream().filter(position -> position.id().startsWith(prefix)
                    && (after.isEmpty() || ListPosition.BY_ID.compare(position, after.get()) > 0)).sorted(ListPosition.BY_ID)
                    .toList(), max, max, found).thenApply(rest -> new Page<>(found, rest ? idCursor(found.getLast()) : ""));
        });
    }

    private static CompletionStage<Page<Head>> scanById(
            HubReader rows, Selection selection, int max, Optional<ListPosition> after) {
        byte[] from = after.map(position -> HubRows.after(HubRows.head(position.id())))
                .orElse(HubRows.head(selection.idPrefix()));
        // More are read than wanted, since the others may not have the phase or time.
        return rows.page(RowRange.ascending(from, HubRows.headsEnd(selection.idPrefix()), Math.max(max + 1, MAX_PAGE)))
                .thenApply(read -> {
            List<Head> heads = read.rows().stream().map(row -> HubRows.parse(Head.parser(), row.value())).toList();
            List<Head> found = heads.stream().filter(selection::covers).toList();
            if (found.size() > max) {
                return new Page<>(found.subList(0, max), idCursor(found.get(max - 1)));
            }
            return new Page<>(found, read.more() ? idCursor(heads.getLast()) : "");
        });
    }

    private static String idCursor(Head last) {
        return new ListPosition(0, last.getId()).cursor();
    }
}
