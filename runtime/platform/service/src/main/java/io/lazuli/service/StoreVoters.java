package io.lazuli.service;

import io.lazuli.kernel.NodeId;
import java.util.List;

/** The nodes that vote in group 0 of the store, and how many voters must agree. */
public record StoreVoters(List<NodeId> nodes, int majority) {

    public StoreVoters {
        nodes = List.copyOf(nodes);
    }
}
