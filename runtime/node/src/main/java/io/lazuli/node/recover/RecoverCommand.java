package io.lazuli.node.recover;

import io.lazuli.cli.local.PortPlan;
import io.lazuli.kernel.files.MasterKeyFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The process of {@code lazuli recover}. Exit codes: 0 reported or recovered, 1 refused or failed, 2 wrong arguments. */
@Command(name = "lazuli recover", mixinStandardHelpOptions = true, sortOptions = false, description = {
    "Makes a new cloud of one node from the data directories that are left after a majority was lost for good.",
    "Says first what may be missing. Without --confirm that is all. The old directories are only read."})
public final class RecoverCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec;

    @Option(names = "--from", required = true, arity = "1..*", paramLabel = "NODE-DIR",
            description = "Data directories and further disks of stopped nodes. Name all that are left.")
    private List<Path> from;

    @Option(names = "--to", paramLabel = "DIR", description = "Directory of the new cloud; new or empty.")
    private Optional<Path> to = Optional.empty();

    @Option(names = "--to-disk", arity = "1..*", paramLabel = "DIR",
            description = "Empty directories that become further disks of the new node, and take a share of the chunks.")
    private List<Path> toDisks = new ArrayList<>();

    @Option(names = "--confirm", description = "Write the new cloud, and accept the loss of what is missing.")
    private boolean confirm;

    @Option(names = "--old-config", paramLabel = "FILE",
            description = "Configuration of an old node, for accounts, admin token and settings (default: NODE-DIR/node.conf).")
    private Optional<Path> oldConfig = Optional.empty();

    @Option(names = "--master-key", paramLabel = "FILE",
            description = "File with the master key (default: NODE-DIR/master.key, and what the old configuration names).")
    private Optional<Path> masterKey = Optional.empty();

    @Option(names = "--port-offset", paramLabel = "K",
            description = "Number to add to every default port of the new cloud (default: the ports of the old one).")
    private Optional<Integer> portOffset = Optional.empty();

    @Option(names = "--diverged",
            description = "Use the replicas that were set aside as diverged, to read their writes in a second cloud.")
    private boolean diverged;

    public static void main(String[] arguments) {
        System.setProperty("logback.configurationFile", "logback-recover.xml");
        System.exit(commandLine().execute(arguments));
    }

    static CommandLine commandLine() {
        return new CommandLine(new RecoverCommand()).setExecutionExceptionHandler((failure, command, parsed) -> {
            String cause = failure instanceof RecoveryException ? failure.getMessage() : failure.toString();
            command.getErr().println("lazuli recover: " + cause);
            return CommandLine.ExitCode.SOFTWARE;
        });
    }

    @Override
    public Integer call() throws IOException {
        if (confirm && to.isEmpty()) {
            throw new ParameterException(spec.commandLine(), "--confirm needs --to DIR, the directory of the new cloud");
        }
        if (portOffset.filter(offset -> offset < 0 || offset > PortPlan.MAX_OFFSET).isPresent()) {
            throw new ParameterException(spec.commandLine(), "--port-offset must be 0 to " + PortPlan.MAX_OFFSET);
        }
        if (diverged && confirm && portOffset.isEmpty()) {
            throw new ParameterException(spec.commandLine(), "--diverged needs --port-offset K, since the first cloud goes on");
        }
        if (!toDisks.isEmpty() && to.isEmpty()) {
            throw new ParameterException(spec.commandLine(), "--to-disk needs --to DIR, the directory of the new cloud");
        }
        List<Path> disks = OldDisks.among(from);
        if (disks.containsAll(from)) {
            throw new RecoveryException("further disks have no rows; name a node's data directory too, or restore a backup");
        }
        try (OldNodes nodes = OldNodes.open(from.stream().filter(path -> !disks.contains(path)).toList())) {
            OldDisks oldDisks = new OldDisks(disks, nodes.directories());
            NewConfig config = NewConfig.of(oldConfig.or(nodes::configFile), nodes.directories(), portOffset, diverged);
            OldKeys keys = OldKeys.find(masterKey, Stream.concat(config.oldKeyFile().stream(),
                    nodes.directories().stream().map(directory -> directory.resolve(MasterKeyFile.NAME))).toList());
            List<Path> sources = Stream.concat(nodes.directories().stream(), oldDisks.directories().stream()).toList();
            if (to.isPresent()) {
                Workspace.check(to.get(), sources);
            }
            try (NewDisks newDisks = to.isPresent() ? NewDisks.of(toDisks, to.get(), sources) : new NewDisks(List.of());
                    Workspace workspace = confirm ? Workspace.in(to.get()) : Workspace.temporary()) {
                new Recovery(nodes, oldDisks, config, keys, workspace, spec.commandLine().getOut(), System.currentTimeMillis())
                        .run(diverged, to, newDisks);
            }
        }
        return 0;
    }
}
