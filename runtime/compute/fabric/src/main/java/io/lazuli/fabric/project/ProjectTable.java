package io.lazuli.fabric.project;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.Resource;
import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.api.Quotas;
import io.lazuli.fabric.project.ProjectEntry.Phase;
import io.lazuli.service.documents.Documents;
import io.lazuli.service.network.NetworkPolicy;
import io.lazuli.service.network.ProjectNetwork;
import io.lazuli.service.network.ProjectNetwork.SharedPort;
import io.lazuli.service.projects.StorageQuotas;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** All projects, as their one document holds them. Pure. A refusal is a {@link FabricException}. */
public record ProjectTable(SortedMap<String, ProjectEntry> entries, CloudNetwork network) {

    /** The name of the document. */
    public static final String DOCUMENT = "projects";
    public static final int MAX_PROJECTS = 500;
    /** Of all projects together. A shared port takes up to 240 bytes of the document. */
    public static final int MAX_SHARED_PORTS = 2_000;
    /** The same for their egress and opened lists, whose entries take up to 60 bytes. */
    public static final int MAX_DESTINATIONS = 5_000;
    /** The rest of the document is for the marks of removals, which take about 40 bytes each. */
    static final int MAX_SETTINGS_BYTES = Documents.MAX_BYTES - 4_096;

    /** Of a cloud that does not use projects. */
    public static final ProjectTable INITIAL = new ProjectTable(new TreeMap<>()).with(ProjectEntry.DEFAULT);

    public ProjectTable {
        entries = Collections.unmodifiableSortedMap(new TreeMap<>(entries));
    }

    public ProjectTable(SortedMap<String, ProjectEntry> entries) {
        this(entries, CloudNetwork.INITIAL);
    }

    public static ProjectTable of(Optional<String> document) {
        if (document.isEmpty()) {
            return INITIAL;
        }
        SortedMap<String, ProjectEntry> entries = new TreeMap<>();
        JsonNode root = StoredJson.parse(document.get());
        for (JsonNode json : root.required("projects")) {
            ProjectEntry entry = entry(json.required("name").asText(), json)
                    .in(Phase.valueOf(json.required("phase").asText()), json.required("removal").asText())
                    .createdBy(json.path("creation").asText());
            entries.put(entry.name(), entry);
        }
        return new ProjectTable(entries, NetworkJson.cloud(root.path("network")));
    }

    String text() {
        ObjectNode root = JsonNodeFactory.instance.objectNode();
        ArrayNode projects = root.putArray("projects");
        entries.values().forEach(entry -> {
            ObjectNode json =
                    json(entry).put("name", entry.name()).put("phase", entry.phase().name()).put("removal", entry.removal());
            projects.add(entry.creation().isEmpty() ? json : json.put("creation", entry.creation()));
        });
        if (!network.equals(CloudNetwork.INITIAL)) {
            root.set("network", NetworkJson.json(network));
        }
        return root.toString();
    }

    /** Fails if it has grown beyond its document, which the limits of the single lists do not rule out. A removal always fits. */
    void requireRoomAfter(ProjectTable before) {
        int bytes = settingsBytes();
        if (bytes > MAX_SETTINGS_BYTES && bytes > before.settingsBytes()) {
            throw new FabricException(FabricErrorCode.QUOTA_EXCEEDED, "the settings of all projects together may take "
                    + MAX_SETTINGS_BYTES + " bytes; first remove a project, or some quotas, grants or network rules");
        }
    }

    private int settingsBytes() {
        SortedMap<String, ProjectEntry> unmarked = new TreeMap<>(entries);
        unmarked.replaceAll((name, entry) -> entry.in(Phase.OPEN, ""));
        return new ProjectTable(unmarked, network).text().getBytes(StandardCharsets.UTF_8).length;
    }

