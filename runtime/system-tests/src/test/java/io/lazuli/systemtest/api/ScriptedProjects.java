package io.lazuli.systemtest.api;

import io.lazuli.api.project.ProjectApi;
import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.project.ProjectService;
import io.lazuli.fabric.routes.ProjectRoutes;
import io.lazuli.systemtest.api.Script.Reply;
import java.util.List;
import java.util.Map;

/** A project that owns something, and cannot be removed without its data. */
final class ScriptedProjects {

    private static final ProjectApi.Project BLUE = new ProjectApi.Project("blue", "blue", true, 9, List.of("shop"),
            List.of("trial"), List.of("blue", "photos"), List.of("orders"), new ProjectApi.Quota(2, 10),
            new ProjectApi.Quota(256, 0), true, null, null, null, null, null, null);
    private static final ProjectApi.Moved MOVED = new ProjectApi.Moved("default", "blue", List.of("mind this"));

    private ScriptedProjects() {}

    static ProjectRoutes routes(Script script) {
        Reply remove = given -> {
            if (given[1].equals(false)) {
                throw new FabricException(FabricErrorCode.PROJECT_NOT_EMPTY, "because");
            }
            return null;
        };
        return new ProjectRoutes(script.fake(ProjectService.class, Map.of("list", List.of(BLUE), "show", BLUE,
                "create", List.of("mind this"), "change", List.of(), "remove", remove, "moveDeployment", MOVED,
                "moveAccount", MOVED, "grantWildcard", List.of("mind this"), "revokeWildcard", (Reply) given -> null)));
    }
}
