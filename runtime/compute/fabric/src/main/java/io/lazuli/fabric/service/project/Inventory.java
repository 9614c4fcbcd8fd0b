package io.lazuli.fabric.service.project;

import io.lazuli.api.Resource;
import io.lazuli.api.View;
import io.lazuli.api.project.ProjectApi;
import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.api.Holding;
import io.lazuli.fabric.api.Holding.ClaimState;
import io.lazuli.fabric.project.ProjectEntry;
import io.lazuli.fabric.project.ProjectTable;
import io.lazuli.fabric.project.PublicPortRules;
import io.lazuli.fabric.volume.Volume;
import io.lazuli.fabric.volume.VolumeShares;
import io.lazuli.service.projects.StorageKind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The projects and what they own. Pure.
 *
 * @param accounts the project of each, so also {@code databases}
 */
record Inventory(ProjectTable table, List<Holding> holdings, Map<String, String> accounts, Map<String, String> databases) {

    private static final int MAX_NAMED = 5;

    Stream<Holding> holdingsOf(String project) {
        return holdings.stream().filter(holding -> holding.project().equals(project));
    }

    Stream<String> accountsOf(String project) {
        return accounts.keySet().stream().filter(account -> accounts.get(account).equals(project));
    }

    private Stream<String> databasesOf(String project) {
        return databases.keySet().stream().filter(database -> databases.get(database).equals(project));
    }

    /** Empty if the caller sees neither the project nor anything in it. */
    Optional<ProjectApi.Project> describe(
            ProjectEntry entry, String account, View view, List<Volume> volumes, StorageSurvey storage) {
        String name = entry.name();
        List<String> deployments = seen(deployments(name, ClaimState.DEPLOYED), Resource::deployment, name, view);
        List<String> removed = seen(deployments(name, ClaimState.REMOVED), Resource::deployment, name, view);
        List<String> ownAccounts = seen(accountsOf(name), Resource::account, name, view);
        List<String> ownDatabases = seen(databasesOf(name), Resource::database, name, view);
        boolean whole = view.sees(Resource.project(name), name);
        if (!whole && deployments.isEmpty() && removed.isEmpty() && ownAccounts.isEmpty() && ownDatabases.isEmpty()) {
            return Optional.empty();
        }
        ProjectApi.Quota instances =
                new ProjectApi.Quota(holdingsOf(name).mapToLong(Holding::instances).sum(), entry.quotas().maxInstances());
        ProjectApi.Quota memoryMib =
                new ProjectApi.Quota(holdingsOf(name).mapToLong(Holding::memoryMib).sum(), entry.quotas().maxMemoryMib());
        ProjectApi.Quota volumesMib =
                new ProjectApi.Quota(VolumeShares.totalMib(name, volumes, holdings), entry.quotas().maxVolumesMib());
        Function<StorageKind, ProjectApi.Quota> stored = kind -> whole ? storage.quota(entry, kind).orElse(null) : null;
        return Optional.of(new ProjectApi.Project(name, account, entry.sandbox(), entry.createdAtMillis(), deployments, removed,
                ownAccounts, ownDatabases, whole ? instances : null, whole ? memoryMib : null, entry.network(),
                whole && (volumesMib.used() > 0 || volumesMib.limit() > 0) ? volumesMib : null,
                whole && !entry.wildcards().isEmpty() ? entry.wildcards() : null,
                stored.apply(StorageKind.DATABASE_COUNT), stored.apply(StorageKind.DATABASE_BYTES),
                stored.apply(StorageKind.IMAGE_BYTES), stored.apply(StorageKind.SNAPSHOT_BYTES)));
    }

    /** Why the project cannot be removed, if it owns anything beside its own account. */
    Optional<String> obstacleToRemoval(ProjectEntry entry) {
        String name = entry.name();
        List<String> owned = Stream.concat(
                holdingsOf(name).map(holding -> (holding.standing() == ClaimState.REMOVED ? "the name of the removed " : "")
                        + "deployment " + holding.name()),
                accountsOf(name).filter(account -> !account.equals(entry.account())).map(account -> "account " + account))
                .sorted().toList();
        List<String> ownDatabases = databasesOf(name).sorted().map(database -> "database " + database).toList();
        if (owned.isEmpty() && !ownDatabases.isEmpty()) {
            return Optional.of("project '" + name + "' still owns " + some(ownDatabases)
                    + "; 'lazuli database delete' deletes one with its data");
        }
        return owned.isEmpty() ? Optional.empty() : Optional.of("project '" + name + "' still owns " + some(owned)
                + "; move them to another project, or remove them with 'lazuli rm NAME --purge' and 'lazuli account delete'");
    }

