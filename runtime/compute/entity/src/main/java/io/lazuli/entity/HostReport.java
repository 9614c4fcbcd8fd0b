package io.lazuli.entity;

import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.role.RoleKind;
import java.util.Set;

/**
 * What a node tells those who place shards.
 *
 * @param stranded shards that lie here and need an instance of newer code
 */
record HostReport(Set<Ready> instances, Set<ShardId> served, Set<ShardId> stranded) {

    static final HostReport EMPTY = new HostReport(Set.of(), Set.of(), Set.of());

    /** @param wanted whether it is of the generation to which keys shall move */
    record Ready(InstanceKey key, RoleKind kind, boolean wanted) {}
}
