package io.lazuli.systemtest.api;

import io.lazuli.api.Routes;
import io.lazuli.api.build.ToolchainApi;
import io.lazuli.builder.toolchain.ToolchainCatalog;
import io.lazuli.builder.toolchain.ToolchainRoutes;
import io.lazuli.service.keys.Keyring;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Toolchains and mirrors in memory, in a cloud without a master key. */
final class ScriptedToolchains {

    private ScriptedToolchains() {}

    static void addTo(Routes routes) {
        List<ToolchainApi.OnNode> nodes = List.of(new ToolchainApi.OnNode("node-1", "python", List.of("3.11.2")));
        new ToolchainRoutes(new ToolchainCatalog(new ScriptedAccess(), Keyring.NONE),
                () -> CompletableFuture.completedStage(nodes), level -> { }).addTo(routes);
    }
}
