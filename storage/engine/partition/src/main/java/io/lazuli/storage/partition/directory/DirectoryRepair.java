package io.lazuli.storage.partition.directory;

import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.partition.blob.ChangeRows;
import io.lazuli.storage.partition.blob.ContainerDecisions;
import io.lazuli.storage.partition.blob.ContainerState;
import io.lazuli.storage.partition.blob.LeaseState;
import io.lazuli.storage.partition.directory.TableEntry.State;
import io.lazuli.storage.partition.format.Ticks;
import io.lazuli.storage.partition.range.HitKeys;
import io.lazuli.storage.partition.range.RangeHeader;
import io.lazuli.storage.partition.range.RangeRows;
import io.lazuli.storage.partition.range.SurvivingRange;
import io.lazuli.storage.partition.repair.Repair;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.recovery.RecoveredStore;
import io.lazuli.storage.store.salvage.KeyRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Makes an account's directory of tables or containers agree with the ranges in the groups of a recovered store. Afterwards
 * every key has one range that holds it, no intent is under way, and the counter is above all numbers in use. What agrees
 * already is not touched, but change logs are removed. The ranges of one account are in memory.
 */
public final class DirectoryRepair {

    /** The name and the ranges of a table or container, as they are after the repair. */
    public record Served(String account, TableEntry entry, List<SurvivingRange> ranges) {}

    private final RecoveredStore store;
    private final DirectoryKind kind;
    private final PartitionId directory;
    private final Consumer<Repair> repairs;
    /** By the number of their table. */
    private final SortedMap<Long, List<SurvivingRange>> ranges = new TreeMap<>();
    private long nextNumber;

    private DirectoryRepair(RecoveredStore store, DirectoryKind kind, String account, Consumer<Repair> repairs) {
        this.store = store;
        this.kind = kind;
        this.directory = kind.directoryOf(account);
        this.repairs = repairs;
    }

    /** Repairs the directories of all accounts. @param served is told each table or container that is left */
    public static void run(
            RecoveredStore store, DirectoryKind kind, long nowMillis, Consumer<Repair> repairs, Consumer<Served> served) {
        SortedMap<String, List<PartitionId>> rowSpaces = new TreeMap<>();
        store.names(DirectoryKind.DIRECTORY_GROUP, kind.directory(), account -> rowSpaces.put(account, new ArrayList<>()));
        IntStream.range(0, store.groups()).forEach(group -> store.names(group, kind.range(), name -> {
            PartitionId any = new PartitionId(group, kind.range(), name + "/0");
            rowSpaces.computeIfAbsent(RangeName.of(any).account(), account -> new ArrayList<>()).add(any);
        }));
        rowSpaces.forEach((account, spaces) ->
                new DirectoryRepair(store, kind, account, repairs).repair(spaces, nowMillis, served));
    }

