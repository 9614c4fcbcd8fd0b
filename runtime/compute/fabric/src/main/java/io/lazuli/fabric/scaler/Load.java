package io.lazuli.fabric.scaler;

import java.util.Optional;
import java.util.OptionalLong;

/**
 * The metrics of a role at one moment. One that is empty is missing, or was not read.
 *
 * @param messages {@link #NO_QUEUE} if the role's own queue does not exist
 * @param work open episodes and steps of workflows
 * @param cpuMillicores of all its Ready instances together
 */
record Load(OptionalLong messages, Optional<Requests> requests, OptionalLong work, OptionalLong cpuMillicores) {
    static final long NO_QUEUE = -1;

    /**
     * @param underWay the mean of the last second, at all gateways that have answered
     * @param waking whether gateways hold requests, or did so just now. Their number tells only how long the start has taken
     * @param complete whether every gateway has answered
     */
    record Requests(double underWay, boolean waking, boolean complete) {}
}
