package io.lazuli.fabric.durable;

import static io.lazuli.fabric.durable.DurableFormat.field;
import static io.lazuli.fabric.durable.DurableFormat.number;
import static io.lazuli.fabric.durable.DurableFormat.text;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.spec.conf.RoleKey;
import io.lazuli.spec.conf.RoleKeyTable;
import io.lazuli.spec.conf.StoredSection;
import io.lazuli.spec.role.Components;
import io.lazuli.spec.role.DatabaseRef;
import io.lazuli.spec.role.PublicPort;
import io.lazuli.spec.role.RoleSpec;
import io.lazuli.spec.role.Route;
import io.lazuli.spec.role.SecretRef;
import io.lazuli.spec.role.VolumeMount;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The stored form of roles. The {@link RoleKeyTable} names their fields, and this class has the form of each type of value. */
final class RoleFormat {

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final Map<StoredSection, List<RoleKey<?>>> SECTIONS = RoleKeyTable.ROWS.stream()
            .filter(key -> key.field().isPresent())
            .collect(Collectors.groupingBy(key -> key.field().orElseThrow().section(), TreeMap::new, Collectors.toList()));

    private RoleFormat() {}

    static ArrayNode write(List<RoleSpec> roles) {
        ArrayNode array = NODES.arrayNode();
        for (RoleSpec role : roles) {
            ObjectNode json = array.addObject();
            SECTIONS.keySet().stream().filter(section -> section.isUsedBy(role)).forEach(section -> {
                ObjectNode object = json.withObject(JsonPointer.compile(section.pointer()));
                SECTIONS.get(section).stream().filter(key -> key.isStored(role))
                        .forEach(key -> object.set(key.field().orElseThrow().storedName(), toJson(key.valueOf(role))));
            });
        }
        return array;
    }

    static List<RoleSpec> read(JsonNode array) {
        List<RoleSpec> roles = new ArrayList<>();
        array.forEach(json -> roles.add(role(json)));
        return roles;
    }

    private static RoleSpec role(JsonNode json) {
        RoleSpec role = RoleKey.DEFAULTS;
        for (StoredSection section : SECTIONS.keySet()) {
            JsonNode object = json.at(section.pointer());
            // A section that the earlier ones call for must be there.
            if (object.isMissingNode() && !section.isUsedBy(role)) {
                continue;
            }
            for (RoleKey<?> key : SECTIONS.get(section)) {
                RoleKey.Field stored = key.field().orElseThrow();
                if (stored.required() || object.has(stored.storedName())) {
                    Object value = fromJson(object, stored.storedName(), Components.typeOf(RoleSpec.class, stored.path()));
                    role = value.equals(key.valueOf(role)) ? role : Components.with(role, stored.path(), value);
                }
            }
        }
        return role;
    }

    private static JsonNode toJson(Object value) {
        ObjectNode json = NODES.objectNode();
        return switch (value) {
            case Boolean flag -> NODES.booleanNode(flag);
            case Integer number -> NODES.numberNode(number);
            case Long number -> NODES.numberNode(number);
            case String text -> NODES.textNode(text);
            case Enum<?> constant -> NODES.textNode(constant.name());
            case List<?> items -> NODES.arrayNode().addAll(items.stream().map(RoleFormat::toJson).toList());
            case Map<?, ?> entries -> {
                new TreeMap<>(entries).forEach((name, entry) -> json.set((String) name, toJson(entry)));
                yield json;
            }
            case Route route -> json.put("host", route.host()).put("pathPrefix", route.pathPrefix());
            case SecretRef secret -> json.put("name", secret.name()).put("version", secret.version());
            case VolumeMount mount -> {
                json.put("name", mount.name()).put("path", mount.path()).put("sizeBytes", mount.sizeBytes());
                yield mount.equals(mount.plain()) ? json : json.put("shared", mount.shared()).put("readOnly", mount.readOnly());
            }
            case PublicPort port -> json.put("name", port.name()).put("port", port.port())
                    .put("proxyProtocol", port.proxyProtocol()).put("tlsHost", port.tlsHost())
                    .set("clientNetworks", toJson(port.clientNetworks()));
            case DatabaseRef database -> {
                json.put("name", database.name()).put("id", database.id()).put("passwordVersion", database.passwordVersion());
                yield database.isBound() ? json.put("alias", database.alias()) : json;
            }
            default -> throw new IllegalArgumentException(value.getClass() + " has no stored form");
        };
    }

    private static Object fromJson(JsonNode object, String name, Type type) {
        if (type == long.class) {
            return number(object, name);
        }
        return type == int.class ? (Object) (int) number(object, name) : fromJson(field(object, name), type);
    }

    /** A constant of an enum stays its name, which {@link Components#with} takes. */
    private static Object fromJson(JsonNode json, Type type) {
        if (type instanceof ParameterizedType container && container.getRawType() == List.class) {
            List<Object> items = new ArrayList<>();
            json.forEach(item -> items.add(fromJson(item, container.getActualTypeArguments()[0])));
            return items;
        }
        if (type instanceof ParameterizedType container) {
            Map<String, Object> entries = new TreeMap<>();
            json.properties().forEach(entry ->
                    entries.put(entry.getKey(), fromJson(entry.getValue(), container.getActualTypeArguments()[1])));
            return entries;
        }
        return type == boolean.class ? (Object) json.asBoolean() : type == Integer.class ? (Object) json.asInt()
                : ((Class<?>) type).isRecord() ? record(json, type) : json.asText();
    }

    private static Record record(JsonNode json, Type type) {
        if (type == Route.class) {
            return new Route(text(json, "host"), text(json, "pathPrefix"));
        }
        if (type == SecretRef.class) {
            return new SecretRef(text(json, "name"), (int) number(json, "version"));
        }
        if (type == VolumeMount.class) {
            return new VolumeMount(text(json, "name"), text(json, "path"), number(json, "sizeBytes"),
                    json.path("shared").asBoolean(), json.path("readOnly").asBoolean());
        }
        if (type == PublicPort.class) {
            List<String> networks = new ArrayList<>();
            field(json, "clientNetworks").forEach(network -> networks.add(network.asText()));
            return new PublicPort(text(json, "name"), (int) number(json, "port"), (int) number(json, "proxyProtocol"),
                    text(json, "tlsHost"), networks);
        }
        if (type == DatabaseRef.class) {
            return new DatabaseRef(
                    text(json, "name"), text(json, "id"), (int) number(json, "passwordVersion"), json.path("alias").asText());
        }
        throw new IllegalArgumentException(type + " has no stored form");
    }
}
