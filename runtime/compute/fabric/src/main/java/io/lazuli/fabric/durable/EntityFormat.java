package io.lazuli.fabric.durable;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.spec.role.EntityOptions;
import java.util.ArrayList;
import java.util.List;

/** The stored form of {@link EntityOptions}, within a role's options. Other kinds of roles store nothing. */
final class EntityFormat {

    private EntityFormat() {}

    static void writeOptions(ObjectNode options, EntityOptions entity) {
        if (!entity.equals(EntityOptions.DEFAULT)) {
            entity.httpCommands().forEach(options.putObject("entity").put("stateCommand", entity.stateCommand())
                    .put("idleTimeoutMillis", entity.idleTimeoutMillis()).put("maxLive", entity.maxLive())
                    .putArray("httpCommands")::add);
            if (entity.pipelined()) {
                options.withObjectProperty("entity").put("pipelined", true);
            }
        }
    }

    static EntityOptions options(JsonNode options) {
        JsonNode json = options.get("entity");
        if (json == null) {
            return EntityOptions.DEFAULT;
        }
        List<String> http = new ArrayList<>();
        DurableFormat.field(json, "httpCommands").forEach(name -> http.add(name.asText()));
        return new EntityOptions(http, DurableFormat.text(json, "stateCommand"), DurableFormat.number(json, "idleTimeoutMillis"),
                (int) DurableFormat.number(json, "maxLive"), json.path("pipelined").asBoolean());
    }
}
