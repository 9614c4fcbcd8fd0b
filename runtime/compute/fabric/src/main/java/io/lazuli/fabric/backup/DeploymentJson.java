package io.lazuli.fabric.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.backup.Item;
import io.lazuli.api.backup.ItemKind;
import io.lazuli.fabric.api.BuildOrigin;
import io.lazuli.fabric.api.HistoryEntry;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.api.SavedDeployment;
import io.lazuli.fabric.durable.AddedJobFormat;
import io.lazuli.kernel.config.Secrets;
import io.lazuli.spec.role.SecretRef;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A deployment's item. Settings that look secret are only named in its properties; their values are in its secrets. */
public final class DeploymentJson {

    private static final Pattern SETTING =
            Pattern.compile("[^.]+\\." + Pattern.quote(Overrides.SETTINGS) + "(.*)", Pattern.DOTALL);
    /** An earlier release would restore the site without its password, but refuses a version that lacks {@code values}. */
    private static final String VALUES_WITH_PASSWORD = "valuesWithPassword";
    private static final String MAINTENANCE = "maintenance";
    private static final String VERSIONS_WITH_NETWORK = "versionsWithNetwork";
    private static final String VERSIONS_WITH_IMAGES = "versionsWithImages";
    private static final String VERSIONS_WITH_BUILDS = "versionsWithBuilds";
    private static final String VERSIONS_WITH_GATEWAY = "versionsWithGateway";
    private static final String VERSIONS_WITH_JOBS = "versionsWithJobs";
    private static final String VERSIONS_WITH_UNRELEASED = "versionsWithUnreleased";

    private DeploymentJson() {}

    /** @param saved empty for state that a removed deployment has left */
    public static Item item(String name, Optional<SavedDeployment> saved) {
        ObjectNode properties = JsonNodeFactory.instance.objectNode();
        ObjectNode secrets = JsonNodeFactory.instance.objectNode();
        ArrayNode versions = properties.putArray("versions");
        saved.ifPresent(deployment -> {
            properties.put("createdAt", Instant.ofEpochMilli(deployment.createdAtMillis()).toString());
            deployment.versions().forEach(version -> write(versions.addObject(), secrets, version));
            BuildOptionsJson.write(properties, secrets, deployment.buildOptions());
            AddedJobFormat.write(properties, deployment.addedJobs());
            if (deployment.maintenance()) {
                properties.put(MAINTENANCE, true);
            }
            Stream.concat(deployment.buildOptions().secretNames().stream(), deployment.versions().stream()
                            .flatMap(version -> version.overrides().secretRefs().stream()).map(SecretRef::name))
                    .distinct().sorted().forEach(secret -> properties.withArrayProperty(Item.SECRETS).add(secret));
            deployment.databases().forEach(database -> properties.withArrayProperty(Item.DATABASES).add(database));
            deployment.missingSettings().forEach(versions.get(versions.size() - 1).<ArrayNode>withArray("secretSettings")::add);
        });
        return new Item(ItemKind.DEPLOYMENT, "", name, properties, secrets, "");
    }

    /** A release without the networks of projects ignores unknown fields, but refuses an item that lacks {@code versions}. */
    static void keepFromEarlierReleases(Item item) {
        item.properties().set(VERSIONS_WITH_NETWORK, item.properties().remove("versions"));
    }

    /** The same for a release without images. */
    static void keepFromReleasesWithoutImages(Item item) {
        item.properties().set(VERSIONS_WITH_IMAGES, item.properties().remove(fieldOfVersions(item)));
    }

    /** The same for a release without builds and Heroku's rules. */
    static void keepFromReleasesWithoutBuilds(Item item) {
        item.properties().set(VERSIONS_WITH_BUILDS, item.properties().remove(fieldOfVersions(item)));
    }

    /** The same for a release below the format level {@code GATEWAY}. It must come after those above. */
    static void keepFromReleasesWithoutGatewayRules(Item item) {
        item.properties().set(VERSIONS_WITH_GATEWAY, item.properties().remove(fieldOfVersions(item)));
    }

