package io.lazuli.cli.install;

import io.lazuli.api.fleet.JoinApi;
import io.lazuli.kernel.config.ConsolePort;
import io.lazuli.kernel.ports.Port;
import io.lazuli.kernel.ports.PortTable;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What is a node's own.
 *
 * @param name empty until it is chosen
 * @param bindHost empty to listen at {@code host}
 * @param faultDomain empty for none
 */
record NodeSpec(String name, String host, String bindHost, int portOffset, List<String> duties, String faultDomain) {

    static final String STORAGE = "storage";
    static final String COMPUTE = "compute";
    static final String EDGE = "edge";
    static final List<String> ALL_DUTIES = List.of(STORAGE, COMPUTE, EDGE);

    NodeSpec named(String other) {
        return new NodeSpec(other, host, bindHost, portOffset, duties, faultDomain);
    }

    /** What the invitation names goes first. */
    NodeSpec invitedBy(JoinApi.JoinFacts facts) {
        return new NodeSpec(name, host, bindHost, portOffset, facts.duties().isEmpty() ? duties : facts.duties(),
                facts.faultDomain().isEmpty() ? faultDomain : facts.faultDomain());
    }

    boolean has(String duty) {
        return duties.contains(duty);
    }

    String listenHost() {
        return bindHost.isEmpty() ? host : bindHost;
    }

    int number(Port port) {
        return port.equals(PortTable.CONSOLE) ? ConsolePort.of(number(PortTable.ADMIN)) : port.usualNumber() + portOffset;
    }

    /** The ports that its duties open, by their names: those for clients, or those between nodes. */
    Map<String, Integer> ports(boolean forClients) {
        Map<String, Integer> ports = new LinkedHashMap<>();
        for (Port port : PortTable.all()) {
            String duty = port.isForClients() ? EDGE : port.equals(PortTable.INSTANCES) ? COMPUTE : STORAGE;
            if (port.isForClients() == forClients && (has(duty) || port.equals(PortTable.CLUSTER))) {
                ports.put(port.name(), number(port));
            }
        }
        return ports;
    }

    Optional<String> adminUrl() {
        return has(EDGE) ? Optional.of("https://" + host + ":" + number(PortTable.ADMIN)) : Optional.empty();
    }
}
