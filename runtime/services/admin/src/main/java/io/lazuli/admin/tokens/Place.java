package io.lazuli.admin.tokens;

import io.lazuli.api.Call;
import io.lazuli.api.Caller;
import io.lazuli.api.Permission;
import io.lazuli.api.Resource;
import io.lazuli.api.access.GrantScope;
import io.lazuli.service.projects.Project;
import io.lazuli.service.projects.Projects;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A scope that exists and in which the caller grants, and whether the code in it runs without a sandbox. */
record Place(Scope scope, boolean unconfined) {

    /** Tells the call what it acts on. Fails with 403 or 404. */
    static CompletionStage<Place> find(GrantScope wanted, Projects projects, Caller caller, Call call) {
        Resource resource = wanted.resource();
        if (resource.equals(Resource.CLOUD)) {
            return caller.mayInCloud(Permission.OWN) ? CompletableFuture.completedStage(new Place(Scope.CLOUD, true))
                    : CompletableFuture.failedStage(Role.lacking(Permission.OWN, Optional.of(resource)));
        }
        return projects.of(resource).thenCombine(projects.list(), (owner, all) -> {
            Scope scope = Scope.of(resource, owner.orElseThrow(resource::notFound));
            if (!IdentityRoles.manages(caller, wanted, scope.project())) {
                throw Role.lacking(Permission.OWN, Optional.of(resource));
            }
            Project project = all.stream().filter(known -> known.name().equals(scope.project())).findFirst()
                    .orElseThrow(() -> Resource.project(scope.project()).notFound());
            call.actsOn(resource, scope.project());
            boolean runsCode = resource.kind() == Resource.Kind.PROJECT || resource.kind() == Resource.Kind.DEPLOYMENT;
            return new Place(scope, !project.sandbox() && runsCode);
        });
    }

    /** The scope of a request. The cloud is never implied. */
    static Resource named(String textOrNull, Call call) {
        return textOrNull == null ? Resource.project(call.project().orElse(Resource.DEFAULT_PROJECT))
                : Resource.parse(textOrNull);
    }

    List<String> warnings(Role role) {
        if (!unconfined || !role.allows(Permission.OPERATE)) {
            return List.of();
        }
        if (scope.equals(Scope.CLOUD)) {
            return role == Role.OWNER ? List.of()
                    : List.of("an operator of the cloud can run code without a sandbox, which amounts to owning the cloud");
        }
        return List.of("the project " + scope.project() + " has no sandbox, so to operate there amounts to owning the"
                + " cloud: its code can read the nodes' files and keys");
    }
}
