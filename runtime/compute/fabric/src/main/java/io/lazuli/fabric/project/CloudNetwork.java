package io.lazuli.fabric.project;

import io.lazuli.service.network.Destination;
import io.lazuli.service.network.NetworkPolicy;
import io.lazuli.service.network.PortRange;
import java.util.List;

/**
 * The part of the {@link NetworkPolicy} that belongs to no project.
 *
 * @param publicPorts that are open to all projects
 */
public record CloudNetwork(List<PortRange> publicPorts, List<Destination> closed) {

    public static final CloudNetwork INITIAL = new CloudNetwork(List.of(), List.of());

    public CloudNetwork {
        publicPorts = List.copyOf(publicPorts);
        closed = List.copyOf(closed);
    }
}
