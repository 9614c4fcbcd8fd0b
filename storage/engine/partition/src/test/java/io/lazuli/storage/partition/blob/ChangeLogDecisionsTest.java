package io.lazuli.storage.partition.blob;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.partition.properties.BlobKind;
import io.lazuli.storage.store.Row;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which commands leave which entries in a range's log. */
class ChangeLogDecisionsTest {

    private static final BlobConditions NONE = BlobConditions.NONE;

    private final BlobDriver driver = new BlobDriver();

    @BeforeEach
    void switchOn() {
        driver.switches = ContainerSwitch.RECORDS_CHANGES.bit() | ContainerSwitch.KEEPS_VERSIONS.bit();
    }

    @Test
    void onlyWhatClientsCanSeeOfTheCurrentBlobIsRecorded() {
        driver.done(new BlobCommand.PutBlock("b", driver.block("1", "text"), NONE));
        driver.put("b", "one", AccountRules.NONE);
        driver.done(new BlobCommand.SetTags(new BlobTarget("b"), Map.of("t", "1"), NONE));
        driver.done(new BlobCommand.SetMetadata("b", Map.of("m", "1"), NONE, AccountRules.NONE));
        driver.done(new BlobCommand.Snapshot("b", null, NONE, AccountRules.NONE));
        driver.refused(StorageErrorCode.SNAPSHOTS_PRESENT,
                driver.delete("b", BlobCommand.Delete.DeleteSnapshots.NONE, AccountRules.NONE));
        driver.done(driver.delete("b", BlobCommand.Delete.DeleteSnapshots.INCLUDE, BlobDriver.RETENTION));
        driver.done(driver.undelete("b"));
        assertEquals(List.of("WRITTEN 3", "PROPERTIES 3", "DELETED 0", "WRITTEN 3"), entries());
    }

    @Test
    void copyInTheBackgroundIsIncompleteUntilItHasSucceeded() {
        CopyAttempt failing = beginCopy();
        driver.done(new BlobCommand.ReportCopy("b", failing, 2));
        driver.done(new BlobCommand.EndCopy("b", failing, List.of(), "500 failed"));
        driver.done(new BlobCommand.EndCopy("b", beginCopy(), List.of(driver.block("1", "text")), null));
        assertEquals(List.of("INCOMPLETE 0", "INCOMPLETE 0", "INCOMPLETE 0", "WRITTEN 4"), entries());
        assertEquals(List.of(), driver.versions("b"));
    }

    @Test
    void keptVersionsStayApartWhileAWrongClockGivesThemOneDate() {
        driver.nowMillis += BlobDriver.DAY_MILLIS;
        driver.put("other", "", AccountRules.NONE);
        driver.nowMillis -= BlobDriver.DAY_MILLIS;
        List.of("one", "two", "three").forEach(text -> driver.put("b", text, AccountRules.NONE));
        assertEquals(2, driver.versions("b").size());
    }

    @Test
    void keptVersionUnderALegalHoldOutlivesItsDays() {
        driver.put("b", "one", AccountRules.NONE);
        driver.put("b", "two", AccountRules.NONE);
        BlobTarget version = new BlobTarget("b", 0, driver.versions("b").getFirst());
        driver.done(new BlobCommand.SetLegalHold(version, true, NONE));
        driver.nowMillis += (BlobLimits.KEPT_VERSION_DAYS + 1) * BlobDriver.DAY_MILLIS;
        assertEquals(Optional.empty(), driver.tidy("b"));
        driver.done(new BlobCommand.SetLegalHold(version, false, NONE));
        driver.done(driver.tidy("b").orElseThrow());
        assertEquals(List.of(), driver.versions("b"));
    }

    private CopyAttempt beginCopy() {
        BlobCommand.CopySource source = new BlobCommand.CopySource("url", 4, new CopyOrigin.Elsewhere("url", null, 4));
        return new CopyAttempt(driver.done(new BlobCommand.BeginCopy(
                "b", BlobDriver.DRAFT, BlobKind.BLOCK, source, NONE, AccountRules.NONE)).state().copy().id(), 0);
    }

    private List<String> entries() {
        return driver.rows.entrySet().stream().filter(row -> row.getKey()[0] == ChangeRows.ENTRIES)
                .map(row -> LogEntry.decode(new Row(row.getKey(), row.getValue())).change())
                .map(change -> change.kind() + " " + change.lengthBytes()).toList();
    }
}
