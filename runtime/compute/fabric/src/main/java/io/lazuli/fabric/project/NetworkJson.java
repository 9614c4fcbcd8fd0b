package io.lazuli.fabric.project;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.service.network.Destination;
import io.lazuli.service.network.PortRange;
import io.lazuli.service.network.ProjectNetwork;
import io.lazuli.service.network.ProjectNetwork.SharedPort;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The rules of networks as the project table and backups hold them. A missing object reads as the initial rules. */
public final class NetworkJson {

    private NetworkJson() {}

    public static ObjectNode json(CloudNetwork cloud) {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        put(json, "publicPorts", cloud.publicPorts());
        put(json, "closed", cloud.closed());
        return json;
    }

    static ObjectNode json(ProjectNetwork rules) {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        rules.egress().ifPresent(egress -> put(json, "egress", egress));
        put(json, "opened", rules.opened());
        json.putArray("shared").addAll(rules.shared().stream().map(NetworkJson::json).toList());
        return json;
    }

    public static ObjectNode json(SharedPort port) {
        return JsonNodeFactory.instance.objectNode().put("deployment", port.deployment()).put("role", port.role())
                .put("port", port.port()).put("with", port.withProject());
    }

    public static CloudNetwork cloud(JsonNode json) {
        return new CloudNetwork(publicPorts(json), list(json.path("closed"), Destination::parse));
    }

    static List<PortRange> publicPorts(JsonNode json) {
        return list(json.path("publicPorts"), PortRange::parse);
    }

    static ProjectNetwork rules(JsonNode json) {
        return new ProjectNetwork(Optional.ofNullable(json.get("egress")).map(egress -> list(egress, Destination::parse)),
                list(json.path("opened"), Destination::parse),
                json.path("shared").valueStream().map(NetworkJson::sharedPort).toList());
    }

    public static SharedPort sharedPort(JsonNode json) {
        return new SharedPort(json.required("deployment").asText(), json.required("role").asText(),
                json.required("port").asInt(), json.required("with").asText());
    }

    private static void put(ObjectNode json, String field, List<?> values) {
        ArrayNode array = json.putArray(field);
        values.forEach(value -> array.add(value.toString()));
    }

    private static <T> List<T> list(JsonNode array, Function<String, Optional<T>> parser) {
        return array.valueStream().map(text -> parser.apply(text.asText())
                .orElseThrow(() -> new IllegalArgumentException("the network rule " + text + " cannot be read"))).toList();
    }
}