    private void repair(List<PartitionId> rowSpaces, long nowMillis, Consumer<Served> served) {
        if (kind == DirectoryKind.CONTAINERS) {
            // Blobs may have changed without an entry. Without the logs, every cursor is of another history.
            rowSpaces.forEach(space -> store.write(space, ChangeRows.removalOfAll()));
        }
        long counter = DirectoryRows.counterOf(store.get(directory, DirectoryRows.counterKey()));
        nextNumber = counter;
        boolean missesEntries =
                store.isHit(directory, new KeyRange(TableDirectoryRows.tableKey(""), TableDirectoryRows.tablesEnd()));
        if (store.isHit(directory, KeyRange.ALL)) {
            repairs.accept(new Repair(noun(), directory.name(), "(list of " + noun() + "s)", Repair.Outcome.DAMAGED,
                    List.of(directory.group())));
            store.scan(directory, TableDirectoryRows.tableKey(""), TableDirectoryRows.tablesEnd(),
                    row -> nextNumber = Math.max(nextNumber, TableDirectoryRows.tableOf(row.value()).number() + 1));
        }
        for (SurvivingRange range : rowSpaces.stream().flatMap(any ->
                Stream.concat(SurvivingRange.in(store, any).stream(), SurvivingRange.standIn(store, any).stream())).toList()) {
            RangeName name = RangeName.of(range.partition());
            nextNumber = Math.max(nextNumber, Math.max(name.table(), name.range()) + 1);
            if (!range.isGone()) {
                ranges.computeIfAbsent(name.table(), table -> new ArrayList<>()).add(range);
            }
        }
        store.scan(directory, TableDirectoryRows.tableKey(""), TableDirectoryRows.tablesEnd(), row -> {
            TableEntry entry = TableDirectoryRows.tableOf(row.value());
            List<SurvivingRange> found = Optional.ofNullable(ranges.remove(entry.number())).orElse(List.of());
            if (entry.state() == State.DELETING) {
                remove(entry.number(), found);
            } else {
                served.accept(mend(new Served(directory.name(), entry, repair(entry, found)), found, nowMillis));
            }
        });
        ranges.forEach((table, found) -> {
            // The directory has given that number and has no entry of it: it has seen the deletion, which these groups have not.
            if (table < counter && !missesEntries) {
                remove(table, found);
            } else {
                served.accept(mend(adopt(table, found, nowMillis), found, nowMillis));
            }
        });
        store.write(directory, List.of(new RowOp.Put(DirectoryRows.counterKey(), DirectoryRows.counterValue(nextNumber))));
    }

    /** Names the keys that damage has hit. @param found its ranges before the repair */
    private Served mend(Served served, List<SurvivingRange> found, long nowMillis) {
        served.ranges().forEach(range -> range.mend(store, Ticks.ofEpochMillis(nowMillis)));
        List<SurvivingRange> all = Stream.concat(found.stream(), served.ranges().stream()).toList();
        List<String> keys = HitKeys.of(store, all, kind == DirectoryKind.TABLES);
        if (!keys.isEmpty()) {
            repairs.accept(new Repair(noun(), directory.name(), served.entry().name(), Repair.Outcome.DAMAGED, List.of(), keys));
        }
        return served;
    }

    private String noun() {
        return kind == DirectoryKind.TABLES ? "table" : "container";
    }

    private List<SurvivingRange> repair(TableEntry entry, List<SurvivingRange> found) {
        List<RangeRow> map = new ArrayList<>();
        store.scan(directory, TableDirectoryRows.rangeKey(entry.number(), new byte[0]),
                TableDirectoryRows.rangesEnd(entry.number()), row -> map.add(TableDirectoryRows.rangeOf(row)));
        List<RangeRow> disagreeing = disagreeing(entry, map, found);
        boolean hasIntent = store.get(directory, TableDirectoryRows.intentKey(entry.number())).isPresent();
        if (!hasIntent && disagreeing.isEmpty() && found.size() == map.size()) {
            return found;
        }
        List<RangeCover.Part> parts = RangeCover.of(found);
        Repair.Outcome outcome = found.isEmpty() ? Repair.Outcome.EMPTY
                : parts.stream().allMatch(RangeCover.Part::isWhole) ? Repair.Outcome.REJOINED : Repair.Outcome.INCOMPLETE;
        if (entry.state() != State.CREATING && !entry.isStaged()) {
            tell(entry, outcome, disagreeing.stream().map(range -> range.partition().group()).toList());
        }
        return rebuild(entry, found, parts);
    }

    private static List<RangeRow> disagreeing(TableEntry entry, List<RangeRow> map, List<SurvivingRange> found) {
        Map<String, SurvivingRange> byId = new TreeMap<>();
        found.forEach(range -> byId.put(range.partition().toString(), range));
        return IntStream.range(0, map.size()).filter(i -> {
            SurvivingRange range = byId.get(map.get(i).partition().toString());
            byte[] high = i + 1 < map.size() ? map.get(i + 1).low() : new byte[0];
            return range == null || range.header().state() != stateOfRanges(entry) || !range.hasBounds(map.get(i).low(), high);
        }).mapToObj(map::get).toList();
    }

