package io.lazuli.fabric.scaler;

import io.lazuli.fabric.deployment.DeploymentRequest.AutoScale;
import io.lazuli.spec.role.ScaleRule;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/**
 * Turns the needs of one role into counts. The count rises at once, and falls to the greatest need of the last
 * {@code shrink-after}. It does no I/O and reads no clock. A new one takes the count that it finds for a need.
 */
final class Stabilizer {
    /** So many times the Ready instances may be wanted. A backlog that grows while instances start causes no run-away. */
    static final int GROWTH_FACTOR = 4;

    /** The same while an instance fails. */
    static final int GROWTH_FACTOR_WHILE_FAILING = 2;

    /** A need that falls steadily is followed in a few steps. */
    static final long MIN_SHRINK_GAP_MILLIS = 15_000;

    private record Peak(int instances, long atMillis) {}

    /** The needs that no later one has reached, greatest first. There are at most {@code max + 1}. */
    private final Deque<Peak> peaks = new ArrayDeque<>();

    private int count = -1;
    private long countSinceMillis;

    /**
     * To be called at least once a second.
     *
     * @param nowMillis of a monotonic clock
     */
    Optional<AutoScale> decide(Watched watched, Need need, long nowMillis) {
        ScaleRule rule = watched.rule();
        if (watched.count() > count) {
            note(watched.count(), nowMillis);
        }
        if (watched.count() != count) {
            count = watched.count();
            countSinceMillis = nowMillis;
        }
        int wanted = rule.clamp(need.instances());
        // The last instance stays until it has been Ready: it proves the version, and its failure must remain visible.
        int kept = watched.updating() || !need.missing().isEmpty() ? count : watched.ready().isEmpty() ? Math.min(1, count) : 0;
        note(Math.max(wanted, kept), nowMillis);
        while (nowMillis - peaks.getFirst().atMillis() >= rule.shrinkAfterMillis()) {
            peaks.removeFirst();
        }
        if (wanted > count) {
            return grown(watched, need, wanted);
        }
        int peak = rule.clamp(peaks.getFirst().instances());
        if (peak >= count || nowMillis - countSinceMillis < Math.min(rule.shrinkAfterMillis(), MIN_SHRINK_GAP_MILLIS)) {
            return Optional.empty();
        }
        return Optional.of(new AutoScale(watched.role().name(), count, peak, need.reason() + "; "
                + (peak == 0 ? "no instance was" : "no more than " + peak + (peak == 1 ? " was" : " were")) + " needed for "
                + length(rule.shrinkAfterMillis())));
    }

    private Optional<AutoScale> grown(Watched watched, Need need, int wanted) {
        ScaleRule rule = watched.rule();
        int ready = watched.ready().size();
        int limit = (watched.failing() > 0 ? GROWTH_FACTOR_WHILE_FAILING : GROWTH_FACTOR) * Math.max(1, ready);
        int to = rule.clamp(Math.min(wanted, limit));
        String reason = need.instances() < rule.min() ? "its min is " + rule.min()
                : need.reason() + (to < wanted ? "; more of the " + wanted + " follow when these are Ready"
                        : need.instances() > rule.max() ? "; its max is " + rule.max() : "");
        return to > count ? Optional.of(new AutoScale(watched.role().name(), count, to, reason)) : Optional.empty();
    }

    private void note(int instances, long nowMillis) {
        while (!peaks.isEmpty() && peaks.getLast().instances() <= instances) {
            peaks.removeLast();
        }
        peaks.addLast(new Peak(instances, nowMillis));
    }

    private static String length(long millis) {
        return millis % 60_000 == 0 ? millis / 60_000 + " min" : millis / 1_000 + " s";
    }
}
