package io.lazuli.storage.partition.directory.queues;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.partition.GoldenFile;
import io.lazuli.storage.partition.directory.DirectoryRows;
import io.lazuli.storage.partition.properties.AccessPolicy;
import io.lazuli.storage.partition.properties.BlobKind;
import io.lazuli.storage.partition.properties.LifecycleRule;
import io.lazuli.storage.partition.properties.LifecycleRule.Ages;
import io.lazuli.storage.partition.properties.ServiceProperties;
import io.lazuli.storage.partition.properties.ServiceProperties.BlobSettings;
import io.lazuli.storage.partition.properties.ServiceProperties.CorsRule;
import io.lazuli.storage.partition.properties.ServiceProperties.Logging;
import io.lazuli.storage.partition.properties.ServiceProperties.Metrics;
import io.lazuli.storage.partition.properties.ServiceProperties.Retention;
import io.lazuli.storage.partition.properties.ServiceProperties.StaticWebsite;
import io.lazuli.storage.partition.properties.ServiceValues;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The stored format of accounts: a change that breaks this makes existing accounts unreadable. */
class AccountRowsTest {

    private static final DirectoryEntry ENTRY = new DirectoryEntry(DirectoryEntry.State.LIVE, PartitionId.parse("2.q.account-17"),
            Map.of("owner", "zoë", "a", ""), List.of(new AccessPolicy("id", "2026-01-01", null, "raup"), new AccessPolicy("x", null, null, null)));
    private static final DirectoryEntry MOVING = ENTRY.movingTo(PartitionId.parse("3.q.account-18"));
    private static final ServiceProperties PROPERTIES = new ServiceProperties(
            new Logging("1.0", true, false, true, new Retention(true, 7)),
            new Metrics("1.0", true, true, new Retention(true, 365)),
            new Metrics("1.0", false, false, new Retention(false, 0)),
            List.of(new CorsRule(List.of("*"), List.of("GET", "PUT"), List.of("x-ms-*"), List.of(), 60)));

    private static final ServiceProperties BLOB_PROPERTIES = PROPERTIES.with(new BlobSettings(
            "2026-02-06", new Retention(true, 14), true, new StaticWebsite(true, "index.html", "404.html", null), true, 30));

    private static final ServiceProperties AGEING_PROPERTIES = BLOB_PROPERTIES.with(BLOB_PROPERTIES.blobs().withLifecycle(List.of(
            new LifecycleRule("old-logs", true, List.of("logs/2026", "traces"), List.of(BlobKind.BLOCK, BlobKind.APPEND),
                    new Ages(30, 60, 90, 2555), Ages.NEVER, new Ages(null, null, null, 0)),
            new LifecycleRule("off", false, List.of(), List.of(BlobKind.BLOCK), Ages.NEVER, new Ages(1, null, 3, null), Ages.NEVER))));

    @Test
    void rowsAreStoredAsEver() {
        new GoldenFile("account-rows.txt")
                .add("import key", ImportRow.key("a"))
                .add("import", new ImportRow(PartitionId.parse("1.q.a-2"), 3, 4, true,
                        Optional.of(PartitionId.parse("0.q.a-1"))).value())
                .add("answers key", DirectoryRows.CALLS.removal().fromInclusive())
                .add("answer done", new AccountAnswers().encode(new AccountReply.Done()))
                .add("answer created", new AccountAnswers().encode(new AccountReply.Created(true)))
                .add("answer existed", new AccountAnswers().encode(new AccountReply.Created(false)))
                .add("properties with tagged rule", ServiceValues.propertiesValue(PROPERTIES.with(
                        BlobSettings.INITIAL.withLifecycle(List.of(new LifecycleRule("t", true, List.of(), List.of(BlobKind.BLOCK),
                                Ages.NEVER, Ages.NEVER, Ages.NEVER, Map.of("a", "1", "b", ""), new Ages(1, null, null, 9)))))))
                .add("counter key", DirectoryRows.counterKey())
                .add("counter", DirectoryRows.counterValue(18))
                .add("entry key", AccountRows.queueKey("orders"))
                .add("entry", AccountRows.entryValue(ENTRY))
                .add("entry creating", AccountRows.entryValue(ENTRY.in(DirectoryEntry.State.CREATING)))
                .add("entry deleting", AccountRows.entryValue(ENTRY.in(DirectoryEntry.State.DELETING)))
                .add("entry moving", AccountRows.entryValue(MOVING))
                .add("work key", DirectoryRows.workKey("orders"))
                .add("work key of what a move left", DirectoryRows.workKey(AccountRows.leftName(MOVING.target().orElseThrow())))
                .add("work", DirectoryRows.workValue())
                .add("properties key", DirectoryRows.propertiesKey())
                .add("properties", ServiceValues.propertiesValue(PROPERTIES))
                .add("properties of blobs", ServiceValues.propertiesValue(BLOB_PROPERTIES))
                .add("properties of blobs with rules for ages", ServiceValues.propertiesValue(AGEING_PROPERTIES))
                .check();
    }

    @Test
    void rowsAreReadAsTheyWereWritten() {
        assertEquals(ENTRY, AccountRows.entryOf(AccountRows.entryValue(ENTRY)));
        assertEquals(MOVING, AccountRows.entryOf(AccountRows.entryValue(MOVING)));
        assertEquals(MOVING.target(), AccountRows.leftOf(AccountRows.leftName(MOVING.target().orElseThrow())));
        assertEquals(Optional.empty(), AccountRows.leftOf("orders"));
        assertEquals(PROPERTIES, ServiceValues.properties(ServiceValues.propertiesValue(PROPERTIES)));
        assertEquals(BLOB_PROPERTIES, ServiceValues.properties(ServiceValues.propertiesValue(BLOB_PROPERTIES)));
        assertEquals(AGEING_PROPERTIES, ServiceValues.properties(ServiceValues.propertiesValue(AGEING_PROPERTIES)));
        assertEquals(18, DirectoryRows.counterOf(Optional.of(DirectoryRows.counterValue(18))));
        assertEquals(1, DirectoryRows.counterOf(Optional.empty()));
        assertEquals("orders", DirectoryRows.nameOf(DirectoryRows.workKey("orders")));
    }

    @Test
    void rowsOfAnotherVersionAreRefused() {
        byte[] newer = AccountRows.entryValue(ENTRY);
        newer[0] = 2;
        assertThrows(IllegalStateException.class, () -> AccountRows.entryOf(newer));
    }
}
