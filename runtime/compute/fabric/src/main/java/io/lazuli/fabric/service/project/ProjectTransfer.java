package io.lazuli.fabric.service.project;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.Name;
import io.lazuli.api.Resource;
import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.BackupException.Reason;
import io.lazuli.api.backup.Entry;
import io.lazuli.api.backup.Item;
import io.lazuli.api.backup.ItemKind;
import io.lazuli.api.backup.Page;
import io.lazuli.api.backup.RestoreOptions;
import io.lazuli.api.backup.TransferJson;
import io.lazuli.fabric.backup.FabricCalls;
import io.lazuli.fabric.project.ProjectEntry;
import io.lazuli.fabric.project.ProjectTable;
import io.lazuli.fabric.project.RuleList;
import io.lazuli.fabric.project.StoredProjects;
import io.lazuli.fabric.project.WildcardRules;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.service.backup.FrozenRows;
import io.lazuli.service.backup.PropertiesTransfer;
import io.lazuli.service.network.ProjectNetwork;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Projects, each an item without entries. The default project has one only if it was changed. */
record ProjectTransfer(CloudProjects projects, ProjectChanges changes, WildcardGrants wildcards) implements PropertiesTransfer {

    private static final int PAGE_PROJECTS = 100;
    /** An earlier version needs this property. It refuses an item that has it under the other name, and so drops no quota. */
    private static final String MAX_INSTANCES = "maxInstances";
    private static final String MAX_INSTANCES_WITH_STORAGE = "maxInstancesWithStorage";

    @Override
    public boolean isInUse(FrozenRows rows) {
        return !stored(rows).isEmpty();
    }

    @Override
    public Page<Item> items(FrozenRows rows, String account, String cursor) {
        List<Item> items = stored(rows).stream().filter(entry -> entry.name().compareTo(cursor) > 0).limit(PAGE_PROJECTS)
                .map(entry -> new Item(ItemKind.PROJECT, "", entry.name(), properties(entry), TransferJson.object(), ""))
                .toList();
        return new Page<>(items, items.size() < PAGE_PROJECTS ? "" : items.getLast().name());
    }

    /**
     * Shared ports are saved with their deployments. A network implies the sandbox. Without that field an earlier version refuses
     * the item, which it would otherwise restore on the shared network.
     */
    static ObjectNode properties(ProjectEntry entry) {
        ObjectNode json = ProjectTable.json(entry.withRules(entry.rules().withShared(List.of())));
        if (entry.hasStorageQuotas()) {
            json.set(MAX_INSTANCES_WITH_STORAGE, json.remove(MAX_INSTANCES));
        }
        return entry.network() ? json.remove(List.of("sandbox")) : json;
    }

    private static List<ProjectEntry> stored(FrozenRows rows) {
        return StoredProjects.frozen(rows).listed().stream().filter(entry -> !entry.equals(ProjectEntry.DEFAULT)).toList();
    }

    /** A project that is still to get the saved limits counts as absent, so that a restore does not skip it. */
    @Override
    public boolean exists(Item item) {
        return present(FabricCalls.await(projects.table()), item.name())
                .filter(entry -> kept(entry, entry(item)).equals(entry)).isPresent();
    }

    private static Optional<ProjectEntry> present(ProjectTable table, String name) {
        return table.find(name).filter(entry -> !entry.equals(ProjectEntry.DEFAULT));
    }

    @Override
    public void check(Item item, RestoreOptions options) {
        if (!projects.stored().level().hasReached(FormatLevel.TEAMS)) {
            throw new BackupException(Reason.FAILED, "not all nodes know projects; upgrade them first");
        }
        ProjectEntry saved = entry(item);
        FabricCalls.await(projects.table().thenRun(() -> changes.requireLevel(saved)));
        // A machine that lacks a tool keeps nobody from the data. The instances wait for it.
        if (saved.network()) {
            FabricCalls.await(changes.networks().examineCluster().thenApply(verdict -> verdict.required(saved.name())));
        } else if (saved.hasNetworkSettings()) {
            FabricCalls.await(changes.networks().requireLevel());
        }
        if (!saved.publicPorts().isEmpty()) {
            FabricCalls.await(changes.networks().requireGrantLevel());
        }
        ProjectTable table = FabricCalls.await(projects.table().thenApply(now -> restored(now, saved, options)));
        if (getsWildcards(saved, options)) {
            FabricCalls.await(wildcards.requireFree(saved.name(), saved.wildcards()));
        }
        if (table.get(saved.name()).sandbox()) {
            FabricCalls.await(projects.inventory().thenAccept(inventory -> inventory.requireSandboxable(saved.name())));
        }
        String account = table.get(saved.name()).account();
        Optional<String> owner = account.isEmpty() ? Optional.empty() : FabricCalls.await(projects.accounts().of(account));
        if (owner.isPresent() && !owner.get().equals(saved.name())) {
            throw new BackupException(Reason.FAILED, "project '" + saved.name() + "' needs the account '" + account
                    + "', which project '" + owner.get() + "' has here; delete that account first");
        }
    }

