package io.lazuli.fabric.durable;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.fabric.account.AccountBookState;
import io.lazuli.fabric.account.AccountEvent;
import io.lazuli.fabric.api.DurableRecord;
import io.lazuli.fabric.api.StoredState.Disposal;
import io.lazuli.fabric.controller.DirectoryEvent.DrainChanged;
import io.lazuli.fabric.controller.DirectoryEvent.EpochRaised;
import io.lazuli.fabric.controller.DirectoryEvent.NameForgotten;
import io.lazuli.fabric.controller.DirectoryEvent.NameRegistered;
import io.lazuli.fabric.controller.DirectoryState;
import io.lazuli.fabric.deployment.DeploymentEvent;
import io.lazuli.fabric.deployment.DeploymentEvent.Deployed;
import io.lazuli.fabric.deployment.DeploymentEvent.InstanceEndedNode;
import io.lazuli.fabric.deployment.DeploymentEvent.InstanceRestarted;
import io.lazuli.fabric.deployment.DeploymentEvent.RemovalRequested;
import io.lazuli.fabric.deployment.DeploymentEvent.Removed;
import io.lazuli.fabric.deployment.DeploymentEvent.Scaled;
import io.lazuli.fabric.deployment.DeploymentSnapshot;
import io.lazuli.fabric.deployment.DeploymentState;
import io.lazuli.fabric.deployment.EndedNode;
import io.lazuli.fabric.deployment.Version;
import io.lazuli.fabric.job.JobCoordinatorState;
import io.lazuli.fabric.job.JobEvent;
import io.lazuli.kernel.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The stored form of the fabric's records, field by field, so that no renaming in the code changes what is on disk.
 *
 * <p>Rules for changes: a new optional field is read with a default and keeps the version; any other change writes a
 * new version and goes on reading the old one. What an enum was written as is never renamed. An unknown manifest or a
 * missing field is an error: guessing would be data loss.
 */
final class DurableFormat {

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    static String manifest(DurableRecord record) {
        return switch (record) {
            case Deployed e -> "deployed/1";
            case DeploymentEvent.Restored e -> "restored/1";
            case DeploymentEvent.StoppedChanged e -> "stopped-changed/1";
            case DeploymentEvent.BuildsChanged e -> "builds-changed/1";
            case DeploymentEvent.TrafficChanged e -> "traffic-changed/1";
            case DeploymentEvent.AddedJobsChanged e -> "added-jobs-changed/1";
            case Scaled e -> "scaled/1";
            case DeploymentEvent.AutoScaled e -> "auto-scaled/1";
            case DeploymentEvent.RuleResumed e -> "rule-resumed/1";
            case DeploymentEvent.HoldChanged e -> "hold-changed/1";
            case InstanceRestarted e -> "instance-restarted/1";
            case InstanceEndedNode e -> "instance-ended-node/1";
            case DeploymentEvent.CopyDone e -> "copy-done/1";
            case RemovalRequested e -> "removal-requested/1";
            case Removed e -> "removed/1";
            case DeploymentEvent.TenancyChanged e -> "tenancy-changed/1";
            case DeploymentEvent.UpdateEvent e -> UpdateFormat.manifest(e);
            case DeploymentSnapshot s -> "deployment/1";
            case EpochRaised e -> "epoch-raised/1";
            case NameRegistered e -> "name-registered/1";
            case NameForgotten e -> "name-forgotten/1";
            case DrainChanged e -> "drain-changed/1";
            case DirectoryState s -> "directory/1";
            case AccountEvent e -> AccountFormat.manifest(e);
            case AccountBookState s -> "accounts/1";
            case JobEvent e -> JobFormat.manifest(e);
            case JobCoordinatorState s -> JobFormat.SNAPSHOT;
            default -> throw new IllegalArgumentException("no stored form for " + record.getClass());
        };
    }