    /** The same for a release without added jobs. It must come after those above. */
    static void keepFromReleasesWithoutAddedJobs(Item item) {
        item.properties().set(VERSIONS_WITH_JOBS, item.properties().remove(fieldOfVersions(item)));
    }

    /** An earlier release refuses the item then. It would start the version without its jobs. This must come last. */
    static void markUnreleased(Item item) {
        item.properties().set(VERSIONS_WITH_UNRELEASED, item.properties().remove(fieldOfVersions(item)));
    }

    private static String fieldOfVersions(Item item) {
        return Stream.of(VERSIONS_WITH_UNRELEASED, VERSIONS_WITH_JOBS, VERSIONS_WITH_GATEWAY, VERSIONS_WITH_BUILDS,
                VERSIONS_WITH_IMAGES, VERSIONS_WITH_NETWORK).filter(item.properties()::has).findAny().orElse("versions");
    }

    private static void write(ObjectNode json, ObjectNode secrets, HistoryEntry version) {
        json.put("version", version.version()).put("cause", version.cause().name().toLowerCase(Locale.ROOT))
                .put("at", Instant.ofEpochMilli(version.atMillis()).toString()).put("package", version.packageDigest())
                .put("complete", version.overrides().complete());
        if (version.origin().exists()) {
            json.put("build", version.origin().number()).put("commit", version.origin().commit());
        }
        ObjectNode values = json.putObject(version.overrides().password().isPresent() ? VALUES_WITH_PASSWORD : "values");
        ArrayNode secretSettings = json.putArray("secretSettings");
        new TreeMap<>(version.overrides().values()).forEach((key, value) -> {
            Matcher setting = SETTING.matcher(key);
            if (setting.matches() && Secrets.isSecret(setting.group(1), value)) {
                secretSettings.add(key);
                secrets.withObjectProperty(Integer.toString(version.version())).put(key, value);
            } else {
                values.put(key, value);
            }
        });
    }

    /** Without the earlier versions whose secrets were left out: a rollback would run them without. */
    static Optional<SavedDeployment> saved(Item item, String requestId) {
        List<HistoryEntry> versions = new ArrayList<>();
        List<String> missing = new ArrayList<>();
        for (JsonNode json : item.properties().required(fieldOfVersions(item))) {
            if (!missing.isEmpty()) {
                versions.removeLast();
                missing.clear();
            }
            int number = json.required("version").asInt();
            Map<String, String> values = new TreeMap<>();
            JsonNode plain = json.required(json.has(VALUES_WITH_PASSWORD) ? VALUES_WITH_PASSWORD : "values");
            Stream.of(plain, item.secrets().path(Integer.toString(number)))
                    .forEach(some -> some.properties().forEach(value -> values.put(value.getKey(), value.getValue().asText())));
            json.required("secretSettings").forEach(key -> missing.add(key.asText()));
            missing.removeAll(values.keySet());
            versions.add(new HistoryEntry(
                    number, HistoryEntry.Cause.valueOf(json.required("cause").asText().toUpperCase(Locale.ROOT)),
                    json.required("package").asText(), new Overrides(values, json.required("complete").asBoolean()),
                    List.of(requestId), millis(json.required("at")), HistoryEntry.Outcome.SUCCEEDED, "")
                    .withOrigin(new BuildOrigin(json.path("build").asInt(), json.path("commit").asText())));
        }
        if (item.properties().has(VERSIONS_WITH_UNRELEASED)) {
            versions.add(versions.removeLast()
                    .ended(HistoryEntry.Outcome.FAILED, "its jobs had not succeeded when the backup was made"));
        }
        return versions.isEmpty() ? Optional.empty()
                : Optional.of(new SavedDeployment(millis(item.properties().required("createdAt")), versions, missing, List.of(),
                        BuildOptionsJson.read(item), item.properties().path(MAINTENANCE).asBoolean(),
                        AddedJobFormat.read(item.properties())));
    }

    private static long millis(JsonNode time) {
        return Instant.parse(time.asText()).toEpochMilli();
    }
}
