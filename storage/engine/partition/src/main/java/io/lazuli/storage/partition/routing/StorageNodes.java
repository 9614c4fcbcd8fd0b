package io.lazuli.storage.partition.routing;

import java.util.Set;
import org.apache.pekko.cluster.UniqueAddress;

/**
 * The nodes with storage.
 *
 * @param members all that belong to the cloud; partitions of a node are placed anew once it is none
 * @param reachable those that can be reached
 */
public record StorageNodes(Set<UniqueAddress> members, Set<UniqueAddress> reachable) {

    public static final StorageNodes NONE = new StorageNodes(Set.of(), Set.of());
}
