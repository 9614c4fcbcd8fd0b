package io.lazuli.fabric;

import io.lazuli.spec.role.RoleSpec;
import java.util.ArrayList;
import java.util.List;

/** Tells where a version promises less than its keys {@code durable} and {@code failover} suggest. Pure. */
record DurabilityWarnings(long storageNodes, long computeNodes) {

    private static final int MIN_STORAGE_NODES = 3;

    /** It gives none for a version without these keys. */
    List<String> of(List<RoleSpec> roles) {
        List<RoleSpec> durable = roles.stream().filter(role -> role.options().volumes().isDurable()).toList();
        boolean automatic = roles.stream().anyMatch(role -> role.options().volumes().automaticFailover());
        List<String> warnings = new ArrayList<>();
        if (storageNodes < MIN_STORAGE_NODES && (automatic || !durable.isEmpty())) {
            warnings.add("the cloud has " + storageNodes + " of the " + MIN_STORAGE_NODES + " storage nodes that it needs"
                    + " to go on without any one node, so no volume fails over by itself"
                    + (durable.isEmpty() ? "" : "; answered writes survive a crash or a power cut, but perhaps not a lost disk"));
        } else if (computeNodes < 2 && automatic) {
            warnings.add("the cloud has no second compute node, so no volume fails over by itself");
        }
        if (!durable.isEmpty()) {
            roles.forEach(role -> warnings.addAll(uncoveredParts(role, durable)));
        }
        return warnings;
    }

    private static List<String> uncoveredParts(RoleSpec role, List<RoleSpec> durable) {
        String subject = "role '" + role.name() + "' ";
        List<String> parts = new ArrayList<>();
        if (durable.contains(role)) {
            if (role.options().hasTcpPorts(role.kind())) {
                parts.add(subject + "is durable only for HTTP through the gateway; what it answers at its TCP ports, as to other"
                        + " services, does not wait for a snapshot");
            }
            if (!role.options().databases().isEmpty()) {
                parts.add(subject + "also writes to a database, whose rows stay if a crash takes back an unanswered write to"
                        + " its volumes");
            }
        } else if (role.inGroup() && durable.stream().anyMatch(RoleSpec::inGroup)) {
            parts.add(subject + "shares a durable volume, but nothing waits for its own writes; a lost node can take those of"
                    + " the last seconds");
        } else if (!role.ownVolumes().isEmpty()) {
            parts.add(subject + "has a volume that is not durable; a lost node takes its writes since the last snapshot, also"
                    + " those that a durable role has answered for");
        }
        return parts;
    }
}
