package io.lazuli.fabric.api;

import io.lazuli.kernel.wire.WireMessage;
import java.util.List;

/**
 * What the controller knows of one deployment's work, beyond the states of its instances.
 *
 * @param account that its roles get; empty for the cloud's own
 * @param scalings of the roles whose count follows a rule now
 */
public record Work(String deployment, String account, List<Problem> setbacks, List<Receiver> receivers, List<Scaling> scalings)
        implements WireMessage {

    /** Older nodes send no scalings. */
    public Work {
        scalings = scalings == null ? List.of() : List.copyOf(scalings);
    }

    public Work(String deployment, String account, List<Problem> setbacks, List<Receiver> receivers) {
        this(deployment, account, setbacks, receivers, List.of());
    }

    /** The names travel between nodes. */
    public enum Kind implements WireMessage {
        /** The last scheduled runs of a job have failed. */
        JOB_FAILS,
        /** A scheduled time of a job has long passed, and its run has not begun. */
        JOB_LATE,
        /** The last update has failed, and the version before it runs. */
        UPDATE_UNDONE,
        /** The last update has failed, and cannot be undone. */
        UPDATE_HALTED,
        /** The only version has failed. */
        NEVER_STARTED
    }

    /**
     * @param role empty for an update
     * @param number of the version, or of the run that has failed last or is in the way; 0 if there is none
     * @param count of the kept runs that have failed in a row; otherwise 1
     * @param error one line; empty if there is none
     */
    public record Problem(Kind kind, String role, int number, int count, long sinceMillis, String error) implements WireMessage {}

    /**
     * A queue role, or an entity role with a queue.
     *
     * @param queue as the package names it; the code of a queue role may choose another
     * @param running whether it shall have instances
     */
    public record Receiver(String role, String queue, boolean running) implements WireMessage {}

    /** What keeps a scaler from giving a role the count that it needs. The names travel between nodes. */
    public enum Obstacle implements WireMessage { NONE, MAX, QUOTA, MISSING_METRIC }

    /**
     * A role whose rule is neither paused nor stopped.
     *
     * @param need the instances that its load asks for, before {@code max} and quotas
     * @param sinceMillis since when the obstacle has lasted without a break
     * @param detail one line that names the quota or the missing metric; may be empty
     */
    public record Scaling(String role, int min, int max, int need, Obstacle obstacle, long sinceMillis, String detail)
            implements WireMessage {}
}
