package io.lazuli.database.plan;

import io.lazuli.database.model.DatabaseStatus;
import io.lazuli.database.model.DiskPressure;
import io.lazuli.database.model.Server;
import io.lazuli.database.model.ServerAddress;
import io.lazuli.database.model.ServerHealth;
import io.lazuli.database.model.Upstream;
import io.lazuli.database.model.WalPosition;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a copy tells its supervisor. Each report says all, so any may be lost, late or repeated.
 *
 * @param marks of its starts, the present one last
 * @param revision of the newest state that it has obeyed
 * @param epoch of that state; it follows no primary of an earlier one
 * @param intact whether it has data, and a server that answers or can be expected to
 * @param cold whether it has neither led nor followed since its node has started
 * @param fencedAt the end of its log, while it is fenced in this epoch
 * @param resigned it was this epoch's primary, or was to be, and is not
 * @param problem the last failure; empty if its last step has succeeded
 * @param foreign as {@link Server#isForeign}. Such a copy has no vote, so it counts only where a loss is accepted
 */
public record Report(Host host, String token, List<String> marks, long revision, long epoch, DatabaseStatus.Role role,
        boolean intact, boolean cold, boolean corrupt, Optional<WalPosition> fencedAt, boolean resigned, Optional<Lead> lead,
        Figures figures, String problem, boolean foreign, ServerHealth checkup) {

    /** Whether a node goes on. */
    public enum Intent {
        STAYS,
        /** It stops while others go on, so its primaries move first. */
        LEAVES,
        /** The whole cloud stops, so nothing moves. */
        STOPS_WITH_CLOUD
    }

    /** The node of a copy. */
    public record Host(String node, Intent intent, DiskPressure room) {}

    /**
     * What only a primary knows.
     *
     * @param appliedRevision of the state that is in force on its server
     * @param confirmedRevision a standby that this state names has all that was written before it came into force; 0 at first
     * @param confirmedSerial of that state's definition
     * @param lagBytes the WAL that each streaming standby has not flushed, by its token
     */
    public record Lead(Upstream upstream, long appliedRevision, long confirmedRevision, long confirmedSerial, boolean serving,
            boolean draining, Map<String, Long> lagBytes) {}

    /** @param address empty while its server does not run */
    public record Figures(long lsn, long sizeBytes, int connections, long pid, Optional<ServerAddress> address) {}

    public Report {
        checkup = checkup == null ? ServerHealth.NONE : checkup;
    }

    /** False also if the copy's disk is from before the member's last start. */
    public boolean isOf(Member member) {
        return token.equals(member.token()) && host.node().equals(member.node()) && marks.contains(member.mark());
    }

    /** The copy may be within a long step, so its node adds what is known without it. */
    public Report on(Host present, ServerHealth latest) {
        return new Report(present, token, marks, revision, epoch, role, intact, cold, corrupt, fencedAt, resigned, lead, figures,
                problem, foreign, latest);
    }

    public DatabaseStatus.Copy asCopy(DatabaseState state, long lagBytes) {
        return new DatabaseStatus.Copy(host.node(), role, intact && state.voters().stream().anyMatch(this::isOf), lagBytes,
                figures.sizeBytes(), figures.connections(), figures.pid(), figures.address().map(ServerAddress::port).orElse(0),
                checkup);
    }
}
