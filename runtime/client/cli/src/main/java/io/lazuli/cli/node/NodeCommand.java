package io.lazuli.cli.node;

import io.lazuli.cli.certs.RevokeNodeCommand;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.invite.InvitationsCommand;
import io.lazuli.cli.invite.InviteCommand;
import io.lazuli.cli.kubernetes.RolloutCommand;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.upgrade.RestartNodeCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Unmatched;
import picocli.CommandLine.UnmatchedArgumentException;

/** By itself only for the list of commands: the launcher runs a node itself, in its own process, with a node's JVM options. */
@Command(name = "node", subcommands = {
        InviteCommand.class, InvitationsCommand.class, RevokeNodeCommand.class,
    DrainNodeCommand.class, ResumeNodeCommand.class, RemoveNodeCommand.class, ReplaceNodeCommand.class,
    RolloutCommand.class, RestartNodeCommand.class}, description = {
    "Runs one node in this terminal, for clouds of several machines.",
    "'lazuli node --help', with 'node' as the first word, shows its options.",
    "'lazuli node drain' moves the instances of a node to others, 'lazuli node resume' ends that.",
    "'lazuli node remove' and 'lazuli node replace' give up a storage node.",
    "'lazuli node rollout' replaces the pods of a cloud in Kubernetes."})
public final class NodeCommand extends CloudCommand {

    @Unmatched
    private java.util.List<String> ignored;

    @Spec
    private CommandSpec command;

    @Override
    public Integer call() {
        if (ignored != null && !ignored.isEmpty() && !ignored.getFirst().startsWith("-")) {
            throw new UnmatchedArgumentException(command.commandLine(), ignored);
        }
        throw new CliException("'node' must be the first word: lazuli node --config FILE [--join HOST:PORT]...");
    }
}
