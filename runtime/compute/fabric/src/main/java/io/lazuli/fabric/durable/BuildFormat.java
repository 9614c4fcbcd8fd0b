package io.lazuli.fabric.durable;

import static io.lazuli.fabric.durable.DurableFormat.field;
import static io.lazuli.fabric.durable.DurableFormat.number;
import static io.lazuli.fabric.durable.DurableFormat.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.fabric.api.BuildOptions;
import io.lazuli.fabric.api.BuildOrigin;
import io.lazuli.fabric.deployment.BuildLedger;
import io.lazuli.fabric.deployment.DeploymentEvent;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The stored form of what deployments keep about builds, by the rules of {@link DurableFormat}. Others store nothing of it. */
final class BuildFormat {

    private BuildFormat() {}

    static void write(ObjectNode json, DeploymentEvent.BuildsChanged event) {
        writeLedger(json, event.ledger());
        writeOrigin(json, event.origin());
    }

    static DeploymentEvent.BuildsChanged changed(JsonNode json) {
        return new DeploymentEvent.BuildsChanged(readLedger(field(json, "builds")), origin(json));
    }

    static void writeLedger(ObjectNode parent, BuildLedger ledger) {
        BuildOptions options = ledger.options();
        ObjectNode variables = parent.putObject("builds").put("highestBuild", ledger.highestBuild())
                .put("fenceRevision", ledger.fenceRevision()).put("build", options.build()).put("command", options.command())
                .put("heroku", options.heroku()).putObject("variables");
        if (!options.dockerfile().isEmpty()) {
            parent.withObjectProperty("builds").put("dockerfile", options.dockerfile());
        }
        new TreeMap<>(options.variables()).forEach((name, variable) ->
                variables.putObject(name).put("source", variable.source().name()).put("text", variable.text()));
    }

    static Optional<BuildLedger> ledger(JsonNode parent) {
        return Optional.ofNullable(parent.get("builds")).map(BuildFormat::readLedger);
    }

    private static BuildLedger readLedger(JsonNode json) {
        Map<String, BuildOptions.Variable> variables = new TreeMap<>();
        field(json, "variables").properties().forEach(variable -> variables.put(variable.getKey(), new BuildOptions.Variable(
                BuildOptions.Source.valueOf(text(variable.getValue(), "source")), text(variable.getValue(), "text"))));
        BuildOptions options = new BuildOptions(
                field(json, "build").asBoolean(), text(json, "command"), field(json, "heroku").asBoolean(), variables,
                json.path("dockerfile").asText());
        return new BuildLedger(options, (int) number(json, "highestBuild"), number(json, "fenceRevision"));
    }

    static void writeOrigin(ObjectNode json, BuildOrigin origin) {
        if (origin.exists()) {
            json.put("build", origin.number()).put("commit", origin.commit());
        }
    }

    static BuildOrigin origin(JsonNode json) {
        return new BuildOrigin(json.path("build").asInt(), json.path("commit").asText());
    }
}
