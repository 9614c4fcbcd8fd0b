package io.lazuli.fabric.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.backup.Item;
import io.lazuli.fabric.api.BuildOptions;
import io.lazuli.fabric.api.BuildOptions.Source;
import io.lazuli.fabric.api.BuildOptions.Variable;
import io.lazuli.kernel.config.Secrets;
import java.util.Map;
import java.util.TreeMap;

/**
 * The {@link BuildOptions} in a deployment's item. A value that looks secret is in its secrets. If those were left out, the key
 * stands for the setting of the roles, so that a build asks for it and does not run without.
 */
final class BuildOptionsJson {

    private static final String FIELD = "builds";

    private BuildOptionsJson() {}

    static void write(ObjectNode properties, ObjectNode secrets, BuildOptions options) {
        if (options.equals(BuildOptions.NONE)) {
            return;
        }
        ObjectNode json = properties.putObject(FIELD).put("build", options.build()).put("command", options.command())
                .put("heroku", options.heroku());
        if (!options.dockerfile().isEmpty()) {
            json.put("dockerfile", options.dockerfile());
        }
        new TreeMap<>(options.variables()).forEach((key, variable) -> {
            json.withArrayProperty("keys").add(key);
            if (variable.source() == Source.SECRET) {
                json.withObjectProperty("secrets").put(key, variable.text());
            } else if (variable.source() == Source.VALUE) {
                (Secrets.isSecret(key, variable.text()) ? secrets.withObjectProperty(FIELD) : json.withObjectProperty("values"))
                        .put(key, variable.text());
            }
        });
    }

    static BuildOptions read(Item item) {
        JsonNode json = item.properties().path(FIELD);
        Map<String, Variable> variables = new TreeMap<>();
        json.path("keys").forEach(key -> variables.put(key.asText(), Variable.OF_ROLES));
        add(variables, json.path("secrets"), Source.SECRET);
        add(variables, json.path("values"), Source.VALUE);
        add(variables, item.secrets().path(FIELD), Source.VALUE);
        return new BuildOptions(
                json.path("build").asBoolean(), json.path("command").asText(), json.path("heroku").asBoolean(), variables,
                json.path("dockerfile").asText());
    }

    private static void add(Map<String, Variable> variables, JsonNode texts, Source source) {
        texts.properties().forEach(text -> variables.put(text.getKey(), new Variable(source, text.getValue().asText())));
    }
}
