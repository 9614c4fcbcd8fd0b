package io.lazuli.support.entity;

import io.lazuli.role.EntityException.Reason;
import io.lazuli.support.link.Reply;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * What a node knows of one live key: its copy, and its commands in their order. Pure.
 *
 * <pre>
 *          activated          passivated, or a command was skipped          ended
 *  NONE ─────────────▶ LIVE ───────────────────────────────────────▶ ENDING ──────▶ NONE
 * </pre>
 *
 * The next copy starts when the one before has ended and every command to it has come back.
 */
public final class KeyProxy {

    public static final int MAX_COMMANDS = 1_000;
    public static final int MAX_BYTES = 2 << 20;

    private enum Phase { NONE, LIVE, ENDING }

    private final String key;
    private final Set<Call> calls = new LinkedHashSet<>(2);
    private final Set<Call> undelivered = new LinkedHashSet<>(2);
    private Phase phase = Phase.NONE;
    private long copy;
    private int bytes;
    private long usedNanos;
    private boolean passivated;
    /** Null unless the last copy has ended by itself before its first command. */
    private String startFailure;

    public KeyProxy(String key) {
        this.key = key;
    }

    public String key() {
        return key;
    }

    public long copy() {
        return copy;
    }

    public int size() {
        return calls.size();
    }

    public long idleMillis(long nowNanos) {
        return calls.isEmpty() ? TimeUnit.NANOSECONDS.toMillis(nowNanos - usedNanos) : 0;
    }

    public boolean hasOverdue(long nowNanos) {
        return !calls.isEmpty() && calls.stream().anyMatch(call -> call.leftMillis(nowNanos) < 0);
    }

    public boolean hasCopy() {
        return phase != Phase.NONE;
    }

    public boolean canSleep() {
        return phase == Phase.LIVE && calls.isEmpty();
    }

    /** Whether nothing is left of the last copy. */
    public boolean isVacant() {
        return phase == Phase.NONE && undelivered.size() == calls.size();
    }

    public void add(Call call, long nowNanos) {
        if (calls.size() >= MAX_COMMANDS || bytes + call.command().length > MAX_BYTES) {
            call.fail(Reason.BUSY, "the mailbox is full, with " + calls.size() + " commands");
            return;
        }
        calls.add(call);
        undelivered.add(call);
        bytes += call.command().length;
        usedNanos = nowNanos;
    }

    public void activated(long number) {
        phase = Phase.LIVE;
        copy = number;
        passivated = false;
        // Skipped commands have come back behind later ones.
        undelivered.clear();
        undelivered.addAll(calls);
    }

    /** What is to be delivered now; it counts as delivered. */
    public List<Call> deliver() {
        List<Call> now = phase == Phase.LIVE ? List.copyOf(undelivered) : List.of();
        now.forEach(undelivered::remove);
        return now;
    }

    public void answered(Call call, long nowNanos) {
        calls.remove(call);
        bytes -= call.command().length;
        usedNanos = nowNanos;
    }

    /** The copy has ended before this command, and so before all later ones. */
    public void skipped(Call call) {
        undelivered.add(call);
        phase = phase == Phase.LIVE ? Phase.ENDING : phase;
        failIfUnstartable();
    }

    public void passivated() {
        phase = Phase.ENDING;
        passivated = true;
    }

    public void ended(Reply.Ended how) {
        phase = Phase.NONE;
        if (!how.begunAny() && !passivated) {
            startFailure = how.error().isEmpty() ? "the behavior has stopped before its first command" : how.error();
        }
        failIfUnstartable();
    }

    public void close(String why) {
        calls.forEach(call -> call.fail(undelivered.contains(call) ? Reason.UNAVAILABLE : Reason.OUTCOME_UNKNOWN, why));
    }

    /** Another copy for the same commands would fail again, without end. */
    private void failIfUnstartable() {
        if (startFailure != null && isVacant()) {
            calls.forEach(call -> call.fail(Reason.FAILED, startFailure));
            calls.clear();
            undelivered.clear();
            bytes = 0;
            startFailure = null;
        }
    }
}
