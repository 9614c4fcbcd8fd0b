package io.lazuli.cli.node;

import io.lazuli.api.cluster.NodeApi;
import io.lazuli.cli.command.CloudCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Takes a drain back. */
@Command(name = "resume", description = "Lets a drained node take instances and traffic again. Instances move to it later.")
public final class ResumeNodeCommand extends CloudCommand {

    @Parameters(paramLabel = "NAME", description = "The node.")
    private String name;

    @Override
    public Integer call() {
        admin().call(NodeApi.RESUME, new NodeApi.OfNode(name));
        console().print(name + " takes instances and traffic again.");
        return 0;
    }
}
