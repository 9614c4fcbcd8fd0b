package io.lazuli.fabric.service.project;

import com.typesafe.config.Config;
import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.kernel.ports.Port;
import io.lazuli.kernel.ports.PortTable;
import io.lazuli.service.ClusterMembers;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.network.PortRange;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The ports that the nodes need for themselves.
 *
 * @param services the name of each port by its number
 * @param instances {@code lazuli.host.ports}
 */
record NodePorts(SortedMap<Integer, String> services, PortRange instances) {

    static NodePorts of(ServiceContext node) {
        return of(node.config(), new ClusterMembers(node.system()).clusterPorts().distinct().toList());
    }

    /** The ports of another node are taken to lie as far from this node's as its cluster port does. */
    static NodePorts of(Config config, List<Integer> clusterPorts) {
        Map<Integer, String> own = new TreeMap<>();
        config.getObject("lazuli.ports").forEach((name, value) ->
                PortRange.parse(String.valueOf(value.unwrapped())).ifPresent(port -> own.put(port.first(), name)));
        PortTable.all().forEach(port -> own.putIfAbsent(number(port, config), port.name()));
        SortedMap<Integer, String> all = new TreeMap<>(own);
        PortTable.sharedNumbers(config).forEach(number -> all.putIfAbsent(number, "shared"));
        int ownClusterPort = PortTable.CLUSTER.number(config);
        clusterPorts.forEach(other -> own.forEach((number, name) -> all.putIfAbsent(number + other - ownClusterPort, name)));
        return new NodePorts(
                all, new PortRange(config.getInt("lazuli.host.ports.first"), config.getInt("lazuli.host.ports.last")));
    }

    /** A derived port counts also while it is not open, because TLS may be turned on later. */
    private static int number(Port port, Config config) {
        Port base = port.isForClients() ? PortTable.ADMIN : PortTable.CHUNK;
        return port.numbering() == Port.Numbering.DERIVED ? base.number(config) + port.usualNumber() - base.usualNumber()
                : port.number(config);
    }

    /** @throws FabricException if a range has one of these ports */
    void requireOutside(List<PortRange> ranges) {
        for (PortRange range : ranges) {
            if (range.overlaps(instances)) {
                throw refusal(range + " overlaps the ports of instances, " + instances + " (lazuli.host.ports)");
            }
            services.keySet().stream().filter(range::contains).findFirst().ifPresent(number -> {
                throw refusal(number + " is the " + services.get(number) + " port of a node");
            });
        }
    }

    private static FabricException refusal(String cause) {
        return new FabricException(FabricErrorCode.NETWORK_REFUSED, cause + "; choose other public ports");
    }
}
