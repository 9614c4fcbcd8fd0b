package io.lazuli.storage.partition.routing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.partition.routing.PlacementStability.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ResendPolicyTest {

    private static final Status SETTLED = new Status(0, false);
    private static final Status UNSETTLED = new Status(0, true);
    private static final Status CHANGED = new Status(1, true);
    private static final long HOUR_MILLIS = 3_600_000;

    private final ResendPolicy resendPolicy = new ResendPolicy(true, false, true);

    @Test
    void silenceInASettledPlaceIsBorne() {
        resendPolicy.sent(SETTLED, 0);
        assertFalse(resendPolicy.isOverdue(SETTLED, nanos(HOUR_MILLIS)));
    }

    @Test
    void silenceInAnUnsettledPlaceIsBrokenAFewTimesAfterPausesThatGrow() {
        resendPolicy.sent(UNSETTLED, 0);
        long now = 0;
        for (long pause : List.of(400L, 800L, 1_600L)) {
            assertFalse(resendPolicy.isOverdue(UNSETTLED, nanos(now + pause) - 1));
            now += pause;
            assertTrue(resendPolicy.isOverdue(UNSETTLED, nanos(now)));
            resendPolicy.sentAgain(UNSETTLED, nanos(now));
        }
        assertFalse(resendPolicy.isOverdue(UNSETTLED, nanos(HOUR_MILLIS)));
        resendPolicy.sentAgain(CHANGED, nanos(now));
        assertTrue(resendPolicy.isOverdue(CHANGED, nanos(now + 400)));
    }

    @Test
    void pausesAfterRefusalsGrow() {
        List<Long> pauses = new ArrayList<>();
        while (pauses.size() < 5) {
            resendPolicy.sent(UNSETTLED, 0);
            pauses.add(resendPolicy.pauseMillis());
        }
        assertEquals(List.of(50L, 100L, 200L, 400L, 400L), pauses);
    }

    @Test
    void aChangeOfPlaceIsFollowedAtOnce() {
        resendPolicy.sent(UNSETTLED, 0);
        resendPolicy.sent(UNSETTLED, 0);
        resendPolicy.sent(UNSETTLED, 0);
        assertTrue(resendPolicy.isOverdue(CHANGED, 1));
        resendPolicy.sentAgain(CHANGED, 1);
        assertFalse(resendPolicy.isOverdue(CHANGED, 2));
        assertEquals(ResendPolicy.MIN_PAUSE_MILLIS, resendPolicy.pauseMillis());
    }

    @Test
    void whoWaitsForSomethingToHappenFollowsChangesOnly() {
        ResendPolicy waiting = new ResendPolicy(true, true, false);
        waiting.sent(UNSETTLED, 0);
        assertFalse(waiting.isOverdue(UNSETTLED, nanos(HOUR_MILLIS)));
        assertTrue(waiting.isOverdue(CHANGED, 1));
    }

    @Test
    void aChangeWithoutANameIsRepeatedOnlyIfItWasSurelyNotDone() {
        ResendPolicy once = new ResendPolicy(false, false, false);
        once.sent(UNSETTLED, 0);
        assertFalse(once.isOverdue(CHANGED, nanos(HOUR_MILLIS)));
        assertTrue(once.refused(StorageErrorCode.SERVER_BUSY, true, 0));
        assertFalse(once.refused(StorageErrorCode.OPERATION_TIMED_OUT, true, 0));
    }

    @Test
    void anOverloadedPartitionIsLeftAloneUnlessAFormerCopyMayHaveBeenDone() {
        resendPolicy.sent(UNSETTLED, 0);
        assertFalse(resendPolicy.refused(StorageErrorCode.SERVER_BUSY, false, 0));
        resendPolicy.sentAgain(UNSETTLED, 0);
        assertTrue(resendPolicy.refused(StorageErrorCode.SERVER_BUSY, false, 5));
        assertTrue(resendPolicy.refused(StorageErrorCode.SERVER_BUSY, false, 4 + nanos(ResendPolicy.MAX_OVERLOAD_MILLIS)));
        assertFalse(resendPolicy.refused(StorageErrorCode.SERVER_BUSY, false, 5 + nanos(ResendPolicy.MAX_OVERLOAD_MILLIS)));
        assertFalse(resendPolicy.refused(StorageErrorCode.MESSAGE_NOT_FOUND, false, 5));
    }

    @Test
    void onlyAPartitionThatServesKnowsThatNoCopyWasDone() {
        resendPolicy.sent(UNSETTLED, 0);
        assertFalse(resendPolicy.maybeDone(true));
        resendPolicy.sentAgain(UNSETTLED, 0);
        assertTrue(resendPolicy.maybeDone(true));
        assertFalse(resendPolicy.maybeDone(false));
        resendPolicy.refused(StorageErrorCode.OPERATION_TIMED_OUT, true, 0);
        assertTrue(resendPolicy.maybeDone(false));
    }

    @Test
    void aReadIsNeverDone() {
        ResendPolicy read = new ResendPolicy(true, false, false);
        read.sent(UNSETTLED, 0);
        read.sentAgain(UNSETTLED, 0);
        assertTrue(read.refused(StorageErrorCode.OPERATION_TIMED_OUT, true, 0));
        assertFalse(read.refused(StorageErrorCode.SERVER_BUSY, false, 0));
        assertFalse(read.maybeDone(true));
    }

    @Test
    void itEndsAfterSoManyTimes() {
        for (int i = 0; i < ResendPolicy.MAX_SENDS; i++) {
            resendPolicy.sent(UNSETTLED, 0);
        }
        assertFalse(resendPolicy.isOverdue(CHANGED, nanos(HOUR_MILLIS)));
        assertFalse(resendPolicy.refused(StorageErrorCode.SERVER_BUSY, true, 0));
    }

    private static long nanos(long millis) {
        return TimeUnit.MILLISECONDS.toNanos(millis);
    }
}
