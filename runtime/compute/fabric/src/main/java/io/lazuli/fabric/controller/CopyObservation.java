package io.lazuli.fabric.controller;

import io.lazuli.kernel.NodeId;
import io.lazuli.spec.instance.InstanceStatus;
import java.util.Optional;

/**
 * The observed state of a desired copy.
 *
 * @param node where it is placed
 * @param status as that node has last reported it
 * @param whyUnplaced empty if it has a node
 */
record CopyObservation(Optional<NodeId> node, boolean reachable, Optional<InstanceStatus> status, String whyUnplaced) {

    static CopyObservation nowhere(String why) {
        return new CopyObservation(Optional.empty(), false, Optional.empty(), why);
    }
}
