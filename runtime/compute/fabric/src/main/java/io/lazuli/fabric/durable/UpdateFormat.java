package io.lazuli.fabric.durable;

import static io.lazuli.fabric.durable.DurableFormat.field;
import static io.lazuli.fabric.durable.DurableFormat.number;
import static io.lazuli.fabric.durable.DurableFormat.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.fabric.api.HistoryEntry;
import io.lazuli.fabric.api.Overrides;
import io.lazuli.fabric.api.UpdatePolicy;
import io.lazuli.fabric.api.UpdateStage;
import io.lazuli.fabric.deployment.DeploymentEvent.FirstStartNoted;
import io.lazuli.fabric.deployment.DeploymentEvent.NewEventTypeNoted;
import io.lazuli.fabric.deployment.DeploymentEvent.ReadyRolesNoted;
import io.lazuli.fabric.deployment.DeploymentEvent.StagedDiscarded;
import io.lazuli.fabric.deployment.DeploymentEvent.UpdateEnded;
import io.lazuli.fabric.deployment.DeploymentEvent.UpdateEvent;
import io.lazuli.fabric.deployment.DeploymentEvent.UpdateHalted;
import io.lazuli.fabric.deployment.DeploymentEvent.UpdateKept;
import io.lazuli.fabric.deployment.DeploymentEvent.UpdateMoved;
import io.lazuli.fabric.deployment.DeploymentEvent.UpdateReversed;
import io.lazuli.fabric.deployment.DeploymentEvent.UpdateStarted;
import io.lazuli.fabric.deployment.DoneCopy;
import io.lazuli.fabric.deployment.FirstStart;
import io.lazuli.fabric.deployment.Update;
import io.lazuli.fabric.deployment.Version;
import io.lazuli.fabric.deployment.Versions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The stored form of updates and versions, by the rules of {@link DurableFormat}. */
final class UpdateFormat {

    static final String PREFIX = "update-";

    private UpdateFormat() {}

    static String manifest(UpdateEvent event) {
        return switch (event) {
            case UpdateStarted e -> "update-started/1";
            case UpdateMoved e -> "update-moved/1";
            case UpdateReversed e -> "update-reversed/1";
            case UpdateEnded e -> "update-ended/1";
            case NewEventTypeNoted e -> "update-event-type-noted/1";
            case UpdateHalted e -> "update-halted/1";
            case StagedDiscarded e -> "update-discarded/1";
            case FirstStartNoted e -> "update-first-start-noted/1";
            case ReadyRolesNoted e -> "update-ready-roles-noted/1";
            case UpdateKept e -> "update-kept/1";
        };
    }

    static void write(ObjectNode json, UpdateEvent event) {
        switch (event) {
            case UpdateStarted e -> {
                json.put("requestId", e.requestId()).put("atMillis", e.atMillis());
                writeOverrides(json, e.currentOverrides());
                writeDataOfVersion(json, e.dataOfVersion());
                writeUpdate(json.putObject("update"), e.update());
            }
            case UpdateMoved e -> json.put("stage", e.stage().name()).put("step", e.step());
            case UpdateReversed e -> {
                json.put("error", e.error()).put("requestId", e.requestId());
                e.step().ifPresent(step -> json.put("step", step));
            }
            case UpdateEnded e -> { }
            case NewEventTypeNoted e -> json.put("className", e.className());
            case UpdateHalted e -> json.put("error", e.error());
            case StagedDiscarded e -> { }
            case FirstStartNoted e -> json.put("error", e.error());
            case ReadyRolesNoted e -> writeReadyRoles(json, e.readyRoles());
            case UpdateKept e -> writeReadyRoles(json.put("error", e.error()), e.readyRoles());
        }
    }

    static UpdateEvent read(String manifest, JsonNode json) {
        return switch (manifest) {
            case "update-started/1" -> new UpdateStarted(
                    text(json, "requestId"), update(field(json, "update")), overrides(json), number(json, "atMillis"),
                    json.path("dataOfVersion").asInt());
            case "update-moved/1" -> new UpdateMoved(UpdateStage.valueOf(text(json, "stage")), (int) number(json, "step"));
            case "update-reversed/1" -> new UpdateReversed(
                    text(json, "error"), text(json, "requestId"), Optional.ofNullable(json.get("step")).map(JsonNode::asInt));
            case "update-ended/1" -> new UpdateEnded();
            case "update-event-type-noted/1" -> new NewEventTypeNoted(text(json, "className"));
            case "update-halted/1" -> new UpdateHalted(text(json, "error"));
            case "update-discarded/1" -> new StagedDiscarded();
            case "update-first-start-noted/1" -> new FirstStartNoted(text(json, "error"));
            case "update-ready-roles-noted/1" -> new ReadyRolesNoted(readyRoles(json));
            case "update-kept/1" -> new UpdateKept(text(json, "error"), readyRoles(json));
            default -> throw DurableFormat.unknown(manifest);
        };
    }

    private static void writeReadyRoles(ObjectNode owner, List<String> roles) {
        roles.forEach(owner.putArray("readyRoles")::add);
    }

    private static List<String> readyRoles(JsonNode owner) {
        return field(owner, "readyRoles").valueStream().map(JsonNode::asText).toList();
    }

    static void writeOverrides(ObjectNode owner, Overrides overrides) {
        if (!overrides.equals(Overrides.UNKNOWN)) {
            ObjectNode values = owner.putObject("overrides").put("complete", overrides.complete()).putObject("values");
            new TreeMap<>(overrides.values()).forEach(values::put);
        }
    }

