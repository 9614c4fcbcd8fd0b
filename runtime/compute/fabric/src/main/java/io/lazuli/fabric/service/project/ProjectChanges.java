package io.lazuli.fabric.service.project;

import io.lazuli.api.Name;
import io.lazuli.api.Resource;
import io.lazuli.api.project.ProjectApi;
import io.lazuli.fabric.api.FabricAsking;
import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.api.Holding;
import io.lazuli.fabric.api.Quotas;
import io.lazuli.fabric.api.Requester;
import io.lazuli.fabric.project.ProjectEntry;
import io.lazuli.fabric.project.ProjectEntry.Phase;
import io.lazuli.fabric.project.StoredProjects;
import io.lazuli.fabric.service.ComputeNodes;
import io.lazuli.fabric.service.project.NetworkSupport.Verdict;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.service.IsolationGaps;
import io.lazuli.service.network.ProjectNetwork;
import io.lazuli.service.projects.StorageQuotas;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates, changes and removes projects. It keeps no state: a step that a crash has left out is made by repeating the request,
 * or by {@link ProjectReconciler}. Results are warnings for people.
 *
 * <pre>
 * create   make the account ▶ store the project
 * change   store it ▶ tell each deployment of a new sandbox or network
 * remove   close it ▶ look at what it owns ▶ store that it is removed ▶ forget its data, delete its account ▶ free the name
 * </pre>
 */
