package io.lazuli.monitor.charts;

import io.lazuli.monitor.load.RequestTally;
import io.lazuli.monitor.load.RoleTally;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** What the counters of nodes have gained between two readings. */
record Increase(RequestTally storage, RequestTally web, Map<RoleKey, RequestTally> roles, long cpuMillicores) {

    static final Increase NONE = new Increase(RequestTally.NONE, RequestTally.NONE, Map.of(), 0);

    /** Readings that are further apart tell nothing of the minute in which the second is taken. */
    static final long MAX_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(60);

    /** Of one node. Empty if it has restarted between the readings, or if they are too far apart. */
    static Optional<Increase> between(NodeReading before, NodeReading now) {
        long nanos = now.load().nanos() - before.load().nanos();
        if (!before.load().run().equals(now.load().run()) || nanos <= 0 || nanos > MAX_INTERVAL_NANOS) {
            return Optional.empty();
        }
        Map<Long, RequestTally> earlier =
                before.requests().stream().collect(Collectors.toMap(RoleTally::serial, RoleTally::tally));
        Map<RoleKey, RequestTally> roles = new HashMap<>();
        for (RoleTally role : now.requests()) {
            roles.put(new RoleKey(role.deployment(), role.role()),
                    role.tally().minus(earlier.getOrDefault(role.serial(), RequestTally.NONE)));
        }
        return Optional.of(new Increase(now.load().storage().minus(before.load().storage()),
                now.load().web().minus(before.load().web()), roles,
                Math.round(1e3 * Math.max(0, now.load().cpuNanos() - before.load().cpuNanos()) / nanos)));
    }

    Increase plus(Increase other) {
        Map<RoleKey, RequestTally> sums = new HashMap<>(roles);
        other.roles.forEach((role, tally) -> sums.merge(role, tally, RequestTally::plus));
        return new Increase(storage.plus(other.storage), web.plus(other.web), sums, cpuMillicores + other.cpuMillicores);
    }
}
