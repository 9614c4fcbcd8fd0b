package io.lazuli.storage.chunk.local;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.typesafe.config.ConfigFactory;
import io.lazuli.storage.chunk.node.ChunkSettings;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ScrubScheduleTest {

    private static final long GIB = 1L << 30;

    @Test
    void aLargeDiskIsScrubbedWithinAWeekAlthoughReadingTakesMostOfIt() {
        assertEquals(5 * 24, pass("", 20_000, Duration.ofSeconds(18)).toHours(), 1);
    }

    @Test
    void aSmallDiskKeepsTheBaseRate() {
        assertEquals(Duration.ofSeconds(10 * 128), pass("", 10, Duration.ZERO));
    }

    @Test
    void aRateThatIsSetHoldsAlsoIfItIsTheBaseRate() {
        assertEquals(Duration.ofSeconds(20_000 * 128),
                pass("lazuli.chunk.local.scrub-per-second = 8 MiB", 20_000, Duration.ZERO));
        assertEquals(Duration.ofSeconds(10), pass("lazuli.chunk.local.scrub-per-second = " + GIB, 10, Duration.ZERO));
    }

    private static Duration pass(String config, int heldGib, Duration readingPerGib) {
        LocalSettings settings = ChunkSettings.of(ConfigFactory.parseString(config).withFallback(ConfigFactory.load())).local();
        ScrubSchedule schedule = new ScrubSchedule(settings.scrubBytesPerSecond(), 0);
        long nowNanos = 0;
        for (int i = 0; i < heldGib; i++) {
            nowNanos += readingPerGib.toNanos();
            nowNanos += schedule.pauseNanos(GIB, heldGib * GIB, nowNanos);
        }
        return Duration.ofNanos(nowNanos);
    }
}
