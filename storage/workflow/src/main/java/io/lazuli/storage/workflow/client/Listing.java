package io.lazuli.storage.workflow.client;

import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.store.RowsWanted;
import io.lazuli.storage.store.StoreLimits;
import io.lazuli.storage.workflow.WorkflowException;
import io.lazuli.storage.workflow.WorkflowException.Reason;
import io.lazuli.storage.workflow.WorkflowLimits;
import io.lazuli.storage.workflow.proto.Head;
import io.lazuli.storage.workflow.proto.Header;
import io.lazuli.storage.workflow.proto.Status;
import io.lazuli.storage.workflow.rows.HubReader;
import io.lazuli.storage.workflow.rows.HubRows;
import io.lazuli.storage.workflow.rows.Phase;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** Lists workflows from the indexes. The time of a page does not depend on how many there are. */
public final class Listing {

    public static final int MAX_PAGE = 1_000;

    /**
     * It may be short or empty, and still have a next one.
     *
     * @param cursor of the next page; empty after the last
     */
    public record Page<T>(List<T> values, String cursor) {}

    /** Where a workflow stands in the order of a list. */
    private record Position(long millis, String id) {

        static final Comparator<Position> ORDER = Comparator.comparingLong(Position::millis)
                .thenComparing(position -> position.id.getBytes(StandardCharsets.UTF_8), Arrays::compareUnsigned);

        static Position ofKey(byte[] key) {
            return new Position(HubRows.millisOf(key), HubRows.idOf(key));
        }

        static Optional<Position> ofCursor(String cursor) {
            try {
                String[] parts = new String(Base64.getUrlDecoder().decode(cursor), StandardCharsets.UTF_8).split(" ", 2);
                return cursor.isEmpty() ? Optional.empty()
                        : Optional.of(new Position(Long.parseLong(parts[0]), Checks.id(parts[1])));
            } catch (IllegalArgumentException | IndexOutOfBoundsException | WorkflowException e) {
                throw new WorkflowException(Reason.INVALID, "the continuation token is none of this cloud");
            }
        }

        String cursor() {
            return Base64.getUrlEncoder().withoutPadding().encodeToString((millis + " " + id).getBytes(StandardCharsets.UTF_8));
        }
    }

    private Listing() {}

    /** Where a list of workflows goes on that was cut behind this one. */
    public static String cursorBehind(Head last) {
        return new Position(last.getCreatedMillis(), last.getId()).cursor();
    }

    /** By the time of creation, or by id if the selection has a prefix. */
    static CompletionStage<Page<Head>> heads(HubReader rows, Selection selection, boolean newestFirst, int max, String cursor) {
        Optional<Position> after = Position.ofCursor(cursor);
        if (!selection.idPrefix().isEmpty()) {
            return byId(rows, selection, max, after);
        }
        // One snapshot serves all phases, so a workflow that changes its phase meanwhile is found once.
        RowsWanted header = new RowsWanted(Optional.empty(), List.of(HubRows.header()), RowsWanted.NEW_SNAPSHOT);
        return rows.store().read(rows.partition(), header, rows.at()).thenComposeAsync(read -> {
            Map<Integer, Long> counts = read.values().getFirst().map(value -> HubRows.parse(Header.parser(), value))
                    .orElse(Header.getDefaultInstance()).getCountsMap();
            return all(selection.phases().stream().filter(phase -> counts.getOrDefault(phase.code(), 0L) > 0)
                    .flatMap(phase -> range(phase, selection, newestFirst, max, after).stream())
                    .map(range -> rows.store()
                    .read(rows.partition(), new RowsWanted(Optional.of(range), List.of(), read.snapshot()), rows.at())));
        }, rows.executor()).thenComposeAsync(reads -> {
            List<Position> found = reads.stream().flatMap(read -> read.page().rows().stream())
                    .map(row -> Position.ofKey(row.key()))
                    .distinct().sorted(newestFirst ? Position.ORDER.reversed() : Position.ORDER).toList();
            List<Position> page = found.subList(0, Math.min(max, found.size()));
            boolean more = found.size() > max || reads.stream().anyMatch(read -> read.page().more());
            return rows.values(page.stream().map(position -> HubRows.head(position.id)).toList()).thenApply(values -> new Page<>(
                    values.stream().flatMap(Optional::stream).map(value -> HubRows.parse(Head.parser(), value))
                            .filter(selection::covers).toList(), more ? page.getLast().cursor() : ""));
        }, rows.executor());
    }

