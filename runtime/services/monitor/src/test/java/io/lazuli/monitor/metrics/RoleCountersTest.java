package io.lazuli.monitor.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.monitor.load.RoleTally;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RoleCountersTest {

    @Test
    void idleRolesMakeRoomAndCountAnewUnderAnotherSerial() {
        RoleCounters counters = new RoleCounters();
        IntStream.rangeClosed(0, RoleCounters.MAX_ROLES).forEach(i -> counters.count(new RoleName("d" + i, "web"), 200, 1));
        List<RoleTally> first = counters.read(0);
        assertEquals(RoleCounters.MAX_ROLES, first.size());

        counters.count(new RoleName("d0", "web"), 500, 1);
        List<RoleTally> busy = counters.read(RoleCounters.MAX_IDLE_NANOS + 1);
        assertEquals(List.of("d0"), busy.stream().map(RoleTally::deployment).toList());
        assertEquals(1, busy.getFirst().tally().errors());

        counters.count(new RoleName("d1", "web"), 200, 1);
        RoleTally anew = counters.read(RoleCounters.MAX_IDLE_NANOS + 2).stream()
                .filter(role -> role.deployment().equals("d1")).findAny().orElseThrow();
        assertEquals(1, anew.tally().requests());
        assertTrue(first.stream().noneMatch(role -> role.serial() == anew.serial()));
    }
}
