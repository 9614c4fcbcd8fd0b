package io.lazuli.storage.partition.transfer;

import io.lazuli.kernel.Blocking;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.partition.directory.DirectoryKind;
import io.lazuli.storage.partition.directory.RangeName;
import io.lazuli.storage.partition.directory.TableDirectoryReader;
import io.lazuli.storage.partition.directory.TableEntry;
import io.lazuli.storage.partition.range.RangeHeader;
import io.lazuli.storage.partition.range.RangeRows;
import io.lazuli.storage.partition.range.RangeSize;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.Row;
import io.lazuli.storage.store.RowPage;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.store.RowStore;
import io.lazuli.storage.store.StoreLimits;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * Reads tables or containers from the checkpoints of all groups. Group 0, which has the directories, was frozen first, and each
 * other group at a later moment of its own. Ranges may have split, merged and moved in between, so the headers of the ranges say
 * where rows are, and the directory's map is only a hint.
 *
 * <p>A header that is LIVE, CLOSED or RETIRED stands beside all rows between its bounds, as they were at its group's moment.
 * One that is MOVED stands beside the rows of the hand-over. These lack nothing that was acknowledged before group 0 was frozen
 * if the map still names that range, because writers find the target only through the map. Keys without such a header are in no
 * checkpoint: their range went from a later one to an earlier one, or was deleted.
 *
 * <p>Keeps nothing. The methods block, and throw what the store fails with.
 */
public final class RangeExport {

    private static final int PAGE_ENTRIES = 100;

    /**
     * @param entries of a container with {@link TableEntry#container}, whose version is null unless it is deleted softly
     * @param next the cursor of the next page; empty after the last
     */
    public record Listing(List<TableEntry> entries, String next) {}

    private final DirectoryKind kind;
    private final RowStore store;
    private final List<Integer> groups;
    private final TableDirectoryReader reader;

    /** @param groups all that have a checkpoint in {@code store} */
    public RangeExport(DirectoryKind kind, RowStore store, List<Integer> groups) {
        this.kind = kind;
        this.store = store;
        this.groups = List.copyOf(groups);
        this.reader = new TableDirectoryReader(kind, store, unfinished -> { });
    }

    /**
     * A page of an account's tables or containers by name, those deleted softly included. It may be empty although more follow.
     *
     * @param cursor empty for the first page
     */
    public Listing list(String account, String cursor) {
        String from = new String(Base64.getUrlDecoder().decode(cursor), StandardCharsets.UTF_8);
        TableDirectoryReader.Entries page = Blocking.await(reader.entries(kind.directoryOf(account), from, PAGE_ENTRIES));
        return new Listing(
                page.entries().stream().flatMap(entry -> entry.exported().stream()).toList(),
                page.next() == null ? "" : Base64.getUrlEncoder().encodeToString(page.next().getBytes(StandardCharsets.UTF_8)));
    }

    /** Whether the checkpoints have all keys of all that {@link #list} gives. If not, new checkpoints are needed. */
    public boolean isWhole(String account) {
        String cursor = "";
        do {
            Listing page = list(account, cursor);
            if (!page.entries().stream().allMatch(entry -> isWhole(account, entry.number()))) {
                return false;
            }
            cursor = page.next();
        } while (!cursor.isEmpty());
        return true;
    }

    private boolean isWhole(String account, long number) {
        Optional<Slice> slice = find(account, number, new byte[0]);
        while (slice.isPresent() && !slice.get().isLast()) {
            slice = find(account, number, slice.get().high());
        }
        return slice.isPresent();
    }

    /**
     * The first slice of a table or container.
     *
     * @param number {@link TableEntry#number}
     * @throws IllegalStateException if the account is not {@linkplain #isWhole whole}
     */
    public Slice first(String account, long number) {
        return slice(account, number, new byte[0]);
    }

    /** The slice that begins where this one ends; empty after the last. Fails as {@link #first} does. */
    public Optional<Slice> next(Slice slice) {
        RangeName name = RangeName.of(slice.partition());
        return slice.isLast() ? Optional.empty() : Optional.of(slice(name.account(), name.table(), slice.high()));
    }

    /**
     * A page of a slice's rows of one span. {@link RowPage#next} says where the next one begins.
     *
     * @param fromRowKey with the span's tag: {@link Slice#begin}, or a later key
     */
    public RowPage scan(Slice slice, byte[] fromRowKey, int maxRows) {
        RowRange rows = RowRange.ascending(fromRowKey, slice.end(fromRowKey[0]), maxRows);
        return Blocking.await(store.scan(slice.partition(), rows, ReadPoint.latest()));
    }

    /** The size row of the range that has the slice. */
    RangeSize sizeOf(Slice slice) {
        PartitionId range = slice.partition();
        return RangeSize.of(Blocking.await(store.get(range, RangeRows.sizeKey(range.name()), ReadPoint.latest())));
    }

    /** From that key on. */
    Slice slice(String account, long number, byte[] low) {
        return find(account, number, low).orElseThrow(() -> new IllegalStateException(
                "a range of the table or container " + account + "-" + number + " is in none of the checkpoints"));
    }

    /** Takes two reads, unless the key has changed its range since group 0 was frozen. */
    private Optional<Slice> find(String account, long number, byte[] low) {
        return Blocking.await(reader.rangeOf(kind.directoryOf(account), number, low))
                .flatMap(mapped -> inMappedRange(mapped.partition(), low).or(() -> inAnyGroup(mapped.partition(), low)));
    }

    private Optional<Slice> inMappedRange(PartitionId range, byte[] low) {
        return Blocking.await(store.get(range, RangeRows.headerKey(range.name()), ReadPoint.latest()))
                .map(RangeHeader::decode)
                .filter(header -> (isCurrent(header) || header.state() == RangeHeader.State.MOVED) && header.covers(low))
                .map(header -> new Slice(range, low, header.high()));
    }

    private Optional<Slice> inAnyGroup(PartitionId mapped, byte[] low) {
        for (int group : groups) {
            // The ranges of a table in one group share their rows, so any name of a range reads them.
            PartitionId rowSpace = new PartitionId(group, mapped.kind(), mapped.name());
            byte[] from = RangeRows.headersBegin();
            while (from != null) {
                RowRange headers = RowRange.ascending(from, RangeRows.headersEnd(), StoreLimits.MAX_PAGE_ROWS);
                RowPage page = Blocking.await(store.scan(rowSpace, headers, ReadPoint.latest()));
                for (Row row : page.rows()) {
                    RangeHeader header = RangeHeader.decode(row.value());
                    if (isCurrent(header) && header.covers(low)) {
                        return Optional.of(new Slice(rowSpace, low, header.high()));
                    }
                }
                from = page.next();
            }
        }
        return Optional.empty();
    }

    /** Whether no other range had newer rows of its keys at that moment. */
    private static boolean isCurrent(RangeHeader header) {
        return switch (header.state()) {
            case LIVE, CLOSED, RETIRED -> true;
            case IMPORTING, MOVED, GONE -> false;
        };
    }
}
