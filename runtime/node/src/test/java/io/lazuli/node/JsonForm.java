package io.lazuli.node;

import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.lang.invoke.MethodType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The JSON of a type, as one of the product's mappers writes it. */
final class JsonForm {

    private static final ObjectMapper PLAIN = new ObjectMapper();
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private final ObjectMapper mapper;
    private final Class<?> root;
    private final List<String> fields = new ArrayList<>();
    private final Map<JavaType, String> enclosingPaths = new HashMap<>();
    private final JsonNode sample;

    /** @param earlierSample its values stay, because a constructor may refuse the ones that are made up here */
    JsonForm(ObjectMapper mapper, Class<?> root, Optional<String> earlierSample) throws IOException {
        this.mapper = mapper;
        this.root = root;
        this.sample = walk(mapper.constructType(root), "", PLAIN.readTree(earlierSample.orElse("")));
    }

    /** One line for each field with its path and type, and for each constant of an enum. */
    List<String> fields() {
        return fields;
    }

    /** It has a value for each field. */
    String sample() {
        return sample.toString();
    }

    /** What the product stores after it has read this. */
    String rewritten(String json) throws IOException {
        return mapper.writeValueAsString(mapper.readValue(json, root));
    }

    /** Whether the first has all values of the second. */
    static boolean holds(String whole, String part) throws IOException {
        return holds(PLAIN.readTree(whole), PLAIN.readTree(part));
    }

    private static boolean holds(JsonNode whole, JsonNode part) {
        if (whole.isArray() && part.isArray() && whole.size() == part.size()) {
            for (int i = 0; i < part.size(); i++) {
                if (!holds(whole.get(i), part.get(i))) {
                    return false;
                }
            }
            return true;
        }
        return whole.isObject() && part.isObject()
                ? part.properties().stream().allMatch(field -> holds(whole.path(field.getKey()), field.getValue()))
                : whole.equals(part);
    }

    private JsonNode walk(JavaType type, String path, JsonNode known) throws IOException {
        if (type.isReferenceType()) {
            return walk(type.getContentType(), path, known);
        } else if (type.isMapLikeType()) {
            JsonNode knownKey = known.isEmpty() ? NODES.missingNode() : NODES.textNode(known.fieldNames().next());
            String key = walk(type.getKeyType(), path + "{key}", knownKey).asText();
            return NODES.objectNode().set(key, walk(type.getContentType(), path + "{}", known.path(key)));
        } else if (type.isContainerType() && !type.hasRawClass(byte[].class)) {
            ArrayNode array = NODES.arrayNode();
            if (enclosingPaths.containsKey(type.getContentType())) {
                return recursion(type.getContentType(), path + "[]", array);
            }
            return array.add(walk(type.getContentType(), path + "[]", known.path(0)))
                    .addAll(known.valueStream().skip(1).toList());
        } else if (type.isEnumType() || !type.getRawClass().getName().startsWith("io.lazuli.")) {
            JsonNode madeUp = type.isEnumType() ? constants(type, path) : scalar(type, path);
            return known.isMissingNode() || known.isNull() ? madeUp : known;
        }
        return enclosingPaths.containsKey(type) ? recursion(type, path, NODES.nullNode()) : object(type, path, known);
    }

    private JsonNode object(JavaType type, String path, JsonNode known) throws IOException {
        if (type.isAbstract()) {
            throw new IOException("has the abstract " + path + ". Teach JsonForm how its subtypes are told apart");
        }
        BeanDescription description = mapper.getSerializationConfig().introspect(type);
        if (description.findJsonValueAccessor() != null) {
            return walk(description.findJsonValueAccessor().getType(), path, known);
        }
        ObjectNode object = NODES.objectNode();
        enclosingPaths.put(type, path);
        for (BeanPropertyDefinition property : description.findProperties()) {
            String name = property.getName();
            object.set(name, walk(property.getPrimaryType(), path + "." + name, known.path(name)));
        }
        enclosingPaths.remove(type);
        return object;
    }

    private JsonNode recursion(JavaType type, String path, JsonNode end) {
        fields.add(path + " like " + enclosingPaths.get(type) + ".");
        return end;
    }

    private JsonNode constants(JavaType type, String path) throws IOException {
        Object[] constants = type.getRawClass().getEnumConstants();
        for (Object constant : constants) {
            fields.add(path + " " + mapper.writeValueAsString(mapper.readValue(mapper.writeValueAsString(constant), type)));
        }
        return mapper.valueToTree(constants[0]);
    }

    /** Neighbours get different values, so that a swap shows. */
    private JsonNode scalar(JavaType type, String path) {
        fields.add(path + " " + type.getRawClass().getSimpleName());
        Class<?> boxed = MethodType.methodType(type.getRawClass()).wrap().returnType();
        if (boxed == Boolean.class) {
            return NODES.booleanNode(true);
        } else if (Number.class.isAssignableFrom(boxed)) {
            return NODES.numberNode(fields.size());
        } else if (JsonNode.class.isAssignableFrom(boxed)) {
            return NODES.objectNode();
        }
        String name = path.substring(path.lastIndexOf('.') + 1).replaceAll("\\W", "");
        return NODES.textNode(boxed == byte[].class ? "AQID" : name);
    }
}
