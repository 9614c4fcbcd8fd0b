package io.lazuli.fabric.routes;

import io.lazuli.api.ApiException;
import io.lazuli.api.Call;
import io.lazuli.api.Empty;
import io.lazuli.api.Routes;
import io.lazuli.api.project.ProjectApi;
import io.lazuli.fabric.project.ProjectService;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** What the API does with projects. Their list is not narrowed to the project that a request names. */
public record ProjectRoutes(ProjectService projects) {

    public void addTo(Routes routes) {
        FabricErrors.addTo(routes);
        routes.serve(ProjectApi.LIST, (request, call) -> projects.on(call).list().thenApply(ProjectApi.Projects::new));
        routes.serve(ProjectApi.SHOW, request -> projects.show(request.project()));
        routes.serve(ProjectApi.CREATE, (request, call) -> {
            call.note("sandbox " + request.sandbox());
            return changed(request.project(),
                    call.attempt().map(attempt -> projects.create(request, attempt)).orElseGet(() -> projects.create(request)));
        });
        routes.serve(ProjectApi.CHANGE, (request, call) -> {
            call.note(((request.sandbox() == null ? "" : "sandbox " + request.sandbox())
                    + (request.maxInstances() == null ? "" : " instances " + request.maxInstances())
                    + (request.maxMemoryMib() == null ? "" : " MiB " + request.maxMemoryMib())).strip());
            return changed(request.project(), projects.change(request));
        });
        routes.serve(ProjectApi.REMOVE, (request, call) -> {
            call.note(request.deleteData() ? "with its data" : "");
            return projects.remove(request.project(), request.deleteData()).thenApply(Empty::after);
        });
        routes.serve(ProjectApi.MOVE_DEPLOYMENT,
                (request, call) -> projects.on(call).moveDeployment(request.name(), target(request.to(), call)));
        routes.serve(ProjectApi.MOVE_ACCOUNT,
                (request, call) -> projects.on(call).moveAccount(request.account(), target(request.to(), call)));
    }

    private CompletionStage<ProjectApi.Changed> changed(String project, CompletionStage<List<String>> change) {
        return change.thenCompose(warnings -> projects.show(project).thenApply(shown -> new ProjectApi.Changed(shown, warnings)));
    }

    private static String target(String to, Call call) {
        if (to == null) {
            throw ApiException.invalid("'to' must name the project that gets it");
        }
        call.note("to project " + to);
        return to;
    }
}
