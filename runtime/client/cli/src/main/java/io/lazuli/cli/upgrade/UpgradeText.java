package io.lazuli.cli.upgrade;

import io.lazuli.api.fleet.UpgradeApi;
import io.lazuli.api.fleet.UpgradeApi.NodeRollout;
import io.lazuli.api.fleet.UpgradeApi.UpgradeStatus;
import io.lazuli.cli.command.ServiceCall;
import io.lazuli.cli.terminal.Console;
import java.util.ArrayList;
import java.util.List;

/** Words the state of upgrades and restarts. */
final class UpgradeText {

    private UpgradeText() {}

    static boolean isActive(NodeRollout rollout) {
        return rollout.phase().equals("checking") || rollout.phase().equals("running");
    }

    static String progress(NodeRollout rollout) {
        if (rollout.phase().equals("checking")) {
            return "checking " + String.join(", ", nodesIn(rollout, "checking"));
        }
        String doing = nodesIn(rollout, "restarting").stream().findFirst().map(node -> "restarting " + node)
                .or(() -> nodesIn(rollout, "waiting").stream().findFirst().map(node -> "next is " + node))
                .orElse("waiting until the cloud is whole");
        return nodesIn(rollout, "done").size() + " of " + rollout.nodes().size() + " done, "
                + (rollout.detail().isEmpty() ? doing : "waiting: " + rollout.detail());
    }

    static String failure(UpgradeStatus status) {
        NodeRollout rollout = status.rollout();
        if (rollout.kind().equals("restart")) {
            return "the restart has stopped: " + rollout.detail();
        }
        return status.upgrade() == null ? "no node was changed: " + rollout.detail() : status.upgrade().problem();
    }

    static String of(UpgradeStatus status) {
        List<String> lines = new ArrayList<>();
        NodeRollout rollout = status.rollout();
        if (rollout != null) {
            lines.add("The " + rollout.kind() + (isActive(rollout) ? " is running: " + progress(rollout)
                    : rollout.phase().equals("done") ? " is done" : " has stopped: " + rollout.detail()) + ".");
            rollout.nodes().forEach(step -> lines.add("  " + step.node() + "  " + step.state()));
        }
        if (status.upgrade() != null && status.upgrade().ignored() != null && !status.upgrade().ignored().isEmpty()) {
            lines.add("The upgrade ignores these deployments: " + String.join(", ", status.upgrade().ignored()) + ".");
        }
        lines.add(level(status));
        return Console.plain(String.join("\n", lines));
    }

    static String level(UpgradeStatus status) {
        UpgradeApi.OpenUpgrade upgrade = status.upgrade();
        if (upgrade == null) {
            return "The cloud is at format level " + status.formatLevel() + ", and no upgrade is open.";
        }
        String held = "Format level " + status.formatLevel() + " is held";
        if (upgrade.finishAtMillis() == null) {
            return held + (upgrade.problem().isEmpty() ? "." : ", and " + upgrade.problem() + ".");
        }
        return "The nodes run " + upgrade.version() + ". " + held + " until 'lazuli upgrade finish', or until "
                + ServiceCall.time(upgrade.finishAtMillis()) + ".\nUntil then 'lazuli upgrade rollback' goes back.";
    }

    private static List<String> nodesIn(NodeRollout rollout, String state) {
        return rollout.nodes().stream().filter(step -> step.state().equals(state)).map(UpgradeApi.RolloutStep::node).toList();
    }
}