    static ObjectNode toJson(DurableRecord record) {
        ObjectNode json = NODES.objectNode();
        switch (record) {
            case Deployed e -> {
                json.put("requestId", e.requestId()).put("packageDigest", e.packageDigest()).put("atMillis", e.atMillis());
                json.set("roles", RoleFormat.write(e.roles()));
                UpdateFormat.writeOverrides(json, e.overrides());
            }
            case DeploymentEvent.Restored e -> RestoreFormat.write(json, e);
            case DeploymentEvent.StoppedChanged e -> json.put("stopped", e.stopped()).put("atMillis", e.atMillis());
            case DeploymentEvent.BuildsChanged e -> BuildFormat.write(json, e);
            case DeploymentEvent.TrafficChanged e -> TrafficFormat.write(json.put("atMillis", e.atMillis()), e.traffic());
            case DeploymentEvent.AddedJobsChanged e -> AddedJobFormat.write(json.put("atMillis", e.atMillis()), e.jobs());
            case Scaled e -> {
                json.put("atMillis", e.atMillis());
                ObjectNode counts = json.putObject("counts");
                new TreeMap<>(e.counts()).forEach(counts::put);
            }
            case DeploymentEvent.AutoScaled e -> SizingFormat.write(json, e);
            case DeploymentEvent.RuleResumed e -> json.put("role", e.role()).put("atMillis", e.atMillis());
            case DeploymentEvent.HoldChanged e -> json.put("held", e.held()).put("atMillis", e.atMillis());
            case InstanceRestarted e -> json.put("role", e.role()).put("index", e.index()).put("atMillis", e.atMillis());
            case InstanceEndedNode e -> {
                write(json.put("role", e.role()).put("index", e.index()), new EndedNode(e.node(), e.atMillis(), e.filledDisk()));
                if (e.generation() != 0) {
                    json.put("generation", e.generation());
                }
            }
            case DeploymentEvent.CopyDone e -> UpdateFormat.writeDone(json, e.copy());
            case DeploymentEvent.UpdateEvent e -> UpdateFormat.write(json, e);
            case RemovalRequested e -> disposal(json.put("atMillis", e.atMillis()), e.disposal());
            case Removed e -> json.put("atMillis", e.atMillis());
            case DeploymentEvent.TenancyChanged e -> TenancyFormat.write(json.put("atMillis", e.atMillis()), e.tenancy());
            case DeploymentSnapshot s -> deployment(json, s.state());
            case EpochRaised e -> json.put("epoch", e.epoch());
            case NameRegistered e -> json.put("name", e.name()).put("packageDigest", e.packageDigest())
                    .put("registration", e.registration()).put("atMillis", e.atMillis());
            case NameForgotten e -> json.put("name", e.name()).put("registration", e.registration());
            case DrainChanged e -> json.put("node", e.node().value()).put("drained", e.drained());
            case DirectoryState s -> directory(json, s);
            case AccountEvent e -> AccountFormat.write(json, e);
            case AccountBookState s -> AccountFormat.write(json, s);
            case JobEvent e -> JobFormat.write(json, e);
            case JobCoordinatorState s -> JobFormat.write(json, s);
            default -> throw new IllegalArgumentException("no stored form for " + record.getClass());
        }
        return json;
    }

