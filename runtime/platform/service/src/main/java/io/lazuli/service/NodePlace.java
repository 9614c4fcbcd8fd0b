package io.lazuli.service;

import io.lazuli.kernel.MemberFacts;
import io.lazuli.kernel.NodeId;
import java.nio.file.Path;

/**
 * Who and where a node is.
 *
 * @param development whether {@code lazuli.mode} is development
 * @param host where others reach the node
 * @param bindHost what all its ports are bound to
 * @param directory its data directory
 */
public record NodePlace(
        String cloudName, boolean development, MemberFacts facts, String host, String bindHost, Path directory) {

    public NodeId id() {
        return facts.node();
    }

    /** @param role one of the constants of {@link MemberFacts} */
    public boolean hasRole(String role) {
        return facts.nodeRoles().contains(role);
    }
}
