package io.lazuli.storage.partition.blob;

import static io.lazuli.storage.partition.blob.BlobDriver.DAY_MILLIS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.storage.partition.blob.BlobCommand.Delete.DeleteSnapshots;
import io.lazuli.storage.partition.blob.ContainerState.PublicAccess;
import io.lazuli.storage.partition.properties.BlobKind;
import io.lazuli.storage.store.Row;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RestoreDecisionsTest {

    private static final long YEAR_MILLIS = 365 * DAY_MILLIS;

    private final BlobDriver driver = new BlobDriver();

    @Test
    void retentionsGoOnWhereTheyWere() {
        driver.put("deleted", "one", BlobDriver.RETENTION);
        driver.put("deleted", "two", BlobDriver.RETENTION);
        driver.done(driver.delete("deleted", DeleteSnapshots.NONE, BlobDriver.RETENTION));
        driver.done(new BlobCommand.PutBlock("uncommitted", driver.block("1", "bytes"), BlobConditions.NONE));
        driver.nowMillis += 6 * DAY_MILLIS;
        restoreAfter(YEAR_MILLIS);
        driver.nowMillis += DAY_MILLIS - 1;
        assertTrue(driver.tidy("deleted").isEmpty() && driver.tidy("uncommitted").isEmpty());
        driver.nowMillis++;
        driver.done(driver.tidy("deleted").orElseThrow());
        driver.done(driver.tidy("uncommitted").orElseThrow());
        assertTrue(driver.rows.isEmpty());
    }

    @Test
    void leaseGoesOnAndImmutabilityKeepsItsDate() {
        ImmutabilityPolicy policy = new ImmutabilityPolicy(driver.nowMillis + DAY_MILLIS, true);
        driver.put("b", "one", AccountRules.NONE);
        driver.done(new BlobCommand.SetImmutability(new BlobTarget("b"), policy, BlobConditions.NONE));
        driver.done(new BlobCommand.Lease("b", BlobCommand.LeaseAction.ACQUIRE, "id", 15, null, BlobConditions.NONE));
        driver.nowMillis += 5_000;
        restoreAfter(YEAR_MILLIS);
        assertEquals(LeaseState.Phase.LEASED, driver.current("b").lease().phase(driver.nowMillis + 9_999));
        assertEquals(LeaseState.Phase.EXPIRED, driver.current("b").lease().phase(driver.nowMillis + 10_000));
        assertEquals(policy, driver.current("b").immutability());
    }

    @Test
    void pagesOfAPendingCopyAreTidiedAndTheBlobCanBeWritten() {
        BlobCommand.CopySource source = new BlobCommand.CopySource("url", 512, new CopyOrigin.Elsewhere("url", null, 512), 0);
        String id = driver.done(new BlobCommand.BeginCopy(
                "b", BlobDriver.DRAFT, BlobKind.PAGE, source, BlobConditions.NONE, AccountRules.NONE, null)).state().copy().id();
        driver.done(new BlobCommand.WritePages(
                "b", 0, 512, driver.run(new byte[512]), null, new CopyAttempt(id, 0), BlobConditions.NONE));
        driver.rows.remove(BlobRows.copyKey("b"));
        restoreAfter(DAY_MILLIS);
        driver.done(driver.tidy("b").orElseThrow());
        assertEquals(1, driver.rows.size());
        assertEquals(BlobState.CopyStatus.FAILED, driver.current("b").copy().status());
        assertNull(driver.current("b").copy().origin());
        driver.put("b", "anew", AccountRules.NONE);
    }

    @Test
    void deletedContainerKeepsWhatWasLeftOfItsRetention() {
        ContainerState deleted = new ContainerState(
                "c", 1, 1, "etag", PublicAccess.NONE, Map.of(), List.of(), LeaseState.NONE, false, 1_000, 7, "version");
        assertEquals(1_000 + YEAR_MILLIS,
                RestoreDecisions.restored(deleted, new LifecyclePause(5_000, 5_000 + YEAR_MILLIS)).deletedMillis());
        assertEquals(deleted, RestoreDecisions.restored(deleted, new LifecyclePause(5_000, 4_000)), "by a clock that is behind");
    }

    @Test
    void pausesAddUpAndMakeNoBlobOlderWhenTheyAreJoined() {
        int restores = 2 * LifecyclePause.MAX_PAUSES;
        List<LifecyclePause> pauses = List.of();
        // 10 ms in a cloud, then 90 ms in a backup, and so on.
        for (int i = 0; i < restores; i++) {
            pauses = LifecyclePause.with(pauses, new LifecyclePause(100L * i + 10, 100L * i + 100));
        }
        assertEquals(LifecyclePause.MAX_PAUSES, pauses.size());
        assertEquals(10L * restores, LifecyclePause.ageMillis(pauses, 0, 100L * restores));
        assertEquals(25, LifecyclePause.ageMillis(pauses, 100L * (restores - 2), 100L * restores + 5));
        for (int i = 0; i < restores; i++) {
            assertFalse(LifecyclePause.ageMillis(pauses, 100L * i, 100L * restores) > 10L * (restores - i));
        }
    }

    private void restoreAfter(long millis) {
        LifecyclePause pause = new LifecyclePause(driver.nowMillis, driver.nowMillis + millis);
        driver.rows.replaceAll((key, value) -> RestoreDecisions.restored(BlobPart.of(new Row(key, value)), pause).row().value());
        driver.nowMillis += millis;
    }
}
