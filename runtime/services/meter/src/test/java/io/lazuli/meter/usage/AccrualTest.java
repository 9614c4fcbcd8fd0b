package io.lazuli.meter.usage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.kernel.ManualClock;
import io.lazuli.service.usage.Meter;
import io.lazuli.service.usage.Owner;
import io.lazuli.service.usage.UsageKey;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.spec.role.Isolation;
import io.lazuli.spec.role.RoleKind;
import io.lazuli.storage.partition.writer.UsageCounter;
import io.lazuli.storage.store.Increment;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class AccrualTest {

    private static final StoredLevel LEVEL = new StoredLevel(3_590, List.of(new StoredLevel.Part("blob", "hot", 2)));

    @Test
    void byteSecondsAreCutAtFullHours() {
        assertEquals(Map.of(0, 20L, 1, 100L), byHour(3_650));
    }

    @Test
    void aClockThatJumpsMetersLittleAndDoesNotStopTheMeter() {
        assertEquals(Map.of(8_759, 2 * StoredLevel.MAX_GAP_SECONDS), byHour(8_760 * 3_600));
        assertEquals(Map.of(), byHour(3_580));
        assertEquals(3_590, LEVEL.next(LEVEL.parts(), 3_580).accruedUntilSecond());
        assertEquals(5, LEVEL.next(LEVEL.parts(), 5).accruedUntilSecond());
    }

    @Test
    void eachBegunSecondOfARunCountsOnce() {
        ManualClock clock = new ManualClock(0);
        InstanceTimes times = new InstanceTimes(clock);
        UsageKey key = new UsageKey(Owner.deployment("shop"), Meter.INSTANCES, "mail", "128");
        Runnable end = times.started(new InstanceSpec(
                InstanceKey.parse("shop/mail/0"), 1, "", RoleKind.JOB, "", Isolation.SERVICE, Map.of(), 0, 128));
        clock.advanceMillis(1_200);
        assertEquals(new InstanceTimes.Drained(Map.of(key, 2L), false), times.drain());
        clock.advanceMillis(1_200);
        end.run();
        clock.advanceMillis(5_000);
        end.run();
        assertEquals(new InstanceTimes.Drained(Map.of(key, 1L), true), times.drain());
    }

    @Test
    void theStoredFormatsStay() {
        HexFormat hex = HexFormat.of();
        assertEquals("010000000000000e060000000100000004626c6f6200000003686f740000000000000002", hex.formatHex(LEVEL.encode()));
        assertEquals("0100000000000000020000000000000003", hex.formatHex(new Limits(2, 3).encode()));
        assertEquals("h\0\0\0\1account/shop\0storage\0blob\0hot",
                new String(LEVEL.accrued("shop", 3_650).getLast().key(), StandardCharsets.UTF_8));
    }

    private static Map<Integer, Long> byHour(long nowSecond) {
        return LEVEL.accrued("shop", nowSecond).stream()
                .collect(Collectors.toMap(increment -> UsageCounter.ofKey(increment.key()).hour(), Increment::amount));
    }
}