    /** The fields that backups hold too. */
    public static ObjectNode json(ProjectEntry entry) {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("account", entry.account()).put("sandbox", entry.sandbox())
                .put("maxInstances", entry.quotas().maxInstances()).put("maxMemoryMib", entry.quotas().maxMemoryMib())
                .put("createdAtMillis", entry.createdAtMillis());
        if (entry.quotas().maxVolumesMib() != 0) {
            json.put("maxVolumesMib", entry.quotas().maxVolumesMib());
        }
        if (entry.hasStorageQuotas()) {
            StorageQuotas storage = entry.storage();
            json.putObject("storage").put("databases", storage.maxDatabases()).put("databasesMib", storage.maxDatabasesMib())
                    .put("imagesMib", storage.maxImagesMib()).put("snapshotsMib", storage.maxSnapshotsMib());
        }
        if (entry.hasNetworkSettings()) {
            json.set("network", NetworkJson.json(entry.rules()).put("on", entry.network()));
        }
        entry.wildcards().forEach(wildcard -> json.withArray("wildcards").add(wildcard));
        entry.publicPorts().forEach(range -> json.withArray("publicPorts").add(range.toString()));
        return json;
    }

    public static ProjectEntry entry(String name, JsonNode json) {
        boolean network = json.path("network").path("on").asBoolean();
        List<String> wildcards = new ArrayList<>();
        json.path("wildcards").forEach(wildcard -> wildcards.add(wildcard.asText()));
        return ProjectEntry.open(name, json.required("account").asText(), network || json.required("sandbox").asBoolean(),
                new Quotas(json.required("maxInstances").asInt(), json.required("maxMemoryMib").asLong(),
                        json.path("maxVolumesMib").asLong()),
                json.required("createdAtMillis").asLong()).withStorage(storageQuotas(json.path("storage")))
                .withNetwork(network).withRules(NetworkJson.rules(json.path("network"))).granted(wildcards)
                .withPublicPorts(NetworkJson.publicPorts(json));
    }

    private static StorageQuotas storageQuotas(JsonNode json) {
        return new StorageQuotas(json.path("databases").asInt(), json.path("databasesMib").asLong(),
                json.path("imagesMib").asLong(), json.path("snapshotsMib").asLong());
    }

    public NetworkPolicy networkPolicy() {
        Map<Boolean, Map<String, ProjectNetwork>> byOwnNetwork = listed().stream().collect(
                Collectors.partitioningBy(ProjectEntry::network, Collectors.toMap(ProjectEntry::name, ProjectEntry::rules)));
        return new NetworkPolicy(network.publicPorts(), network.closed(), byOwnNetwork.get(true), byOwnNetwork.get(false));
    }

    /** Whether storing it needs the format level {@code NETWORKS}. */
    boolean hasNetworkSettings() {
        return !network.equals(CloudNetwork.INITIAL) || entries.values().stream().anyMatch(ProjectEntry::hasNetworkSettings);
    }

    public ProjectTable withNetwork(CloudNetwork other) {
        return new ProjectTable(entries, other);
    }

    public ProjectTable withoutShared(Predicate<SharedPort> ended) {
        SortedMap<String, ProjectEntry> changed = new TreeMap<>(entries);
        changed.replaceAll((name, entry) ->
                entry.withRules(entry.rules().withShared(entry.rules().shared().stream().filter(ended.negate()).toList())));
        return new ProjectTable(changed, network);
    }

    /** Those that are not removed, sorted by name. */
    public List<ProjectEntry> listed() {
        return entries.values().stream().filter(entry -> entry.phase() != Phase.REMOVED).toList();
    }

    public Optional<ProjectEntry> find(String name) {
        return Optional.ofNullable(entries.get(name)).filter(entry -> entry.phase() != Phase.REMOVED);
    }

    public ProjectEntry get(String name) {
        return find(name).orElseThrow(() -> new FabricException(FabricErrorCode.PROJECT_NOT_FOUND,
                "there is no project named '" + name + "'; 'lazuli project list' shows the projects"));
    }

