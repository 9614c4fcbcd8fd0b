package io.lazuli.fabric.routes;

import io.lazuli.api.ApiException;
import io.lazuli.api.Call;
import io.lazuli.api.Empty;
import io.lazuli.api.Resource;
import io.lazuli.api.Routes;
import io.lazuli.api.project.ProjectApi;
import io.lazuli.fabric.project.ProjectService;
import io.lazuli.fabric.project.WildcardRules;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** What the API does with projects. Their list is not narrowed to the project that a request names. */
public record ProjectRoutes(ProjectService projects) {

    public void addTo(Routes routes) {
        FabricErrors.addTo(routes);
        routes.serve(ProjectApi.LIST, (request, call) -> projects.on(call).list().thenApply(ProjectApi.Projects::new));
        routes.serve(ProjectApi.SHOW, request -> projects.show(request.project()));
        routes.serve(ProjectApi.CREATE, (request, call) -> {
            call.note("sandbox " + request.sandbox() + network(request.sandbox(), request.network()));
            return changed(request.project(),
                    call.attempt().map(attempt -> projects.create(request, attempt)).orElseGet(() -> projects.create(request)));
        });
        routes.serve(ProjectApi.CHANGE, (request, call) -> {
            call.note(((request.sandbox() == null ? "" : "sandbox " + request.sandbox())
                    + network(request.sandbox(), request.network())
                    + (request.maxInstances() == null ? "" : " instances " + request.maxInstances())
                    + (request.maxMemoryMib() == null ? "" : " MiB " + request.maxMemoryMib())
                    + (request.maxVolumesMib() == null ? "" : " volumes MiB " + request.maxVolumesMib())
                    + (request.maxDatabases() == null ? "" : " databases " + request.maxDatabases())
                    + (request.maxDatabasesMib() == null ? "" : " databases MiB " + request.maxDatabasesMib())
                    + (request.maxImagesMib() == null ? "" : " images MiB " + request.maxImagesMib())
                    + (request.maxSnapshotsMib() == null ? "" : " snapshots MiB " + request.maxSnapshotsMib())).strip());
            return changed(request.project(), projects.change(request));
        });
        routes.serve(ProjectApi.REMOVE, (request, call) -> {
            call.note(request.deleteData() ? "with its data" : "");
            return projects.remove(request.project(), request.deleteData()).thenApply(Empty::after);
        });
        routes.serve(ProjectApi.GRANT_WILDCARD, (request, call) ->
                changed(request.project(), projects.grantWildcard(request.project(), wildcard(request, call))));
        routes.serve(ProjectApi.REVOKE_WILDCARD, (request, call) -> changed(request.project(),
                projects.revokeWildcard(request.project(), wildcard(request, call)).thenApply(revoked -> List.of())));
        routes.serve(ProjectApi.MOVE_DEPLOYMENT,
                (request, call) -> projects.on(call).moveDeployment(request.name(), target(request.to(), call)));
        routes.serve(ProjectApi.MOVE_ACCOUNT,
                (request, call) -> projects.on(call).moveAccount(request.account(), target(request.to(), call)));
    }

    private CompletionStage<ProjectApi.Changed> changed(String project, CompletionStage<List<String>> change) {
        return change.thenCompose(warnings -> projects.show(project).thenApply(shown -> new ProjectApi.Changed(shown, warnings)));
    }

    /** The words for the audit log. It refuses a network without a sandbox. */
    private static String network(Boolean sandbox, Boolean network) {
        if (Boolean.FALSE.equals(sandbox) && Boolean.TRUE.equals(network)) {
            throw ApiException.invalid("a project needs the sandbox to have its own network");
        }
        return network == null ? "" : " network " + network;
    }

    private static String wildcard(ProjectApi.OfWildcard request, Call call) {
        String wildcard = WildcardRules.parse(request.domain());
        call.actsOn(Resource.project(request.project()), request.project());
        call.note(wildcard);
        return wildcard;
    }

    private static String target(String to, Call call) {
        if (to == null) {
            throw ApiException.invalid("'to' must name the project that gets it");
        }
        call.note("to project " + to);
        return to;
    }
}
