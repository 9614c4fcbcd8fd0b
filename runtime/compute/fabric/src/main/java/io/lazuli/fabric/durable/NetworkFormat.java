package io.lazuli.fabric.durable;

import static io.lazuli.fabric.durable.DurableFormat.field;
import static io.lazuli.fabric.durable.DurableFormat.number;
import static io.lazuli.fabric.durable.DurableFormat.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.spec.role.NetworkOptions;
import io.lazuli.spec.role.PublicPort;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The stored form of {@link NetworkOptions}, within a role's options. A role that uses none of them stores nothing. */
final class NetworkFormat {

    private NetworkFormat() {}

    static void writeOptions(ObjectNode options, NetworkOptions network) {
        if (network.equals(NetworkOptions.NONE)) {
            return;
        }
        ObjectNode json = options.putObject("network").put("private", network.isPrivate());
        network.clientNetworks().forEach(json.putArray("clientNetworks")::add);
        new TreeMap<>(network.ports()).forEach(json.putObject("ports")::put);
        ArrayNode published = json.putArray("published");
        for (PublicPort port : network.published()) {
            ObjectNode entry = published.addObject().put("name", port.name()).put("port", port.port())
                    .put("proxyProtocol", port.proxyProtocol()).put("tlsHost", port.tlsHost());
            port.clientNetworks().forEach(entry.putArray("clientNetworks")::add);
        }
    }

    static NetworkOptions options(JsonNode options) {
        JsonNode json = options.get("network");
        if (json == null) {
            return NetworkOptions.NONE;
        }
        Map<String, Integer> ports = new TreeMap<>();
        field(json, "ports").properties().forEach(port -> ports.put(port.getKey(), port.getValue().asInt()));
        List<PublicPort> published = new ArrayList<>();
        field(json, "published").forEach(port -> published.add(new PublicPort(text(port, "name"), (int) number(port, "port"),
                (int) number(port, "proxyProtocol"), text(port, "tlsHost"), clientNetworks(port))));
        return new NetworkOptions(ports, published, field(json, "private").asBoolean(), clientNetworks(json));
    }

    private static List<String> clientNetworks(JsonNode json) {
        List<String> networks = new ArrayList<>();
        field(json, "clientNetworks").forEach(network -> networks.add(network.asText()));
        return networks;
    }
}
