package io.lazuli.fabric.service.project;

import io.lazuli.api.Resource;
import io.lazuli.fabric.account.AccountOwners;
import io.lazuli.fabric.api.FabricService;
import io.lazuli.fabric.api.Holding;
import io.lazuli.fabric.api.Tenure;
import io.lazuli.fabric.project.ProjectEntry;
import io.lazuli.fabric.project.ProjectTable;
import io.lazuli.fabric.project.StoredProjects;
import io.lazuli.fabric.volume.VolumeLookup;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.service.databases.DatabaseOwners;
import io.lazuli.service.projects.Ownership;
import io.lazuli.service.projects.Project;
import io.lazuli.service.projects.Projects;
import io.lazuli.service.projects.StorageGauge;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Reads projects from their document, and what they own from its writers. It keeps nothing.
 *
 * @param homeAccount the one that the roles of the default project get
 * @param gauges is asked at each call, because some services start later
 */
record CloudProjects(StoredProjects stored, FabricService fabric, AccountOwners accounts, DatabaseOwners databases,
        String homeAccount, VolumeLookup volumes, Supplier<List<StorageGauge>> gauges) implements Projects {

    @Override
    public CompletionStage<List<Project>> list() {
        return table().thenApply(table -> table.listed().stream()
                .map(entry -> new Project(entry.name(), accountOf(entry), entry.sandbox(), entry.createdAtMillis(),
                        entry.phase() != ProjectEntry.Phase.OPEN)).toList());
    }

    CompletionStage<ProjectTable> table() {
        return stored.level().hasReached(FormatLevel.TEAMS) ? stored.read()
                : CompletableFuture.completedStage(ProjectTable.INITIAL);
    }

    String accountOf(ProjectEntry entry) {
        return entry.account().isEmpty() ? homeAccount : entry.account();
    }

    @Override
    public CompletionStage<Optional<String>> of(Resource resource) {
        return switch (resource.kind()) {
            case CLOUD -> CompletableFuture.completedStage(Optional.empty());
            case PROJECT -> CompletableFuture.completedStage(Optional.of(resource.name()));
            case DEPLOYMENT -> fabric.tenure(resource.name()).thenApply(Tenure::project);
            case ACCOUNT -> accounts.of(resource.name());
            case DATABASE -> databases.all().thenApply(all -> Optional.ofNullable(all.get(resource.name())));
        };
    }

    @Override
    public CompletionStage<Ownership> ownership() {
        return fabric.holdings().thenCombine(accounts.all(), (holdings, ofAccounts) -> {
            Map<Resource, String> owners = new HashMap<>();
            holdings.stream().filter(holding -> holding.standing() != Holding.ClaimState.ARRIVING)
                    .forEach(holding -> owners.put(Resource.deployment(holding.name()), holding.project()));
            ofAccounts.forEach((account, project) -> owners.put(Resource.account(account), project));
            return owners;
        }).thenCombine(databases.all(), (owners, ofDatabases) -> {
            ofDatabases.forEach((database, project) -> owners.put(Resource.database(database), project));
            return new Ownership(owners);
        });
    }

    /** The requests that call it are limited, and so are its threads. */
    CompletionStage<StorageSurvey> survey(List<ProjectEntry> entries) {
        return CompletableFuture.supplyAsync(() -> StorageSurvey.of(entries, gauges.get()), Thread::startVirtualThread);
    }

    /** All projects with what they own. */
    CompletionStage<Inventory> inventory() {
        CompletionStage<Map<String, String>> ofAccounts = accounts.all();
        CompletionStage<List<Holding>> ofDeployments = fabric.holdings();
        CompletionStage<Map<String, String>> ofDatabases = databases.all();
        return table().thenCompose(table -> ofDeployments.thenCompose(holdings -> ofAccounts.thenCombine(ofDatabases,
                (accountOwners, databaseOwners) -> new Inventory(table, holdings, accountOwners, databaseOwners))));
    }
}
