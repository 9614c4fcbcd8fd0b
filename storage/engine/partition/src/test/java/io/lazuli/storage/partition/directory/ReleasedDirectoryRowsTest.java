package io.lazuli.storage.partition.directory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.storage.partition.ReleasedRows;
import io.lazuli.storage.partition.blob.ContainerState.PublicAccess;
import io.lazuli.storage.partition.directory.queues.AccountRows;
import io.lazuli.storage.partition.directory.queues.DirectoryEntry;
import io.lazuli.storage.partition.properties.AccessPolicy;
import io.lazuli.storage.partition.properties.ServiceProperties;
import io.lazuli.storage.partition.properties.ServiceValues;
import io.lazuli.storage.store.Row;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Accounts' directories of queues, tables and containers that released versions stored are read for ever. */
class ReleasedDirectoryRowsTest {

    private static final String FORMAT_1 = "format-1-rows.txt";

    @Test
    void aDirectoryOfQueuesOfFormat1IsRead() {
        ReleasedRows rows = new ReleasedRows(FORMAT_1, "adevstoreaccount1");
        assertEquals(4, DirectoryRows.counterOf(rows.find(DirectoryRows.counterKey())));
        DirectoryEntry orders = AccountRows.entryOf(rows.get(AccountRows.queueKey("orders")));
        assertEquals(DirectoryEntry.State.LIVE, orders.state());
        assertEquals("0.q.devstoreaccount1-1", orders.partition().toString());
        assertEquals(Map.of("owner", "shop"), orders.metadata());
        assertEquals(
                List.of(new AccessPolicy("readers", "2024-01-01T00:00:00.0000000Z", "2034-01-01T00:00:00.0000000Z", "rp")),
                orders.policies());
    }

    @Test
    void aDirectoryOfTablesOfFormat1IsRead() {
        ReleasedRows rows = new ReleasedRows(FORMAT_1, "ddevstoreaccount1");
        TableEntry people = TableDirectoryRows.tableOf(rows.get(TableDirectoryRows.tableKey("people")));
        assertEquals("People", people.name());
        assertEquals(TableEntry.State.LIVE, people.state());
        byte[] key = TableDirectoryRows.rangeKey(people.number(), new byte[0]);
        assertEquals("0.t.devstoreaccount1-1/2", TableDirectoryRows.rangeOf(new Row(key, rows.get(key))).partition().toString());
    }

    @Test
    void aDirectoryOfContainersOfFormat1IsRead() {
        ReleasedRows rows = new ReleasedRows(FORMAT_1, "cdevstoreaccount1");
        TableEntry docs = TableDirectoryRows.tableOf(rows.get(TableDirectoryRows.tableKey("docs")));
        assertEquals(PublicAccess.BLOB, docs.container().publicAccess());
        assertEquals(Map.of("Project", "Blau"), docs.container().metadata());
        ServiceProperties properties = ServiceValues.properties(rows.get(DirectoryRows.propertiesKey()));
        assertEquals(List.of("http://shop.example"), properties.corsRules().getFirst().allowedOrigins());
        assertEquals(30, properties.blobs().deleteRetentionDays());
        byte[] ofShop = new ReleasedRows(FORMAT_1, "cshop").get(DirectoryRows.propertiesKey());
        assertTrue(ServiceValues.properties(ofShop).blobs().versioning());
    }
}
