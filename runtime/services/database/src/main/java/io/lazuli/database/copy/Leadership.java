package io.lazuli.database.copy;

import io.lazuli.database.model.Server;
import io.lazuli.database.model.Upstream;
import io.lazuli.database.plan.DatabaseState;
import io.lazuli.database.plan.Member;
import io.lazuli.database.plan.Report;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** What the primary of one epoch knows of its standbys. It does no I/O. */
final class Leadership {

    /** For so long a switchover lets transactions end. */
    private static final long DRAIN_TIMEOUT_MILLIS = 2_000;
    /** The edges need a moment to hear of it. */
    private static final long MIN_DRAIN_MILLIS = 100;

    private final Upstream upstream;
    private DatabaseState applied = DatabaseState.UNDEFINED;
    private DatabaseState confirmed = DatabaseState.UNDEFINED;
    private long appliedAtLsn;
    private OptionalLong replicatedLsn = OptionalLong.empty();
    private Map<String, Long> lagBytes = Map.of();
    private OptionalLong drainsSinceMillis = OptionalLong.empty();

    Leadership(Upstream upstream) {
        this.upstream = upstream;
    }

    static Server.Standbys standbys(DatabaseState state) {
        return new Server.Standbys(state.standbys().stream().map(Member::slot).toList(), state.standbys().stream()
                .filter(Member::acknowledges).map(member -> member.applicationName(state.term().epoch())).toList());
    }

    boolean hasApplied(DatabaseState state) {
        return applied.revision() == state.revision();
    }

    /** @param after was made when the state was in force */
    void apply(DatabaseState state, Server.Observation after) {
        applied = state;
        appliedAtLsn = after.position().lsn();
        see(after);
    }

    void see(Server.Observation seen) {
        long lsn = seen.position().lsn();
        Map<String, Long> lags = new HashMap<>();
        for (Member member : applied.standbys()) {
            Optional.ofNullable(seen.flushedLsns().get(member.applicationName(applied.term().epoch())))
                    .ifPresent(flushed -> lags.put(member.token(), Math.max(0, lsn - flushed)));
        }
        lagBytes = Map.copyOf(lags);
        List<String> named = standbys(applied).synchronous();
        replicatedLsn = named.isEmpty() ? OptionalLong.of(lsn)
                : named.stream().filter(seen.flushedLsns()::containsKey).mapToLong(seen.flushedLsns()::get).max();
        if (hasReplicated(appliedAtLsn)) {
            confirmed = applied;
        }
    }

    /** Whether a standby that acknowledges commits has flushed so far, or none is needed. */
    boolean hasReplicated(long lsn) {
        return applied.exists() && replicatedLsn.orElse(-1) >= lsn;
    }

    boolean drains() {
        return drainsSinceMillis.isPresent();
    }

    void beginDrain(long nowMillis) {
        drainsSinceMillis = OptionalLong.of(nowMillis);
    }

    boolean isDrained(int transactions, long nowMillis) {
        return nowMillis - drainsSinceMillis.orElseThrow() >= (transactions == 0 ? MIN_DRAIN_MILLIS : DRAIN_TIMEOUT_MILLIS);
    }

    /** Whether nothing is about to change. */
    boolean isSettled() {
        return confirmed.revision() == applied.revision() && !drains() && lagBytes.size() == applied.standbys().size();
    }

    /** Before the first confirmation it could show rows that a later failover undoes. Without a standby it may be deposed. */
    Report.Lead report() {
        boolean serving = applied.open() && confirmed.exists() && replicatedLsn.isPresent();
        return new Report.Lead(upstream, applied.revision(), confirmed.revision(),
                confirmed.exists() ? confirmed.definition().serial() : 0, serving, drains(), lagBytes);
    }
}
