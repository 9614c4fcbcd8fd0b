package io.lazuli.systemtest.api;

import io.lazuli.api.Routes;
import io.lazuli.api.image.PullApi;
import io.lazuli.image.pull.PullRoutes;
import io.lazuli.image.pull.RegistryRoutes;
import java.util.List;
import java.util.Map;

/** A list of registries in memory, and pulls that end at their second request. */
final class ScriptedPulls {

    private ScriptedPulls() {}

    static void addTo(Routes routes) {
        ScriptedAccess cloud = new ScriptedAccess();
        new RegistryRoutes(cloud, () -> { }).addTo(routes);
        new PullRoutes((sender, request, maxWaitMillis) -> new PullApi.Progress(!request.digest().isEmpty(),
                "sha256:" + "a".repeat(64), Map.of("amd64", "sha256:" + "b".repeat(64)), List.of("/data"), List.of(80), 300, 200,
                request.digest().isEmpty() ? 100 : 200, 3, 2, List.of("for " + sender.project())), cloud::of, () -> { })
                .addTo(routes);
    }
}