    static DurableRecord fromJson(String manifest, ObjectNode json) {
        return switch (manifest) {
            case "deployed/1" -> new Deployed(
                    text(json, "requestId"), text(json, "packageDigest"), RoleFormat.read(field(json, "roles")),
                    number(json, "atMillis"), UpdateFormat.overrides(json));
            case "restored/1" -> RestoreFormat.restored(json);
            case "stopped-changed/1" ->
                    new DeploymentEvent.StoppedChanged(field(json, "stopped").asBoolean(), number(json, "atMillis"));
            case "builds-changed/1" -> BuildFormat.changed(json);
            case "traffic-changed/1" -> new DeploymentEvent.TrafficChanged(TrafficFormat.traffic(json), number(json, "atMillis"));
            case "added-jobs-changed/1" ->
                    new DeploymentEvent.AddedJobsChanged(AddedJobFormat.read(json), number(json, "atMillis"));
            case "scaled/1" -> new Scaled(counts(field(json, "counts")), number(json, "atMillis"));
            case "auto-scaled/1" -> SizingFormat.autoScaled(json);
            case "rule-resumed/1" -> new DeploymentEvent.RuleResumed(text(json, "role"), number(json, "atMillis"));
            case "hold-changed/1" -> new DeploymentEvent.HoldChanged(field(json, "held").asBoolean(), number(json, "atMillis"));
            case "instance-restarted/1" ->
                    new InstanceRestarted(text(json, "role"), (int) number(json, "index"), number(json, "atMillis"));
            case "instance-ended-node/1" -> new InstanceEndedNode(
                    text(json, "role"), (int) number(json, "index"), text(json, "node"), number(json, "atMillis"),
                    json.path("generation").asLong(), json.path("filledDisk").asBoolean());
            case "copy-done/1" -> new DeploymentEvent.CopyDone(UpdateFormat.done(json));
            case "removal-requested/1" -> new RemovalRequested(number(json, "atMillis"), disposal(json));
            case "removed/1" -> new Removed(number(json, "atMillis"));
            case "tenancy-changed/1" -> new DeploymentEvent.TenancyChanged(TenancyFormat.tenancy(json), number(json, "atMillis"));
            case "deployment/1" -> new DeploymentSnapshot(deployment(json));
            case "epoch-raised/1" -> new EpochRaised(number(json, "epoch"));
            case "name-registered/1" -> new NameRegistered(
                    text(json, "name"), text(json, "packageDigest"), number(json, "registration"), number(json, "atMillis"));
            case "name-forgotten/1" -> new NameForgotten(text(json, "name"), number(json, "registration"));
            case "drain-changed/1" -> new DrainChanged(new NodeId(text(json, "node")), field(json, "drained").asBoolean());
            case "directory/1" -> directory(json);
            default -> {
                if (manifest.startsWith(AccountFormat.PREFIX)) {
                    yield AccountFormat.read(manifest, json);
                }
                if (manifest.startsWith(UpdateFormat.PREFIX)) {
                    yield UpdateFormat.read(manifest, json);
                }
                if (manifest.startsWith(JobFormat.PREFIX)) {
                    yield JobFormat.read(manifest, json);
                }
                throw unknown(manifest);
            }
        };
    }

    static IllegalArgumentException unknown(String manifest) {
        return new IllegalArgumentException("the journal holds a fabric record '" + manifest + "' that this version does not know");
    }

    private static void deployment(ObjectNode json, DeploymentState s) {
        json.put("phase", s.phase().name()).put("revision", s.revision()).put("name", s.name()).put("requestId", s.requestId())
                .put("packageDigest", s.packageDigest()).put("createdAtMillis", s.createdAtMillis())
                .put("deployedRevision", s.deployedRevision());
        instances(json, s.current());
        UpdateFormat.writeVersions(json, s.versions());
        disposal(json, s.disposal());
        RestoreFormat.writeStopped(json, s);
        TenancyFormat.writeTenure(json, s);
        SizingFormat.writeAutoscaling(json, s.autoscaling());
        s.builds().ifPresent(ledger -> BuildFormat.writeLedger(json, ledger));
        TrafficFormat.write(json, s.traffic());
        AddedJobFormat.write(json, s.addedJobs());
    }

    private static void disposal(ObjectNode json, Disposal disposal) {
        if (disposal != Disposal.KEEP) {
            json.put("disposal", disposal.name());
        }
    }

    private static Disposal disposal(ObjectNode json) {
        return Disposal.valueOf(json.path("disposal").asText(Disposal.KEEP.name()));
    }

    /** The roles of a version, and what has happened to their instances. */
    static void instances(ObjectNode json, Version s) {
        json.set("roles", RoleFormat.write(s.roles()));
        ObjectNode restarts = json.putObject("restarts");
        new TreeMap<>(s.generations()).forEach(restarts::put);
        if (!s.endedNodes().isEmpty()) {
            ObjectNode endedNodes = json.putObject("endedNodes");
            new TreeMap<>(s.endedNodes()).forEach((instance, nodes) -> {
                ArrayNode array = endedNodes.putArray(instance);
                nodes.forEach(ended -> write(array.addObject(), ended));
            });
        }
    }

