package io.lazuli.fabric.service.project;

import io.lazuli.api.Attempt;
import io.lazuli.api.Call;
import io.lazuli.api.Caller;
import io.lazuli.api.Resource;
import io.lazuli.api.View;
import io.lazuli.api.project.ProjectApi;
import io.lazuli.fabric.project.ProjectEntry;
import io.lazuli.fabric.project.ProjectService;
import io.lazuli.fabric.project.ProjectTable;
import io.lazuli.fabric.volume.Volume;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** The projects as one node offers them. */
record ClusterProjectService(CloudProjects projects, ProjectChanges changes, Moves moves, WildcardGrants wildcards, Caller caller)
        implements ProjectService {

    @Override
    public ProjectService on(Call call) {
        return new ClusterProjectService(projects, changes, moves, wildcards, call.caller());
    }

    @Override
    public CompletionStage<List<ProjectApi.Project>> list() {
        View view = new View(caller, Optional.empty(), Map.of());
        return describe(ProjectTable::listed, view);
    }

    @Override
    public CompletionStage<ProjectApi.Project> show(String project) {
        return describe(table -> List.of(table.get(project)), View.ALL).thenApply(List::getFirst);
    }

    private CompletionStage<List<ProjectApi.Project>> describe(Function<ProjectTable, List<ProjectEntry>> which, View view) {
        CompletionStage<List<Volume>> allVolumes = projects.volumes().all();
        return projects.inventory().thenCompose(inventory -> {
            List<ProjectEntry> entries = which.apply(inventory.table());
            List<ProjectEntry> whole =
                    entries.stream().filter(entry -> view.sees(Resource.project(entry.name()), entry.name())).toList();
            return projects.survey(whole).thenCombine(allVolumes, (storage, volumes) -> entries.stream()
                    .flatMap(entry -> inventory.describe(entry, projects.accountOf(entry), view, volumes, storage).stream())
                    .toList());
        });
    }

    @Override
    public CompletionStage<List<String>> create(ProjectApi.Create request) {
        return changes.create(request, "");
    }

    @Override
    public CompletionStage<List<String>> create(ProjectApi.Create request, Attempt attempt) {
        return changes.create(request, Long.toHexString(attempt.request()));
    }

    @Override
    public CompletionStage<List<String>> change(ProjectApi.Change request) {
        return changes.change(request);
    }

    @Override
    public CompletionStage<Void> remove(String project, boolean deleteData) {
        return changes.remove(project, deleteData);
    }

    @Override
    public CompletionStage<List<String>> grantWildcard(String project, String wildcard) {
        return wildcards.grant(project, wildcard);
    }

    @Override
    public CompletionStage<Void> revokeWildcard(String project, String wildcard) {
        return wildcards.revoke(project, wildcard);
    }

    @Override
    public CompletionStage<ProjectApi.Moved> moveDeployment(String name, String to) {
        return moves.deployment(name, to, caller);
    }

    @Override
    public CompletionStage<ProjectApi.Moved> moveAccount(String name, String to) {
        return moves.account(name, to, caller);
    }
}
