package io.lazuli.systemtest.databases;

import io.lazuli.testsupport.Prerequisite;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** What happens to the machine of a database's primary. */
enum DatabaseFault {

    KILL_SERVER,
    KILL_NODE,
    /** SIGSTOP to the node, while its server runs on. */
    PAUSE_NODE,
    /** SIGSTOP to the node and its server. */
    PAUSE_MACHINE,
    PARTITION,
    /** Of all machines. Two of them start again, and the primary's follows when they serve. */
    POWER,
    /** The node returns with an empty disk. */
    DISK,
    /** The node dies with WAL that no standby has. During its rewind it dies again, and so does the new primary's server. */
    REWIND,
    /** SIGTERM. */
    STOP,
    /** SIGSTOP to both other nodes, while their servers run on. */
    NO_MAJORITY,
    /** Somebody promotes a standby, which then writes more than its primary. Then the primary's server dies. */
    PROMOTE_STANDBY,
    /** {@code pg_ctl restart}. */
    RESTART_SERVER,
    /** Somebody drops the slots, and pauses the replay of a standby. When rows are committed again, the primary's server dies. */
    DROP_SLOTS,
    /** A statement's timeout ends its wait for a standby, without a warning. Then the machine dies. */
    TIMEOUT,
    DELETE_WAL,
    /** That of the table with the numbers. */
    DELETE_FILE,
    /** Only for the probe of the copy, so its server still commits. */
    HANG_DISK,
    SPOIL_CONFIGURATION;

    String option() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** @param text such as {@code kill-node:20,power:1} */
    static Map<DatabaseFault, Integer> plan(String text) {
        Map<DatabaseFault, Integer> plan = new LinkedHashMap<>();
        for (String entry : text.split(",", -1)) {
            DatabaseFault fault = Stream.of(values()).filter(one -> entry.matches(one.option() + ":[1-9]\\d*")).findAny()
                    .orElseThrow(() -> new IllegalArgumentException("'" + entry + "' is not FAULT:RUNS with one of "
                            + Stream.of(values()).map(DatabaseFault::option).toList()));
            plan.put(fault, Integer.valueOf(entry.substring(entry.indexOf(':') + 1)));
        }
        return plan;
    }

    /** Why it cannot happen on this machine. */
    Optional<String> obstacle() {
        return switch (this) {
            case PARTITION -> Prerequisite.OWN_NETWORK.obstacleTo("partitions");
            case POWER -> Prerequisite.LOOP_DEVICES.obstacleTo("power cuts");
            default -> Optional.empty();
        };
    }
}