    private static void write(ObjectNode json, EndedNode ended) {
        json.put("node", ended.node()).put("atMillis", ended.atMillis());
        if (ended.filledDisk()) {
            json.put("filledDisk", true);
        }
    }

    static Map<String, Long> generations(JsonNode json) {
        Map<String, Long> restarts = new TreeMap<>();
        field(json, "restarts").properties().forEach(restart -> restarts.put(restart.getKey(), restart.getValue().asLong()));
        return restarts;
    }

    private static DeploymentState deployment(ObjectNode json) {
        return new DeploymentState(
                DeploymentState.Phase.valueOf(text(json, "phase")), number(json, "revision"), text(json, "name"), text(json, "requestId"),
                text(json, "packageDigest"), number(json, "createdAtMillis"), number(json, "deployedRevision"),
                RoleFormat.read(field(json, "roles")), generations(json), endedNodes(json.path("endedNodes")),
                json.has("versions") ? UpdateFormat.versions(json.get("versions")) : null, disposal(json),
                json.path("stopped").asBoolean(), RestoreFormat.missingSettings(json), TenancyFormat.tenure(json),
                SizingFormat.autoscaling(json), BuildFormat.ledger(json), TrafficFormat.traffic(json), AddedJobFormat.read(json));
    }

    /** Optional: there are none in most deployments, and in none that an older version has written. */
    static Map<String, List<EndedNode>> endedNodes(JsonNode object) {
        Map<String, List<EndedNode>> endedNodes = new TreeMap<>();
        object.properties().forEach(instance -> {
            List<EndedNode> nodes = new ArrayList<>();
            instance.getValue().forEach(ended -> nodes.add(
                    new EndedNode(text(ended, "node"), number(ended, "atMillis"), ended.path("filledDisk").asBoolean())));
            endedNodes.put(instance.getKey(), List.copyOf(nodes));
        });
        return endedNodes;
    }

    private static void directory(ObjectNode json, DirectoryState s) {
        json.put("epoch", s.epoch()).put("registrations", s.registrations());
        ArrayNode entries = json.putArray("entries");
        new TreeMap<>(s.entries()).forEach((name, entry) -> entries.addObject().put("name", name)
                .put("packageDigest", entry.packageDigest()).put("registration", entry.registration())
                .put("registeredAtMillis", entry.registeredAtMillis()));
        new TreeSet<>(s.drainedNodes()).forEach(node -> json.withArrayProperty("drainedNodes").add(node.value()));
    }

    private static DirectoryState directory(ObjectNode json) {
        Map<String, DirectoryState.Entry> entries = new TreeMap<>();
        field(json, "entries").forEach(entry -> entries.put(text(entry, "name"), new DirectoryState.Entry(
                text(entry, "packageDigest"), number(entry, "registration"), number(entry, "registeredAtMillis"))));
        Set<NodeId> drainedNodes = new TreeSet<>();
        json.path("drainedNodes").forEach(node -> drainedNodes.add(new NodeId(node.asText())));
        return new DirectoryState(number(json, "epoch"), number(json, "registrations"), entries, drainedNodes);
    }

    private static Map<String, Integer> counts(JsonNode object) {
        Map<String, Integer> counts = new TreeMap<>();
        object.properties().forEach(count -> counts.put(count.getKey(), count.getValue().asInt()));
        return counts;
    }

    static JsonNode field(JsonNode json, String name) {
        JsonNode value = json.get(name);
        if (value == null) {
            throw new IllegalArgumentException("a fabric record in the journal lacks its field '" + name + "'");
        }
        return value;
    }

    static String text(JsonNode json, String name) {
        return field(json, name).asText();
    }

    static long number(JsonNode json, String name) {
        JsonNode value = field(json, name);
        if (!value.isIntegralNumber()) {
            throw new IllegalArgumentException("a fabric record in the journal has '" + value + "' as its " + name);
        }
        return value.longValue();
    }

    private DurableFormat() {}
}