record ProjectChanges(
        CloudProjects projects, ComputeNodes nodes, AccountContents contents, IsolationGaps gaps, NetworkSupport networks) {

    private static final Logger LOG = LoggerFactory.getLogger(ProjectChanges.class);
    private static final int MIN_ACCOUNT_CHARS = 3;
    private static final int MAX_ACCOUNT_CHARS = 24;

    CompletionStage<List<String>> create(ProjectApi.Create request, String requestId) {
        StoredProjects stored = projects.stored();
        stored.requireLevel();
        long begunNanos = stored.clock().nanos();
        ProjectEntry entry = ProjectEntry.open(
                request.project(), Objects.requireNonNullElseGet(request.account(), () -> accountFor(request.project())),
                request.sandbox(), new Quotas(request.maxInstances(), request.maxMemoryMib(), request.maxVolumesMib()),
                stored.clock().epochMillis()).createdBy(requestId).withStorage(new StorageQuotas(
                        request.maxDatabases(), request.maxDatabasesMib(), request.maxImagesMib(), request.maxSnapshotsMib()));
        requireLevel(entry);
        return stored.read().thenApply(table -> table.added(entry))
                .thenCompose(possible -> projects.accounts().of(entry.account()))
                .thenCompose(owner -> {
                    if (owner.isPresent() && !owner.get().equals(entry.name())) {
                        throw new FabricException(FabricErrorCode.ACCOUNT_ALREADY_EXISTS, "project '" + entry.name()
                                + "' needs a new storage account, but '" + entry.account()
                                + "' exists already; name another one with --account");
                    }
                    return checkNodes(entry.sandbox(), "; or create the project with --no-sandbox");
                })
                .thenCompose(warnings -> projects.fabric().holdings()
                        .thenCompose(holdings -> add(entry, request, holdings, begunNanos))
                        .thenApply(ofNetwork -> withWarningsOf(entry, both(warnings, ofNetwork))));
    }

    /** A new project has holdings only if a recovery has lost its entry. They tell whether it had a network. */
    private CompletionStage<List<String>> add(ProjectEntry entry, ProjectApi.Create request, List<Holding> all, long begunNanos) {
        String name = entry.name();
        List<Holding> own = all.stream().filter(one -> one.project().equals(name)).toList();
        boolean wanted = entry.sandbox() && !Boolean.FALSE.equals(request.network());
        if (wanted && own.stream().anyMatch(one -> one.tenancy().network())) {
            return store(entry.withNetwork(true).withRules(ProjectNetwork.OFFLINE), List.of("project '" + name + "' keeps the "
                    + "network of its deployments, but its rules are lost, so its egress is none; see 'lazuli network egress'"));
        }
        return wanted && request.network() == null && !own.isEmpty()
                ? add(entry, request, Verdict.lacking("its deployments do; check what they must reach"))
                : examine(wanted, begunNanos).thenCompose(verdict ->
                        add(entry, request, request.network() == null ? verdict.settled(name) : verdict));
    }

    private CompletionStage<List<String>> add(ProjectEntry entry, ProjectApi.Create request, Verdict verdict) {
        String name = entry.name();
        boolean network = Objects.requireNonNullElse(request.network(), entry.sandbox() && verdict.obstacle().isEmpty());
        List<String> warnings = network ? verdict.required(name).warnings() : verdict.obstacle().stream()
                .map(cause -> "project '" + name + "' shares the network of the nodes, because " + cause
                        + "; then run 'lazuli project set " + name + " --network'").toList();
        return store(entry.withNetwork(network), warnings);
    }

    private CompletionStage<List<String>> store(ProjectEntry entry, List<String> warnings) {
        return projects.accounts().create(entry.account(), entry.name())
                .thenCompose(made -> projects.stored().change(table -> table.added(entry)))
                .thenCompose(table -> applied(entry.network(), warnings));
    }

    private CompletionStage<Verdict> examine(boolean wantsNetwork, long begunNanos) {
        return wantsNetwork ? networks.examine(() -> Duration.ofNanos(projects.stored().clock().nanos() - begunNanos))
                : CompletableFuture.completedStage(Verdict.NO_OBJECTION);
    }

    private CompletionStage<List<String>> applied(boolean network, List<String> warnings) {
        return networks.noteUse().thenCompose(noted ->
                network ? networks.announce().thenApply(told -> warnings) : CompletableFuture.completedStage(warnings));
    }

    private static List<String> both(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    /** The project's name, as far as an account can have it. */
    static String accountFor(String project) {
        String letters = project.replace("-", "");
        return Name.ACCOUNT.checked(letters.length() < MIN_ACCOUNT_CHARS ? letters + "data"
                : letters.substring(0, Math.min(letters.length(), MAX_ACCOUNT_CHARS)));
    }

    private List<String> withWarningsOf(ProjectEntry entry, List<String> ofNodes) {
        List<String> warnings = new ArrayList<>(ofNodes);
        if (!entry.sandbox()) {
            warnings.add("project '" + entry.name() + "' has no sandbox: its code runs as the nodes' user, so whoever "
                    + "operates it can own the cloud");
        }
        warnings.addAll(gaps.get().warnings());
        return warnings;
    }

    /** Fails if no compute node can run a sandbox, and warns of each that cannot. */
    private CompletionStage<List<String>> checkNodes(boolean sandbox, String remedy) {
        return !sandbox ? CompletableFuture.completedStage(List.of()) : nodes.sandboxProblems().thenApply(byNode -> {
            List<String> problems = byNode.entrySet().stream().filter(node -> !node.getValue().isEmpty())
                    .map(node -> node.getKey().value() + " cannot run a sandbox: " + node.getValue()).toList();
            if (byNode.isEmpty()) {
                return List.of("no compute node has told whether it can run a sandbox; instances wait for one that can");
            }
            if (problems.size() == byNode.size()) {
                throw new FabricException(FabricErrorCode.SANDBOX_IMPOSSIBLE, problems.getFirst() + remedy);
            }
            return problems.stream().map(problem -> problem + "; it gets no instances of this project").toList();
        });
    }

    CompletionStage<List<String>> change(ProjectApi.Change request) {
        projects.stored().requireLevel();
        String name = request.project();
        boolean restarts = request.sandbox() != null || request.network() != null;
        Set<String> released =
                Boolean.FALSE.equals(request.sandbox()) || Boolean.FALSE.equals(request.network()) ? Set.of(name) : Set.of();
        return projects.inventory().thenCompose(inventory -> check(inventory, request)).thenCompose(warnings -> projects.stored()
                .change(table -> table.changed(name, entry -> changed(entry, request)))
                .thenCompose(table -> !restarts ? CompletableFuture.completedStage(warnings)
                        : applied(table.get(name).network(), warnings).thenCompose(told -> projects.inventory())
                                .thenCompose(inventory -> align(inventory, released))
                                .thenApply(aligned -> withWarningsOf(table.get(name), warnings))));
    }

    private CompletionStage<List<String>> check(Inventory inventory, ProjectApi.Change request) {
        String name = request.project();
        ProjectEntry before = inventory.table().get(name);
        ProjectEntry after = changed(before, request);
        long begunNanos = projects.stored().clock().nanos();
        boolean getsSandbox = after.sandbox() && !before.sandbox();
        requireLevel(after);
        List<String> ofVolumes = new ArrayList<>();
        if (before.sandbox() && !after.sandbox()) {
            inventory.requireNoNeedOfSandbox(name);
            ofVolumes.addAll(Inventory.warningsOfAppPaths(inventory.holdingsOf(name)));
        }
        if (getsSandbox) {
            inventory.requireSandboxable(name);
        }
        if (before.network() && !after.network()) {
            inventory.requireNoNeedOfNetwork(name);
            return CompletableFuture.completedStage(both(ofVolumes, List.of(
                    "project '" + name + "' now shares the network of the nodes"
                    + (after.sandbox() ? "" : ", because its own needs the sandbox") + "; no network rule holds for its code")));
        }
        return checkNodes(getsSandbox, "").thenCompose(warnings -> examine(after.network() && !before.network(), begunNanos)
                .thenApply(verdict -> both(both(ofVolumes, warnings), verdict.required(name).warnings())));
    }

    /** A node of an earlier version would drop the quota when it stores the projects. */
    void requireLevel(ProjectEntry entry) {
        if (entry.hasStorageQuotas() && !projects.stored().level().hasReached(FormatLevel.SHARES)) {
            throw new FabricException(FabricErrorCode.UNAVAILABLE, "not every node of the cloud is known to support quotas of "
                    + "databases, images and snapshots; upgrade and start all nodes first");
        }
        if (entry.quotas().maxVolumesMib() != 0 && !projects.stored().level().hasReached(FormatLevel.VOLUMES)) {
            throw new FabricException(FabricErrorCode.UNAVAILABLE,
                    "not every node of the cloud is known to support a quota of volumes; upgrade and start all nodes first");
        }
    }

    private static ProjectEntry changed(ProjectEntry entry, ProjectApi.Change request) {
        ProjectEntry changed = entry.with(Objects.requireNonNullElse(request.sandbox(), entry.sandbox()), new Quotas(
                Objects.requireNonNullElse(request.maxInstances(), entry.quotas().maxInstances()),
                Objects.requireNonNullElse(request.maxMemoryMib(), entry.quotas().maxMemoryMib()),
                Objects.requireNonNullElse(request.maxVolumesMib(), entry.quotas().maxVolumesMib())))
                .withStorage(new StorageQuotas(
                        Objects.requireNonNullElse(request.maxDatabases(), entry.storage().maxDatabases()),
                        Objects.requireNonNullElse(request.maxDatabasesMib(), entry.storage().maxDatabasesMib()),
                        Objects.requireNonNullElse(request.maxImagesMib(), entry.storage().maxImagesMib()),
                        Objects.requireNonNullElse(request.maxSnapshotsMib(), entry.storage().maxSnapshotsMib())));
        return request.network() == null ? changed : changed.withNetwork(request.network());
    }

    /**
     * Gives each deployment the sandbox, the network and the account that its project has now. One that fails stops no other.
     *
     * @param released the projects whose deployments may lose their network. Only a request allows that, because a recovery may
     *     have lost the stored setting
     */
    CompletionStage<Void> align(Inventory inventory, Set<String> released) {
        return CompletableFuture.allOf(inventory.table().listed().stream().flatMap(entry -> inventory.holdingsOf(entry.name())
                        .filter(one -> one.standing() == Holding.ClaimState.DEPLOYED && !one.tenancy().equals(entry.tenancy()))
                        .filter(one -> entry.network() || !one.tenancy().network() || released.contains(entry.name()))
                        .map(one -> projects.fabric().as(Requester.within(entry.name())).setTenancy(one.name(), entry.tenancy())))
                .map(CompletionStage::toCompletableFuture).toArray(CompletableFuture<?>[]::new));
    }

    CompletionStage<Void> remove(String name, boolean deleteData) {
        StoredProjects stored = projects.stored();
        String removal = UUID.randomUUID().toString();
        // The first look spares a project that stays the time of being closed.
        return requireEmpty(name, deleteData).thenCompose(empty -> stored.change(table -> table.closing(name, removal)))
                .thenCompose(closed -> requireEmpty(name, deleteData).exceptionallyCompose(failure -> stored
                        .change(table -> table.closed(name, removal, Phase.OPEN))
                        .thenCompose(reopened -> CompletableFuture.failedStage(failure))))
                .thenCompose(empty -> stored.change(table -> table.closed(name, removal, Phase.REMOVED)))
                .thenCompose(table -> {
                    if (table.find(name).isPresent()) {
                        throw new FabricException(FabricErrorCode.UNAVAILABLE, "project '" + name + "' has changed; try again");
                    }
                    return table.entries().containsKey(name) ? clearAway(table.entries().get(name))
                            : CompletableFuture.<Void>completedStage(null);
                }).thenCompose(removed -> networks.noteUse());
    }

    private CompletionStage<Void> requireEmpty(String name, boolean deleteData) {
        return projects.inventory().thenCompose(inventory -> {
            ProjectEntry entry = inventory.table().closing(name, "").get(name);
            inventory.obstacleToRemoval(entry).ifPresent(obstacle -> {
                throw new FabricException(FabricErrorCode.PROJECT_NOT_EMPTY, obstacle);
            });
            return name.equals(inventory.accounts().get(entry.account())) ? contents.requireDeletable(entry, deleteData)
                    : CompletableFuture.completedStage(null);
        });
    }

    /** Deletes what a removed project has left. It never fails, because the upkeep repeats it until the name is free. */
    CompletionStage<Void> clearAway(ProjectEntry removed) {
        return projects.stored().forget(Resource.project(removed.name()))
                .thenCompose(forgotten -> projects.accounts().deleteWithProject(removed.account(), removed.name()))
                .thenCompose(deleting -> projects.accounts().all())
                .thenCompose(owners -> owners.containsValue(removed.name()) ? CompletableFuture.completedStage(null)
                        : projects.stored().change(table -> table.without(removed)))
                .handle((done, failure) -> {
                    if (failure != null) {
                        LOG.warn("the data of the removed project '{}' are not deleted yet: {}", removed.name(),
                                FabricAsking.rootMessage(failure));
                    }
                    return null;
                });
    }
}