    @Override
    public void write(String handle, List<Entry> entries) {
        if (!entries.isEmpty()) {
            throw new BackupException(Reason.FAILED, "a project has no entries");
        }
    }

    @Override
    public void finish(String handle, Item item, RestoreOptions options) {
        ProjectEntry saved = entry(item);
        UnaryOperator<ProjectTable> restore = table -> restored(table, saved, options);
        if (getsWildcards(saved, options)) {
            FabricCalls.await(wildcards.grantBy(restore, saved.name(), saved.wildcards()));
        } else {
            FabricCalls.await(projects.stored().change(restore));
        }
        if (saved.hasNetworkSettings()) {
            FabricCalls.await(changes.networks().noteUse().thenCompose(noted -> changes.networks().apply())
                    .thenCompose(applied -> projects.inventory()).thenCompose(inventory -> changes.align(inventory, Set.of())));
        }
    }

    private boolean getsWildcards(ProjectEntry saved, RestoreOptions options) {
        return !saved.wildcards().isEmpty()
                && (options.replace() || present(FabricCalls.await(projects.table()), saved.name()).isEmpty());
    }

    /**
     * A project that exists keeps its account, and also its settings unless they are to be replaced. It never loses its sandbox,
     * its network, a wildcard or a port, which also serve code that the backup does not know.
     */
    private static ProjectTable restored(ProjectTable table, ProjectEntry saved, RestoreOptions options) {
        if (table.find(saved.name()).isEmpty()) {
            return table.added(saved);
        }
        boolean keeps = present(table, saved.name()).isPresent() && !options.replace();
        return table.changed(saved.name(), entry -> keeps ? kept(entry, saved) : replaced(entry, saved));
    }

    /** A project that was made anew gets the saved limits. In the saved project itself, an owner has lifted them on purpose. */
    private static ProjectEntry kept(ProjectEntry entry, ProjectEntry saved) {
        boolean mayBeNew = entry.createdAtMillis() != saved.createdAtMillis() || entry.name().equals(Resource.DEFAULT_PROJECT);
        return mayBeNew && (entry.network() || !saved.network()) ? entry.withRules(rules(entry.rules(), saved.rules())) : entry;
    }

    /** What an owner has set stays. */
    private static ProjectNetwork rules(ProjectNetwork present, ProjectNetwork saved) {
        return present.hasLimitsOf(ProjectNetwork.DEFAULT) ? saved.withShared(present.shared())
                : present.withEgress(present.egress().or(saved::egress));
    }

    private static ProjectEntry replaced(ProjectEntry entry, ProjectEntry saved) {
        return entry.with(entry.sandbox() || saved.sandbox(), saved.quotas()).withNetwork(entry.network() || saved.network())
                .withRules(rules(entry.rules(), saved.rules())).granted(saved.wildcards()).withStorage(saved.storage())
                .withPublicPorts(RuleList.with(entry.publicPorts(), saved.publicPorts()));
    }

    static ProjectEntry entry(Item item) {
        ObjectNode json = item.properties().deepCopy();
        if (json.has(MAX_INSTANCES_WITH_STORAGE)) {
            json.set(MAX_INSTANCES, json.get(MAX_INSTANCES_WITH_STORAGE));
        }
        ProjectEntry entry = ProjectTable.entry(Name.PROJECT.checked(item.name()), json);
        if (!entry.name().equals(Resource.DEFAULT_PROJECT)) {
            Name.ACCOUNT.checked(entry.account());
        }
        return entry.revoked(entry.wildcards()).granted(entry.wildcards().stream().map(WildcardRules::parse).toList());
    }
}
