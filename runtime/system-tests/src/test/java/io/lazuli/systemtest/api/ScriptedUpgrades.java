package io.lazuli.systemtest.api;

import io.lazuli.api.fleet.UpgradeApi;
import io.lazuli.fleet.upgrade.UpgradeOperations;
import io.lazuli.fleet.upgrade.UpgradeRoutes;
import java.util.List;
import java.util.Map;

/** An upgrade that waits for its second node. */
final class ScriptedUpgrades {

    private ScriptedUpgrades() {}

    static UpgradeRoutes routes() {
        UpgradeApi.UpgradeStatus running = new UpgradeApi.UpgradeStatus(23, 24,
                new UpgradeApi.OpenUpgrade("0.2.0", "a".repeat(64), null, "", List.of("shop")),
                new UpgradeApi.NodeRollout("first", "upgrade", "running", "group 0 has no leader",
                        List.of(new UpgradeApi.RolloutStep("node-1", "done"), new UpgradeApi.RolloutStep("node-2", "waiting"))));
        return new UpgradeRoutes(new Script().fake(UpgradeOperations.class, Map.of("status", running, "begin", running,
                "rollBack", running, "restart", running, "finish", new UpgradeApi.UpgradeStatus(24, 24, null, null))));
    }
}
