package io.lazuli.volume.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class HeadPacksTest {

    private static final int MIB = 1 << 20;
    private static final int USUAL_BYTES = 4 * MIB;

    private final AtomicLong nanos = new AtomicLong();
    private final HeadPacks packs = new HeadPacks(nanos::get);

    @Test
    void aFileThatIsOverwrittenAllDayGetsLargePacksOfTwiceItsLength() {
        assertEquals(128, largeMibOf(64, 1_000));
        nanos.addAndGet(TimeUnit.DAYS.toNanos(1));
        assertEquals(128, largeMibOf(64, 1_000));
    }

    @Test
    void newFilesAlwaysGetLargePacks() {
        for (int lengthMib = 4; lengthMib < 4_000; lengthMib += 4) {
            assertEquals(4, largeMibOf(lengthMib, 1));
        }
    }

    /** Each snapshot fills one pack. */
    private long largeMibOf(long lengthMib, int snapshots) {
        long largeBytes = 0;
        for (int count = 0; count < snapshots; count++) {
            packs.begin(lengthMib * MIB);
            int bytes = packs.packBytes(USUAL_BYTES);
            packs.count(bytes);
            largeBytes += HeadPacks.isShortLived(bytes) ? 0 : bytes;
        }
        return largeBytes / MIB;
    }
}
