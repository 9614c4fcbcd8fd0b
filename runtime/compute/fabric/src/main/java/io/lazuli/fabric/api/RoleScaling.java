package io.lazuli.fabric.api;

import io.lazuli.spec.role.ScaleRule;
import java.util.List;

/**
 * The rule of a role, and what it has done.
 *
 * @param decisions oldest first; a deployment keeps the last {@value #MAX_DECISIONS} of all its roles
 */
public record RoleScaling(ScaleRule rule, Mode mode, List<ScaleDecision> decisions) {
    public static final int MAX_DECISIONS = 16;

    /** Who decides the count now. The names travel between nodes. */
    public enum Mode {
        FOLLOWING,
        /** A person has set a count. */
        PAUSED,
        /** A budget keeps it at zero. */
        HELD,
        /** Its deployment is stopped. */
        STOPPED
    }

    public RoleScaling {
        decisions = List.copyOf(decisions);
    }
}
