package io.lazuli.storage.partition.directory.queues;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.typesafe.config.ConfigFactory;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.partition.directory.DirectoryRows;
import io.lazuli.storage.partition.queue.SurvivingQueue;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.StoreSettings;
import io.lazuli.storage.store.recovery.RecoveredStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Directories and queues of different ages. The directory has given the numbers below 10. */
class AccountRepairTest {

    private static final PartitionId ACCOUNT = new PartitionId(0, PartitionKind.ACCOUNT, "acme");

    private RecoveredStore store;

    @BeforeEach
    void open(@TempDir Path root) throws IOException {
        store = RecoveredStore.open(root, StoreSettings.of(ConfigFactory.load()), List.of(), 2, true);
        store.write(ACCOUNT, List.of(new RowOp.Put(DirectoryRows.counterKey(), DirectoryRows.counterValue(10))));
    }

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void aLostQueueIsEmptyUnderANumberThatNobodyHas() {
        enter("lost", live(queue(2, 1)));
        queue(1, 20).destroy();
        assertEquals(List.of("lost EMPTY"), repair());
        assertEquals(live(queue(2, 21)), entry("lost"));
        assertTrue(queue(2, 21).serves());
        assertEquals(22, DirectoryRows.counterOf(store.get(ACCOUNT, DirectoryRows.counterKey())));
    }

    @Test
    void aMoveEndsAtATargetThatServesAndElseAtItsSource() {
        enter("arrived", live(serving(1, 1)).movingTo(serving(2, 2).partition()));
        enter("stayed", live(serving(1, 3)).movingTo(queue(2, 4).partition()));
        assertEquals(List.of("arrived REJOINED", "stayed REJOINED"), repair());
        assertEquals(live(queue(2, 2)), entry("arrived"));
        assertEquals(live(queue(1, 3)), entry("stayed"));
        assertFalse(queue(1, 1).hasRows());
    }

    @Test
    void whatIsNewerThanTheDirectoryIsAdoptedAndWhatItHasDeletedIsRemoved() {
        enter("well", live(serving(0, 1)));
        SurvivingQueue deleted = serving(1, 2);
        SurvivingQueue young = serving(1, 10);
        assertEquals(List.of("recovered10 ADOPTED"), repair());
        assertEquals(young.partition(), entry("recovered10").partition());
        assertFalse(deleted.hasRows());
    }

    @Test
    void whatALostQueueMayHaveMovedFromIsKeptButNoUnfinishedImport() {
        enter("moved", live(queue(2, 3)));
        serving(1, 2);
        ImportRow unfinished = new ImportRow(serving(1, 4).partition(), 1, 0, false, Optional.empty());
        store.write(ACCOUNT, List.of(new RowOp.Put(ImportRow.key("imported"), unfinished.value())));
        assertEquals(List.of("moved EMPTY", "recovered2 ADOPTED"), repair());
    }

    private List<String> repair() {
        List<String> repairs = new ArrayList<>();
        AccountRepair.run(store, repair -> repairs.add(repair.name() + " " + repair.outcome()));
        return repairs;
    }

    private void enter(String name, DirectoryEntry entry) {
        store.write(ACCOUNT, List.of(new RowOp.Put(AccountRows.queueKey(name), AccountRows.entryValue(entry))));
    }

    private DirectoryEntry entry(String name) {
        return AccountRows.entryOf(store.get(ACCOUNT, AccountRows.queueKey(name)).orElseThrow());
    }

    private static DirectoryEntry live(SurvivingQueue queue) {
        return new DirectoryEntry(DirectoryEntry.State.LIVE, queue.partition(), Map.of("owner", "me"), List.of());
    }

    private SurvivingQueue serving(int group, long number) {
        SurvivingQueue queue = queue(group, number);
        queue.serve();
        return queue;
    }

    private SurvivingQueue queue(int group, long number) {
        return new SurvivingQueue(store, new PartitionId(group, PartitionKind.QUEUE, "acme-" + number));
    }
}
