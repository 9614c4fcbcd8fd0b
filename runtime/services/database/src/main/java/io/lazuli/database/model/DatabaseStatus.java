package io.lazuli.database.model;

import java.util.List;
import java.util.Optional;

/**
 * A database as its supervisor sees it.
 *
 * @param appliedSerial of the newest definition that the primary has applied and a standby has received
 * @param primary the node of the present or last primary; empty before the first
 * @param failovers how often another copy became the primary without a switchover
 * @param wantedCopies 3, or as many as it has in a cloud with fewer than three storage nodes
 * @param problems what is wrong, for whom it waits and what helps; a sentence each, without the database's name
 */
public record DatabaseStatus(String id, Health health, long appliedSerial, long epoch, String primary, long failovers,
        int wantedCopies, DiskPressure room, List<Copy> copies, List<String> problems) {

    public enum Health {
        CREATING,
        /** It serves, and all wanted copies follow, vote and have no fault. */
        READY,
        /** It serves with fewer, or its primary has a fault. */
        DEGRADED,
        /** It changes its primary, or starts. */
        CHANGING,
        /** It does not serve until a copy comes back. */
        WAITING,
        DELETED
    }

    public enum Role { PRIMARY, STANDBY, STARTING, COPYING, REWINDING, FAILED, AWAY }

    /**
     * @param lagBytes of WAL that it has not replayed; -1 if that is unknown
     * @param sizeBytes of the user's database, without WAL. It is 0 if that is unknown
     * @param pid of its postmaster, or 0
     * @param port of its server, or 0
     */
    public record Copy(String node, Role role, boolean votes, long lagBytes, long sizeBytes, int connections, long pid, int port,
            ServerHealth checkup) {

        public Copy {
            checkup = checkup == null ? ServerHealth.NONE : checkup;
        }

        public Copy(String node, Role role, boolean votes, long lagBytes, long sizeBytes, int connections, long pid, int port) {
            this(node, role, votes, lagBytes, sizeBytes, connections, pid, port, ServerHealth.NONE);
        }
    }

    public Optional<Copy> primaryCopy() {
        return copies.stream().filter(copy -> copy.role() == Role.PRIMARY).findAny();
    }

    /** Then these values work, and a copy that refuses them has a problem of its own. */
    public boolean primaryRunsWith(StartSettings settings) {
        return primaryCopy().filter(copy -> copy.checkup().started().values().equals(settings.values())).isPresent();
    }

    /** Those of the primary. */
    public ServerFacts facts() {
        return primaryCopy().map(copy -> copy.checkup().facts()).orElse(ServerFacts.NONE);
    }

    public boolean serves() {
        return health == Health.READY || health == Health.DEGRADED;
    }
}
