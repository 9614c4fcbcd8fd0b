package io.lazuli.cli.node;

import io.lazuli.api.cluster.NodeApi;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.command.Destroys;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Says that a dead storage node does not come back with its data, so that nobody waits for it. */
@Destroys
@Command(name = "replace", description = {
    "Says that a dead storage node does not come back with its data. Its copies are made anew",
    "at once: on a node that has none of them, or on the same node when it is started again with an empty disk."})
public final class ReplaceNodeCommand extends CloudCommand {

    @Parameters(paramLabel = "NAME", description = "The node, or the host:port of its Raft port.")
    private String name;

    @Override
    public Integer call() {
        admin().call(NodeApi.REPLACE, new NodeApi.OfNode(name));
        console().print("The copies of " + name + " are made anew as soon as a node can take them; "
                + "'lazuli status' shows how far that is.");
        new VolumeMoves(admin(), name, console()).warnOfObstacles();
        return 0;
    }
}