    /** The project, if it may get a deployment now. */
    public ProjectEntry getOpen(String name) {
        ProjectEntry entry = get(name);
        if (entry.phase() != Phase.OPEN) {
            throw new FabricException(FabricErrorCode.UNAVAILABLE, "somebody is removing project '" + name + "'; try again");
        }
        return entry;
    }

    public ProjectTable added(ProjectEntry entry) {
        String name = entry.name();
        if (!entry.creation().isEmpty() && find(name).filter(found -> found.creation().equals(entry.creation())).isPresent()) {
            return this;
        }
        if (entries.containsKey(name)) {
            throw new FabricException(FabricErrorCode.PROJECT_ALREADY_EXISTS, find(name).isPresent()
                    ? "a project named '" + name + "' exists already"
                    : "the storage of the removed project '" + name + "' is still being deleted; try again later");
        }
        if (entries.size() >= MAX_PROJECTS) {
            throw new FabricException(FabricErrorCode.TOO_MANY_PROJECTS,
                    "there are " + MAX_PROJECTS + " projects already, which is the limit; remove one first");
        }
        entries.values().stream().filter(other -> other.account().equals(entry.account())).findAny().ifPresent(other -> {
            throw new FabricException(FabricErrorCode.ACCOUNT_ALREADY_EXISTS, "'" + entry.account()
                    + "' is the account of project '" + other.name() + "'; name another one with --account");
        });
        return with(entry);
    }

    public ProjectTable changed(String name, UnaryOperator<ProjectEntry> change) {
        return with(change.apply(get(name)));
    }

    public ProjectTable changedRules(String name, UnaryOperator<ProjectNetwork> change) {
        return changed(name, entry -> entry.withRules(change.apply(entry.rules())));
    }

    /** From now on the project gets nothing new, so that the removal can see what it owns. */
    public ProjectTable closing(String name, String removal) {
        if (name.equals(Resource.DEFAULT_PROJECT)) {
            throw new FabricException(FabricErrorCode.INVALID_NAME, "the project '" + name + "' cannot be removed");
        }
        return changed(name, entry -> entry.in(Phase.CLOSING, removal));
    }

    /** Ends the closing, unless it has been ended or taken over since. No port stays shared with a removed project. */
    public ProjectTable closed(String name, String removal, Phase next) {
        return find(name).filter(entry -> entry.removal().equals(removal)).map(entry -> with(entry.in(next, ""))
                .withoutShared(port -> next == Phase.REMOVED && port.withProject().equals(name))).orElse(this);
    }

    /** Frees the name of a removed project. */
    public ProjectTable without(ProjectEntry removed) {
        SortedMap<String, ProjectEntry> changed = new TreeMap<>(entries);
        changed.remove(removed.name(), removed);
        return new ProjectTable(changed, network);
    }

    private ProjectTable with(ProjectEntry entry) {
        WildcardRules.requireGrantable(this, entry);
        PublicPortRules.requireGrantable(this, entry);
        SortedMap<String, ProjectEntry> changed = new TreeMap<>(entries);
        changed.put(entry.name(), entry);
        requireAtMost(MAX_SHARED_PORTS, "shared ports", changed.values(), rules -> rules.shared().size());
        requireAtMost(MAX_DESTINATIONS, "destinations in their network rules", changed.values(),
                rules -> rules.opened().size() + rules.egress().map(List::size).orElse(0));
        return new ProjectTable(changed, network);
    }

    private static void requireAtMost(int limit, String what, Collection<ProjectEntry> all, ToIntFunction<ProjectNetwork> count) {
        if (all.stream().map(ProjectEntry::rules).mapToInt(count).sum() > limit) {
            throw new FabricException(FabricErrorCode.NETWORK_REFUSED,
                    "all projects together may have " + limit + " " + what + "; remove some first");
        }
    }
}
