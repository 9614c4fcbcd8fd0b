package io.lazuli.storage.partition.directory;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.partition.range.RangeHeader;
import io.lazuli.storage.partition.range.RangeHeader.State;
import io.lazuli.storage.partition.range.RangeRows;
import io.lazuli.storage.partition.range.RangeSize;
import io.lazuli.storage.partition.range.SurvivingRange;
import io.lazuli.storage.partition.repair.Repair;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.StoreSettings;
import io.lazuli.storage.store.recovery.RecoveredStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Directories and ranges of different ages. The directory has given the numbers below 10; table 1 is "people". */
class DirectoryRepairTest {

    private static final PartitionId DIRECTORY = DirectoryKind.TABLES.directoryOf("acme");

    private RecoveredStore store;
    private Map<String, List<String>> served;

    @BeforeEach
    void open(@TempDir Path root) throws IOException {
        store = RecoveredStore.open(root, StoreSettings.of(ConfigFactory.load()), List.of(), 2, true);
        store.write(DIRECTORY, List.of(new RowOp.Put(DirectoryRows.counterKey(), DirectoryRows.counterValue(10)),
                TablePlan.put(new TableEntry(TableEntry.State.LIVE, "people", 1, List.of()))));
    }

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void whatAgreesIsLeftAlone() {
        map("", range(0, 1, 2, State.LIVE, "", "m", 5, "a"));
        map("m", range(1, 1, 3, State.LIVE, "m", "", 5, "x"));
        assertEquals(List.of(), repair());
        assertEquals(Map.of("people", List.of("a@0", "x@1")), served);
    }

    @Test
    void aRangeOfALostGroupBecomesAnEmptyOne() {
        map("", range(1, 1, 2, State.LIVE, "", "m", 5, "a"));
        map("m", id(2, 1, 3));
        assertEquals(List.of("people INCOMPLETE [2]"), repair());
        assertEquals(Map.of("people", List.of("a@1")), served);
    }

    @Test
    void aTableOfALostGroupIsEmpty() {
        map("", id(2, 1, 2));
        assertEquals(List.of("people EMPTY [2]"), repair());
        assertEquals(Map.of("people", List.of()), served);
    }

    @Test
    void aSplitAndMoveThatOnlyTheTargetKnowsGiveItsRows() {
        map("", range(0, 1, 2, State.LIVE, "", "", 5, "a", "deleted", "x"));
        range(1, 1, 12, State.LIVE, "d", "y", 9, "new", "x");
        assertEquals(List.of("people REJOINED []"), repair());
        assertEquals(Map.of("people", List.of("a@0", "new@1", "x@1")), served);
        assertTrue(DirectoryRows.counterOf(store.get(DIRECTORY, DirectoryRows.counterKey())) > 12);
    }

    @Test
    void aWholeSourceGoesBeforeAHalfFilledTargetAndTheIntentEnds() {
        PartitionId source = range(1, 1, 2, State.MOVED, "", "", 5, "a", "b");
        PartitionId target = range(2, 1, 3, State.IMPORTING, "", "", 5, "a");
        map("", source);
        store.write(DIRECTORY, List.of(new RowOp.Put(TableDirectoryRows.intentKey(1),
                TableDirectoryRows.intentValue(new RangeIntent.Move(new byte[0], source, target)))));
        assertEquals(List.of("people REJOINED [1]"), repair());
        assertEquals(Map.of("people", List.of("a@1", "b@1")), served);
    }

    @Test
    void whatIsNewerThanTheDirectoryIsAdoptedAndWhatItHasDeletedIsRemoved() {
        map("", range(0, 1, 2, State.LIVE, "", "", 5));
        PartitionId deleted = range(1, 4, 5, State.LIVE, "", "", 5, "old");
        range(1, 10, 11, State.LIVE, "", "", 5, "young");
        assertEquals(List.of("recovered10 ADOPTED [1]"), repair());
        assertEquals(Map.of("people", List.of(), "recovered10", List.of("young@1")), served);
        assertEquals(List.of(), SurvivingRange.in(store, deleted));
    }

    /** Twice: the second finds that map and ranges agree. */
    private List<String> repair() {
        List<String> repairs = new ArrayList<>();
        DirectoryRepair.run(store, DirectoryKind.TABLES, 0,
                repair -> repairs.add(repair.name() + " " + repair.outcome() + " " + repair.groups()), table -> { });
        List<Repair> again = new ArrayList<>();
        served = new TreeMap<>();
        DirectoryRepair.run(store, DirectoryKind.TABLES, 0, again::add, table -> served.put(table.entry().name(), rowsOf(table)));
        assertEquals(List.of(), again);
        return repairs;
    }

    /** Of all groups, be they served or not. */
    private List<String> rowsOf(DirectoryRepair.Served table) {
        List<String> rows = new ArrayList<>();
        for (int group = 0; group < store.groups(); group++) {
            String place = "@" + group;
            store.scan(id(group, table.entry().number(), 0), RangeRows.entityKey(new byte[0]), RangeRows.entityEnd(null),
                    row -> rows.add(new String(RangeRows.keyOf(row.key()), UTF_8) + place));
        }
        return rows;
    }

    private void map(String low, PartitionId range) {
        store.write(DIRECTORY, List.of(TableDirectoryRows.putRange(1, new RangeRow(low.getBytes(UTF_8), range))));
    }

    private PartitionId range(
            int group, long table, long number, State state, String low, String high, long ticks, String... keys) {
        PartitionId id = id(group, table, number);
        for (String key : keys) {
            store.write(id, List.of(new RowOp.Put(RangeRows.entityKey(key.getBytes(UTF_8)), new byte[1])));
        }
        RangeHeader header = new RangeHeader(state, low.getBytes(UTF_8), high.getBytes(UTF_8));
        new SurvivingRange(id, header, new RangeSize(keys.length, 0, ticks)).succeed(store, id, header);
        return id;
    }

    private static PartitionId id(int group, long table, long number) {
        return new RangeName(DirectoryKind.TABLES, "acme", table, number).in(group);
    }
}
