package io.lazuli.cli.node;

import io.lazuli.api.cluster.NodeApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.command.Destroys;
import io.lazuli.cli.terminal.Console;
import io.lazuli.cli.terminal.NumberOptions;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Gives up a storage node and waits until the others have all that it held. */
@Destroys
@Command(name = "remove", description = {
    "Takes a storage node out of the cloud, living or dead: its copies of the data move to the other nodes.",
    "In a cloud with volumes the node is drained, which moves those it holds.",
    "Returns when it holds nothing any more. Interrupt it, and the cloud goes on."})
public final class RemoveNodeCommand extends CloudCommand {

    @Parameters(paramLabel = "NAME", description = "The node, or the host:port of its Raft port.")
    private String name;

    @Option(names = "--fewer-copies",
            description = "Keep fewer copies of the data where no other node can take those of this one.")
    private boolean fewerCopies;

    @Option(names = "--no-wait", description = "Return when the cloud remembers it.")
    private boolean noWait;

    @Option(names = "--timeout", paramLabel = "SECONDS", defaultValue = "86400",
            converter = NumberOptions.Seconds.class,
            description = "How long to wait (default: ${DEFAULT-VALUE}).")
    private int timeoutSeconds;

    @Override
    public Integer call() {
        AdminClient admin = admin();
        admin.call(NodeApi.REMOVE, new NodeApi.RemoveNode(name, fewerCopies));
        if (noWait) {
            new VolumeMoves(admin, name, console()).warnOfObstacles();
            console().print("The other nodes take over what " + name + " holds; 'lazuli status' shows how far they are.");
            return 0;
        }
        String id = new NodeRemoval(name, console(), timeoutSeconds).await(admin);
        List<NodeApi.Loss> losses = NodeLosses.awaitPending(
                () -> NodeLosses.ask(admin, id, Optional.empty()).orElse(List.of()), timeoutSeconds, console()::progress);
        if (!losses.isEmpty()) {
            losses.forEach(loss -> console().note("lazuli: warning: " + Console.plain(loss.text())));
            console().print("The cloud goes on without " + name + ". Wipe its disk only if you give up those data.");
            return 0;
        }
        console().print(name + " holds nothing any more. Stop it if it runs: when it is started again, it takes a share again.");
        return 0;
    }
}