    static Overrides overrides(JsonNode owner) {
        JsonNode json = owner.path("overrides");
        Map<String, String> values = new TreeMap<>();
        json.path("values").properties().forEach(value -> values.put(value.getKey(), value.getValue().asText()));
        return new Overrides(values, json.path("complete").asBoolean());
    }

    /** Nothing for a deployment that is as an earlier release left it. */
    static void writeVersions(ObjectNode owner, Versions versions) {
        if (versions.history().isEmpty() || (versions.history().size() == 1 && versions.number() == 1
                && versions.overrides().equals(Overrides.UNKNOWN) && versions.firstStart().isEmpty()
                && versions.done().isEmpty())) {
            return;
        }
        ObjectNode json = owner.putObject("versions").put("number", versions.number());
        writeOverrides(json, versions.overrides());
        versions.update().ifPresent(update -> writeUpdate(json.putObject("update"), update));
        versions.staged().ifPresent(staged -> writeVersion(json.putObject("staged"), staged));
        ArrayNode history = json.putArray("history");
        versions.history().forEach(entry -> writeEntry(history.addObject(), entry));
        versions.firstStart().ifPresent(first -> {
            ObjectNode own = json.putObject("firstStart");
            writeReadyRoles(own, first.readyRoles());
            first.unreleased().ifPresent(version -> writeVersion(own.putObject("unreleased"), version));
        });
        versions.done().forEach(copy -> writeDone(json.withArrayProperty("done").addObject(), copy));
    }

    static void writeDone(ObjectNode json, DoneCopy copy) {
        json.put("role", copy.role()).put("index", copy.index()).put("generation", copy.generation()).put("node", copy.node())
                .put("atMillis", copy.atMillis());
    }

    static DoneCopy done(JsonNode json) {
        return new DoneCopy(text(json, "role"), (int) number(json, "index"), number(json, "generation"), text(json, "node"),
                number(json, "atMillis"));
    }

    static Versions versions(JsonNode json) {
        List<HistoryEntry> history = new ArrayList<>();
        field(json, "history").forEach(entry -> history.add(entry(entry)));
        return new Versions(
                (int) number(json, "number"), overrides(json), Optional.ofNullable(json.get("update")).map(UpdateFormat::update),
                Optional.ofNullable(json.get("staged")).map(UpdateFormat::version), history,
                Optional.ofNullable(json.get("firstStart")).map(first -> new FirstStart(
                        readyRoles(first), Optional.ofNullable(first.get("unreleased")).map(UpdateFormat::version))),
                json.path("done").valueStream().map(UpdateFormat::done).toList());
    }

    static void writeEntry(ObjectNode json, HistoryEntry entry) {
        json.put("version", entry.version()).put("cause", entry.cause().name()).put("packageDigest", entry.packageDigest())
                .put("atMillis", entry.atMillis()).put("outcome", entry.outcome().name()).put("error", entry.error());
        entry.requestIds().forEach(json.putArray("requestIds")::add);
        writeOverrides(json, entry.overrides());
        writeDataOfVersion(json, entry.dataOfVersion());
        BuildFormat.writeOrigin(json, entry.origin());
    }

    private static void writeDataOfVersion(ObjectNode json, int version) {
        if (version != 0) {
            json.put("dataOfVersion", version);
        }
    }

    static HistoryEntry entry(JsonNode json) {
        List<String> requestIds = new ArrayList<>();
        field(json, "requestIds").forEach(id -> requestIds.add(id.asText()));
        return new HistoryEntry(
                (int) number(json, "version"), HistoryEntry.Cause.valueOf(text(json, "cause")), text(json, "packageDigest"),
                overrides(json), requestIds, number(json, "atMillis"), HistoryEntry.Outcome.valueOf(text(json, "outcome")),
                text(json, "error"), json.path("dataOfVersion").asInt(), BuildFormat.origin(json));
    }

    private static void writeUpdate(ObjectNode json, Update update) {
        UpdatePolicy policy = update.policy();
        json.put("cause", update.cause().name()).put("stage", update.stage().name()).put("step", update.step())
                .put("pauseAfterDomains", policy.pauseAfterDomains()).put("minReadyMillis", policy.minReadyMillis())
                .put("healthTimeoutMillis", policy.healthTimeoutMillis());
        writeVersion(json.putObject("target"), update.target());
        if (!update.newEventType().isEmpty()) {
            json.put("newEventType", update.newEventType()).put("halted", update.halted());
        }
    }

    private static Update update(JsonNode json) {
        UpdatePolicy policy = new UpdatePolicy(
                (int) number(json, "pauseAfterDomains"), number(json, "minReadyMillis"), number(json, "healthTimeoutMillis"));
        return new Update(HistoryEntry.Cause.valueOf(text(json, "cause")), version(field(json, "target")), policy,
                UpdateStage.valueOf(text(json, "stage")), (int) number(json, "step"), json.path("newEventType").asText(),
                json.path("halted").asBoolean());
    }

    private static void writeVersion(ObjectNode json, Version version) {
        json.put("number", version.number()).put("packageDigest", version.packageDigest())
                .put("deployedRevision", version.firstGeneration());
        DurableFormat.instances(json, version);
        writeOverrides(json, version.overrides());
    }

    private static Version version(JsonNode json) {
        return new Version(
                (int) number(json, "number"), text(json, "packageDigest"), RoleFormat.read(field(json, "roles")),
                overrides(json), number(json, "deployedRevision"), DurableFormat.generations(json),
                DurableFormat.endedNodes(json.path("endedNodes")));
    }
}