    /** @throws FabricException if the project has a role that cannot run in a sandbox */
    void requireSandboxable(String project) {
        List<String> inNode = holdingsOf(project).filter(Holding::runsInNode).map(Holding::name).toList();
        if (!inNode.isEmpty()) {
            throw new FabricException(FabricErrorCode.SANDBOX_IMPOSSIBLE, "roles with isolation = node cannot run in a "
                    + "sandbox; first update, move or remove " + some(inNode));
        }
    }

    /** @throws FabricException if a deployment of the project has a volume that only a sandbox can mount */
    void requireNoNeedOfSandbox(String project) {
        List<String> needing = holdingsOf(project).filter(Holding::needsSandbox).map(Holding::name).sorted().toList();
        if (!needing.isEmpty()) {
            throw new FabricException(FabricErrorCode.SANDBOX_IMPOSSIBLE, "volumes outside their package need the sandbox of "
                    + "project '" + project + "'; first update, move or remove " + some(needing));
        }
    }

    /** For deployments that lose their sandbox. A volume that was given as {@code /app/storage} is stored as {@code storage}. */
    static List<String> warningsOfAppPaths(Stream<Holding> holdings) {
        List<String> names = holdings.filter(holding -> !holding.volumes().isEmpty()).map(Holding::name).sorted().toList();
        return names.isEmpty() ? List.of() : List.of("without a sandbox, no volume of " + some(names) + " is shown below /app,"
                + " except in an image; a program that writes to a path such as /app/storage must use the relative path");
    }

    /** @throws FabricException if a deployment of the project cannot run on the shared network */
    void requireNoNeedOfNetwork(String project) {
        List<String> needing = holdingsOf(project).filter(Holding::needsNetwork).map(Holding::name).sorted().toList();
        if (!needing.isEmpty()) {
            throw new FabricException(FabricErrorCode.NETWORK_REFUSED, "roles with ports, private or client-networks need the "
                    + "network of project '" + project + "', and so its sandbox; first update, move or remove " + some(needing));
        }
    }

    /** Whether a move takes code or state out of the limits of a network. Limits that a recovery has lost equal no others. */
    boolean leavesLimits(String deployment, String from, ProjectEntry to) {
        Optional<ProjectEntry> source = table.find(from);
        if (holdingsOf(from).anyMatch(one -> one.name().equals(deployment) && one.hasImage())
                && source.filter(entry -> to.rules().hasLimitsOf(entry.rules())).isEmpty()) {
            return true;
        }
        return source.filter(ProjectEntry::network).map(entry -> !to.network() || !to.rules().hasLimitsOf(entry.rules()))
                .orElseGet(() -> holdingsOf(from)
                        .anyMatch(one -> one.tenancy().network() && (source.isEmpty() || one.standing() == ClaimState.DEPLOYED)));
    }

    /** @throws FabricException if the changed table forbids a port that a deployment may publish today, and does */
    void requirePublishedAllowed(ProjectTable changed) {
        List<String> lost = holdings.stream().flatMap(holding -> holding.publicPorts().stream()
                .filter(port -> PublicPortRules.refusal(table, holding.project(), port).isEmpty()
                        && PublicPortRules.refusal(changed, holding.project(), port).isPresent())
                .map(port -> port + " of '" + holding.name() + "' in project '" + holding.project() + "'")).sorted().toList();
        if (!lost.isEmpty()) {
            throw new FabricException(FabricErrorCode.NETWORK_REFUSED, "the change would take away the public port " + some(lost)
                    + "; leave what is published to its project, or first update or remove what publishes it");
        }
    }

    static String some(List<String> things) {
        return String.join(", ", things.stream().limit(MAX_NAMED).toList())
                + (things.size() > MAX_NAMED ? " and " + (things.size() - MAX_NAMED) + " more" : "");
    }

    private Stream<String> deployments(String project, ClaimState claimState) {
        return holdingsOf(project).filter(holding -> holding.standing() == claimState).map(Holding::name);
    }

    private static List<String> seen(Stream<String> names, Function<String, Resource> kind, String project, View view) {
        return names.filter(name -> view.sees(kind.apply(name), project)).sorted().toList();
    }
}
