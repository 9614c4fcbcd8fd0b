package io.lazuli.cli.machine;

import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.local.CloudDirectory;
import io.lazuli.cli.local.CloudStopper;
import io.lazuli.cli.local.LocalNode;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.NumberOptions;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "down", description = "Stops the cloud of this machine. Its data are kept.")
public final class DownCommand extends CloudCommand {

    static final int DEFAULT_TIMEOUT_SECONDS = 60;

    @Option(names = "--timeout", paramLabel = "SECONDS", converter = NumberOptions.Seconds.class,
            description = "Kill nodes that take longer to stop, whatever stop-timeout their programs have (default: "
                    + DEFAULT_TIMEOUT_SECONDS + ", from the end of the programs).")
    private Integer timeoutSeconds;

    @Override
    public Integer call() {
        CloudDirectory cloud = directoryOnly();
        if (cloud.nodes().isEmpty()) {
            throw new CliException("there is no cloud in " + cloud.root() + options().installed()
                    .map(node -> " that 'lazuli up' has made; stop the node in " + node.directory()
                            + " as it was started, such as with 'systemctl stop lazuli'")
                    .orElse("; name its directory with --data"));
        }
        CloudStopper stopper = new CloudStopper(cloud, console()::progress);
        int seconds = timeoutSeconds == null ? DEFAULT_TIMEOUT_SECONDS : timeoutSeconds;
        CloudStopper.Result result = timeoutSeconds == null ? stopper.stop(seconds * 1000L) : stopper.stopWithin(seconds * 1000L);
        console().clearProgress();
        if (result.stopped().isEmpty()) {
            console().print("No node of the cloud in " + cloud.root() + " was running.");
            return 0;
        }
        console().print("Stopped %s in %.1f s.".formatted(names(result.stopped().reversed()), result.millis() / 1000.0));
        if (!result.killed().isEmpty()) {
            throw new CliException(names(result.killed()) + " did not stop within " + seconds + " s and had to be killed");
        }
        return 0;
    }

    private static String names(List<LocalNode> nodes) {
        return String.join(", ", nodes.stream().map(LocalNode::id).toList());
    }
}
