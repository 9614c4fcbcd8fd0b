package io.lazuli.fabric.controller;

import io.lazuli.kernel.NodeId;
import io.lazuli.spec.instance.InstanceKey;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;

/** Where instances ran last, because their logs stay there. It ends with its controller. */
final class LastNodes {

    /** Beyond it, those that have been gone longest are forgotten. */
    static final int MAX_INSTANCES = 10_000;

    private final SequencedMap<InstanceKey, NodeId> nodes = new LinkedHashMap<>();

    void saw(NodeId node, Collection<InstanceKey> instances) {
        instances.forEach(key -> nodes.putLast(key, node));
        while (nodes.size() > MAX_INSTANCES) {
            nodes.pollFirstEntry();
        }
    }

    Optional<NodeId> of(InstanceKey key) {
        return Optional.ofNullable(nodes.get(key));
    }
}
