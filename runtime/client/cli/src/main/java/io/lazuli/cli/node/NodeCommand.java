package io.lazuli.cli.node;

import io.lazuli.cli.certs.RevokeNodeCommand;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.invite.InvitationsCommand;
import io.lazuli.cli.invite.InviteCommand;
import io.lazuli.cli.kubernetes.RolloutCommand;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.upgrade.RestartNodeCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** By itself only for the help: the launcher runs a node itself, in its own process, with a node's JVM options. */
@Command(name = "node", subcommands = {
        InviteCommand.class, InvitationsCommand.class, RevokeNodeCommand.class,
    DrainNodeCommand.class, ResumeNodeCommand.class, RemoveNodeCommand.class, ReplaceNodeCommand.class,
    RolloutCommand.class, RestartNodeCommand.class}, description = {
    "Manages the nodes of a running cloud, or with --config runs one node in this terminal.",
    "On a machine of 'init' or 'join', 'sudo systemctl stop lazuli' stops the node,",
    "and 'sudo systemctl start lazuli' starts it."})
public final class NodeCommand extends CloudCommand {

    @Mixin
    NodeOptions options;

    @Spec
    private CommandSpec command;

    @Override
    public Integer call() {
        if (options.configFile == null) {
            throw new ParameterException(command.commandLine(), "'node' needs --config FILE, or a command: "
                    + String.join(", ", command.subcommands().keySet()));
        }
        throw new CliException("'node' must be the first word: lazuli node --config FILE [--join HOST:PORT]...");
    }
}
