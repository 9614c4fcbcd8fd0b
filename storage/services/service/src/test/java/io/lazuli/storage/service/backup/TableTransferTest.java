package io.lazuli.storage.service.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupException.Reason;
import io.lazuli.api.backup.Entry;
import io.lazuli.api.backup.Item;
import io.lazuli.api.backup.ItemKind;
import io.lazuli.api.backup.Page;
import io.lazuli.api.backup.RestoreOptions;
import io.lazuli.api.backup.TransferLimits;
import io.lazuli.kernel.Clock;
import io.lazuli.service.backup.FrozenRows;
import io.lazuli.storage.partition.StorageStack;
import io.lazuli.storage.partition.properties.AccessPolicy;
import io.lazuli.storage.partition.table.EdmValue;
import io.lazuli.storage.partition.table.EntityKey;
import io.lazuli.storage.partition.table.EntityProperties;
import io.lazuli.storage.partition.table.EntityWrite;
import io.lazuli.storage.partition.table.TableService;
import io.lazuli.storage.store.RowCheckpoint;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tables out of a checkpoint and back, on the real storage of one node. Each test has accounts of its own. */
class TableTransferTest {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final RestoreOptions KEEP = new RestoreOptions("id", Instant.EPOCH, false);

    private static StorageStack stack;
    private static TableService tables;
    private static TableTransfer transfer;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        stack = new StorageStack(directory.resolve("node"), Clock.system(), Optional.empty());
        tables = stack.services.tables();
        transfer = new TableTransfer(stack.services.tableImport());
    }

    @AfterAll
    static void stop() throws Exception {
        stack.close();
    }

    @Test
    void tableComesBackAsOfItsCheckpointThroughBoundedPagesAndItsETagsHold() throws IOException {
        List<AccessPolicy> policies = List.of(new AccessPolicy("readers", null, "2040-01-01T00:00:00Z", "r"));
        await(tables.createTable("source", "Orders"));
        await(tables.setAccessPolicies("source", "orders", policies));
        long ticks = insert("", 1, "").getFirst();
        insert("escaped", 12, "\u0001".repeat(30_000));
        for (int i = 0; i < 12; i++) {
            insert("p" + i, 100, "ü");
        }
        List<Entry> backedUp = new ArrayList<>();
        try (RowCheckpoint checkpoint = await(stack.stores.checkpoint())) {
            insert("later", 1, "");
            FrozenRows rows = new FrozenRows(checkpoint.rows(), checkpoint.groups(), 0);
            assertTrue(transfer.isWhole(rows, "source"));
            Item item = transfer.items(rows, "source", "").values().getFirst();
            Item target = new Item(ItemKind.TABLE, "target", item.name(), item.properties(), item.secrets(), "");
            String handle = transfer.begin(target, KEEP);
            for (List<Entry> page : pages(rows, item)) {
                assertTrue(JSON.writeValueAsBytes(page).length < 1.5 * TransferLimits.BATCH_BYTES);
                transfer.write(handle, page);
                backedUp.addAll(page);
            }
            transfer.finish(handle, target, KEEP);
        }

        FrozenRows now = new FrozenRows(stack.stores.rowStore(), List.of(0), 0);
        Item restored = transfer.items(now, "target", "").values().getFirst();
        assertEquals("Orders", restored.name());
        assertEquals(1_213, backedUp.size());
        assertEquals(backedUp, pages(now, restored).stream().flatMap(List::stream).toList());
        assertEquals(policies, await(tables.getAccessPolicies("target", "orders")));
        await(tables.write("target", "orders",
                List.of(new EntityWrite(EntityWrite.Kind.DELETE, new EntityKey("", "0"), new byte[0], ticks))));
    }

    @Test
    void refusalsSayWhatTheRestoreCanDo() {
        await(tables.createTable("refusing", "orders"));
        Item item = item("orders");
        String handle = transfer.begin(item, KEEP);

        assertTrue(transfer.exists(item));
        assertRefused(Reason.EXISTS, () -> transfer.finish(handle, item, KEEP));
        transfer.abort(handle);
        assertRefused(Reason.GONE, () -> transfer.write(handle, List.of()));
        assertRefused(Reason.GONE, () -> transfer.finish(handle, item, KEEP));
        assertRefused(Reason.FAILED, () -> transfer.begin(item("no name"), KEEP));
    }

    private static Item item(String name) {
        return new Item(ItemKind.TABLE, "refusing", name, JSON.createObjectNode(), JSON.createObjectNode(), "");
    }

    private static List<List<Entry>> pages(FrozenRows rows, Item item) {
        return Stream.iterate(transfer.entries(rows, item, ""), Objects::nonNull,
                page -> page.hasNext() ? transfer.entries(rows, item, page.next()) : null).map(Page::values).toList();
    }

    private static List<Long> insert(String partitionKey, int entities, String text) {
        byte[] properties = EntityProperties.encode(Map.of("text", new EdmValue.OfString(text)));
        return await(tables.write("source", "orders", IntStream.range(0, entities)
                .mapToObj(row -> new EntityKey(partitionKey, Integer.toString(row)))
                .map(key -> new EntityWrite(EntityWrite.Kind.INSERT, key, properties, EntityWrite.ANY_VERSION)).toList()));
    }

    private static void assertRefused(Reason reason, Runnable call) {
        assertEquals(reason, assertThrows(BackupException.class, call::run).reason());
    }

    private static <T> T await(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }
}
