package io.lazuli.monitor.charts;

import io.lazuli.fabric.api.FabricService.DeploymentInfo;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * One look at the cloud. What has not answered is missing.
 *
 * @param nanos by the monotonic clock of who has looked
 * @param queues of the roles that read one, unless it does not exist
 */
record CloudReading(
        long nanos, Map<String, NodeReading> nodes, Optional<List<DeploymentInfo>> deployments,
        Map<RoleKey, QueueLength> queues) {

    /** @param messages empty if the queue could not be read */
    record QueueLength(String account, String queue, OptionalLong messages) {}
}