    /** An unfinished entry's next owner closes or opens ranges that serve. */
    private static RangeHeader.State stateOfRanges(TableEntry entry) {
        return entry.state() == State.DELETED ? RangeHeader.State.CLOSED : RangeHeader.State.LIVE;
    }

    /** Each part becomes a new range where its rows are. Older rows of its keys in other groups are removed. */
    private List<SurvivingRange> rebuild(TableEntry entry, List<SurvivingRange> found, List<RangeCover.Part> parts) {
        long table = entry.number();
        List<Integer> groups = groupsOf(found);
        groups.forEach(group -> store.write(range(table, 0, group), SurvivingRange.removalOfRanges()));
        List<RowOp> map = new ArrayList<>(List.of(
                new RowOp.Delete(TableDirectoryRows.intentKey(table)),
                new RowOp.DeleteRange(TableDirectoryRows.rangeKey(table, new byte[0]), TableDirectoryRows.rangesEnd(table))));
        for (RangeCover.Part part : parts) {
            Optional<Integer> home = part.source().map(source -> source.partition().group());
            groups.stream().filter(group -> !home.equals(Optional.of(group))).forEach(group ->
                    store.write(range(table, 0, group), SurvivingRange.removalOfKeys(part.low(), part.high())));
            PartitionId successor = range(table, nextNumber++, home.orElse(DirectoryKind.DIRECTORY_GROUP));
            RangeHeader header = new RangeHeader(stateOfRanges(entry), part.low(), part.high());
            part.source().ifPresentOrElse(source -> source.succeed(store, successor, header),
                    () -> store.write(successor, List.of(new RowOp.Put(RangeRows.headerKey(successor.name()), header.encode()))));
            map.add(TableDirectoryRows.putRange(table, new RangeRow(part.low(), successor)));
        }
        store.write(directory, map);
        return IntStream.range(0, store.groups()).mapToObj(group -> SurvivingRange.in(store, range(table, 0, group)))
                .flatMap(List::stream).filter(range -> !range.isGone()).toList();
    }

    private void remove(long table, List<SurvivingRange> found) {
        groupsOf(found).forEach(group -> store.write(range(table, 0, group), List.of(new RowOp.DeleteRange(new byte[0], null))));
        store.write(directory, List.of(new RowOp.Delete(TableDirectoryRows.intentKey(table))));
    }

    /** Without a name nobody could reach these rows, and the upkeep would drop the chunks that they name. */
    private Served adopt(long table, List<SurvivingRange> found, long nowMillis) {
        String name = Repair.ADOPTED_PREFIX + table;
        while (store.get(directory, TableDirectoryRows.tableKey(name)).isPresent()) {
            name += "x";
        }
        long ticks = Ticks.ofEpochMillis(nowMillis);
        // Private, and marked, since it may hold immutable blobs.
        TableEntry entry = kind == DirectoryKind.TABLES
                ? new TableEntry(State.LIVE, name, table, List.of())
                : new TableEntry(State.LIVE, new ContainerState(name, table, ticks, ContainerDecisions.etag(ticks),
                        ContainerState.PublicAccess.NONE, Map.of(), List.of(), LeaseState.NONE, true, 0, 0, null));
        store.write(directory, List.of(TablePlan.put(entry)));
        tell(entry, Repair.Outcome.ADOPTED, groupsOf(found));
        return new Served(directory.name(), entry, rebuild(entry, found, RangeCover.of(found)));
    }

    private void tell(TableEntry entry, Repair.Outcome outcome, List<Integer> groups) {
        repairs.accept(new Repair(noun(), directory.name(), entry.name(), outcome, groups));
    }

    private static List<Integer> groupsOf(List<SurvivingRange> found) {
        return found.stream().map(range -> range.partition().group()).distinct().toList();
    }

    private PartitionId range(long table, long number, int group) {
        return new RangeName(kind, directory.name(), table, number).in(group);
    }
}