    /** The ids of finished workflows. The order and the selection's times are those of their ends. */
    static CompletionStage<Page<String>> finished(HubReader rows, Selection selection, int max, String cursor) {
        byte[] from = Position.ofCursor(cursor).map(after -> HubRows.after(HubRows.finished(after.millis, after.id)))
                .orElse(HubRows.finished(selection.fromMillis(), ""));
        byte[] to = HubRows.finished(selection.toMillis() + 1, "");
        if (Arrays.compareUnsigned(from, to) >= 0) {
            return CompletableFuture.completedStage(new Page<>(List.of(), ""));
        }
        return rows.page(RowRange.ascending(from, to, max)).thenApply(page -> new Page<>(
                page.rows().stream().filter(row -> selection.phases().stream().anyMatch(phase -> phase.code() == row.value()[0]))
                        .map(row -> HubRows.idOf(row.key())).toList(),
                page.more() ? Position.ofKey(page.rows().getLast().key()).cursor() : ""));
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
        String cursor = fitting.size() == page.values().size() ? page.cursor() : cursorBehind(fitting.getLast());
        return all(fitting.stream().map(head -> Snapshot.read(rows, head, withPayloads)))
                .thenApply(found -> new Page<>(found.stream().flatMap(Optional::stream).toList(), cursor));
    }

    static <T> CompletionStage<List<T>> all(Stream<? extends CompletionStage<T>> stages) {
        List<CompletableFuture<T>> futures = stages.map(CompletionStage::toCompletableFuture).toList();
        return CompletableFuture.allOf(futures.toArray(CompletableFuture<?>[]::new))
                .thenApply(done -> futures.stream().map(CompletableFuture::join).toList());
    }

    private static CompletionStage<Page<Head>> byId(HubReader rows, Selection selection, int max, Optional<Position> after) {
        Checks.atMost("a prefix of ids", selection.idPrefix().getBytes(StandardCharsets.UTF_8).length,
                WorkflowLimits.MAX_ID_BYTES);
        byte[] from = after.filter(position -> position.id.startsWith(selection.idPrefix()))
                .map(position -> HubRows.after(HubRows.head(position.id))).orElse(HubRows.head(selection.idPrefix()));
        // More are read than wanted, since the others may not have the phase or time.
        return rows.page(RowRange.ascending(from, HubRows.headsEnd(selection.idPrefix()), Math.max(max + 1, MAX_PAGE)))
                .thenApply(read -> {
            List<Head> heads = read.rows().stream().map(row -> HubRows.parse(Head.parser(), row.value())).toList();
            List<Head> found = heads.stream().filter(selection::covers).toList();
            if (found.size() > max) {
                return new Page<>(found.subList(0, max), new Position(0, found.get(max - 1).getId()).cursor());
            }
            return new Page<>(found, read.more() ? new Position(0, heads.getLast().getId()).cursor() : "");
        });
    }

    private static Optional<RowRange> range(Phase phase, Selection selection, boolean newestFirst, int max,
            Optional<Position> after) {
        Optional<byte[]> last = after.map(position -> HubRows.index(phase, position.millis, position.id));
        byte[] from = last.filter(key -> !newestFirst).map(HubRows::after)
                .orElse(HubRows.index(phase, selection.fromMillis(), ""));
        byte[] to = last.filter(key -> newestFirst).orElse(HubRows.index(phase, selection.toMillis() + 1, ""));
        return Arrays.compareUnsigned(from, to) >= 0 ? Optional.empty()
                : Optional.of(new RowRange(from, to, max, StoreLimits.MAX_PAGE_BYTES, newestFirst));
    }
}
