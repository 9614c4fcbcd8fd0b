package io.lazuli.cli.upgrade;

import io.lazuli.api.fleet.UpgradeApi;
import io.lazuli.api.fleet.UpgradeApi.UpgradeStatus;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.Reply;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The rollout of an upgrade, without another version. */
@Command(name = "restart", description = {
    "Restarts a node, or all nodes in turn. Each reads its configuration and jvm.options again.",
    "It waits until the cloud is whole before each node, and stops at the first that does not come back."})
public final class RestartNodeCommand extends RolloutCall {

    @Parameters(arity = "0..1", paramLabel = "NAME", description = "The node.")
    private String name;

    @Option(names = "--all", description = "All nodes.")
    private boolean all;

    @Spec
    private CommandSpec command;

    @Override
    protected Reply<UpgradeStatus> begin(AdminClient admin) {
        if (all == (name != null) || (name != null && name.isBlank())) {
            throw new ParameterException(command.commandLine(), "give either the name of a node or --all");
        }
        return order(() -> admin.ask(UpgradeApi.RESTART, new UpgradeApi.RestartNodes(id, name, timeoutSeconds)));
    }
}
