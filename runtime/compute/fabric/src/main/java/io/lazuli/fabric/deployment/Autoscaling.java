package io.lazuli.fabric.deployment;

import io.lazuli.fabric.api.RoleScaling;
import io.lazuli.fabric.api.ScaleDecision;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a deployment keeps of its scale rules' work. The counts are in its roles.
 *
 * @param held whether a budget keeps the roles that follow a rule at zero
 * @param decisions the last ones, oldest first
 * @param seriesRevision the revision before the last unbroken series of decisions
 */
public record Autoscaling(boolean held, List<ScaleDecision> decisions, long seriesRevision) {
    public static final Autoscaling NONE = new Autoscaling(false, List.of(), 0);

    public Autoscaling {
        decisions = List.copyOf(decisions);
    }

    Autoscaling withHold(boolean other) {
        return new Autoscaling(other, decisions, seriesRevision);
    }

    Autoscaling after(ScaleDecision decision) {
        long before = decision.revision() - 1;
        return new Autoscaling(held,
                Stream.concat(decisions.stream(), Stream.of(decision))
                        .skip(Math.max(0, decisions.size() + 1 - RoleScaling.MAX_DECISIONS)).toList(),
                endsAt(before) ? seriesRevision : before);
    }

    /** Whether nothing but decisions lies between two revisions, of which the second is the newest. */
    boolean isAllBetween(long earlier, long newest) {
        return earlier == newest || (endsAt(newest) && seriesRevision <= earlier && earlier < newest);
    }

    private boolean endsAt(long revision) {
        return !decisions.isEmpty() && decisions.getLast().revision() == revision;
    }
}
