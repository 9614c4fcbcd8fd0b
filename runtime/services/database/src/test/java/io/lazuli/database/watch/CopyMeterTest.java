package io.lazuli.database.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.database.model.DatabaseStatus;
import io.lazuli.database.model.DatabaseStatus.Role;
import io.lazuli.database.model.Definition;
import io.lazuli.database.model.Definition.Life;
import io.lazuli.database.model.DiskPressure;
import io.lazuli.database.model.LocalCopies.LocalCopy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class CopyMeterTest {

    private final Map<String, Long> counted = new HashMap<>();
    private final CopyMeter meter = new CopyMeter(
            (key, amount) -> counted.merge(key.owner() + " " + key.meter().id(), amount, Long::sum), Map.of("1f", 500L)::get, 0);

    @Test
    void eachServingCopyCountsItsSecondsAndOnlyThePrimaryItsBytesAndThoseOfTheArchive() {
        List<LocalCopy> copies = List.of(copy("a", Life.LIVE, Role.PRIMARY), copy("b", Life.LIVE, Role.STANDBY),
                copy("c", Life.LIVE, Role.COPYING), copy("a", Life.HIDDEN, Role.PRIMARY));
        for (int look = 1; look <= 10; look++) {
            meter.count(copies, TimeUnit.MILLISECONDS.toNanos(2_700L * look));
        }
        assertEquals(Map.of("database/a instances", 27L, "database/a storage", 40_500L, "database/b instances", 27L), counted);
    }

    @Test
    void aLongPauseOfTheNodeIsNotBilledThenOrLater() {
        List<LocalCopy> copies = List.of(copy("a", Life.LIVE, Role.STANDBY));
        meter.count(copies, TimeUnit.SECONDS.toNanos(3_600));
        meter.count(copies, TimeUnit.SECONDS.toNanos(3_602));
        assertEquals(Map.of("database/a instances", CopyMeter.MAX_GAP_SECONDS + 2), counted);
    }

    private static LocalCopy copy(String name, Life life, Role role) {
        return new LocalCopy(new Definition("1f", 1, name, "red", 15, life, List.of(), "", Definition.NodeOrders.NONE),
                new DatabaseStatus.Copy("node-1", role, true, 0, 1_000, 0, 1, 9500), DiskPressure.AMPLE);
    }
}
