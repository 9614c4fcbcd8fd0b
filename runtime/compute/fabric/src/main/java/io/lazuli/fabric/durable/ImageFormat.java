package io.lazuli.fabric.durable;

import static io.lazuli.fabric.durable.DurableFormat.field;
import static io.lazuli.fabric.durable.DurableFormat.number;
import static io.lazuli.fabric.durable.DurableFormat.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.spec.role.ImageHealth;
import io.lazuli.spec.role.ImageOptions;
import io.lazuli.spec.role.ImageProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The stored form of {@link ImageOptions}, within a role's options. A role that uses none of them stores nothing. */
final class ImageFormat {

    private ImageFormat() {}

    static void writeOptions(ObjectNode options, ImageOptions image) {
        if (image.equals(ImageOptions.NONE)) {
            return;
        }
        ObjectNode json = options.putObject("image").put("reference", image.reference()).put("digest", image.digest())
                .put("webPort", image.webPort()).put("anyPort", image.anyPort()).put("filesDigest", image.filesDigest());
        new TreeMap<>(image.manifests()).forEach(json.putObject("manifests")::put);
        new TreeMap<>(image.files()).forEach(json.putObject("files")::put);
        image.aliases().forEach(json.putArray("aliases")::add);
        image.dependsOn().forEach(json.putArray("dependsOn")::add);
        image.startsAfter().forEach(json.putArray("startsAfter")::add);
        write(json.putObject("process"), image.process());
        write(json.putObject("health"), image.health());
    }

    static ImageOptions options(JsonNode options) {
        JsonNode json = options.get("image");
        return json == null ? ImageOptions.NONE : new ImageOptions(
                text(json, "reference"), text(json, "digest"), byName(json, "manifests"), (int) number(json, "webPort"),
                process(field(json, "process")), health(field(json, "health")), byName(json, "files"),
                field(json, "anyPort").asBoolean(), words(json, "aliases"), words(json, "dependsOn"), words(json, "startsAfter"),
                text(json, "filesDigest"));
    }

    private static void write(ObjectNode json, ImageProcess process) {
        json.put("replacesEntrypoint", process.replacesEntrypoint()).put("workingDirectory", process.workingDirectory())
                .put("user", process.user()).put("stopSignal", process.stopSignal());
        process.entrypoint().forEach(json.putArray("entrypoint")::add);
    }

    private static ImageProcess process(JsonNode json) {
        return new ImageProcess(field(json, "replacesEntrypoint").asBoolean(), words(json, "entrypoint"),
                text(json, "workingDirectory"), text(json, "user"), text(json, "stopSignal"));
    }

    private static void write(ObjectNode json, ImageHealth health) {
        json.put("disabled", health.disabled()).put("intervalMillis", health.intervalMillis())
                .put("timeoutMillis", health.timeoutMillis()).put("startPeriodMillis", health.startPeriodMillis())
                .put("retries", health.retries());
        health.command().forEach(json.putArray("command")::add);
    }

    private static ImageHealth health(JsonNode json) {
        return new ImageHealth(field(json, "disabled").asBoolean(), words(json, "command"), number(json, "intervalMillis"),
                number(json, "timeoutMillis"), number(json, "startPeriodMillis"), (int) number(json, "retries"));
    }

    private static List<String> words(JsonNode json, String name) {
        List<String> words = new ArrayList<>();
        field(json, name).forEach(word -> words.add(word.asText()));
        return words;
    }

    static Map<String, String> byName(JsonNode json, String name) {
        Map<String, String> values = new TreeMap<>();
        field(json, name).properties().forEach(entry -> values.put(entry.getKey(), entry.getValue().asText()));
        return values;
    }
}
