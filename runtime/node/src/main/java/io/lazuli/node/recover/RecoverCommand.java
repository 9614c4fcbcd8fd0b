package io.lazuli.node.recover;

import io.lazuli.cli.backup.RecoverOptions;
import io.lazuli.cli.local.PortPlan;
import io.lazuli.kernel.files.MasterKeyFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The process of {@code lazuli recover}. Exit codes: 0 reported or recovered, 1 refused or failed, 2 wrong arguments. */
@Command(name = "lazuli recover", mixinStandardHelpOptions = true, sortOptions = false)
public final class RecoverCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec;

    @Mixin
    private RecoverOptions options;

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
        if (options.confirm && options.to.isEmpty()) {
            throw new ParameterException(spec.commandLine(), "--confirm needs --to DIR, the directory of the new cloud");
        }
        if (options.portOffset.filter(offset -> offset < 0 || offset > PortPlan.MAX_OFFSET).isPresent()) {
            throw new ParameterException(spec.commandLine(), "--port-offset must be 0 to " + PortPlan.MAX_OFFSET);
        }
        if (options.diverged && options.confirm && options.portOffset.isEmpty()) {
            throw new ParameterException(spec.commandLine(), "--diverged needs --port-offset K, since the first cloud goes on");
        }
        if (!options.toDisks.isEmpty() && options.to.isEmpty()) {
            throw new ParameterException(spec.commandLine(), "--to-disk needs --to DIR, the directory of the new cloud");
        }
        List<Path> disks = OldDisks.among(options.from);
        if (disks.containsAll(options.from)) {
            throw new RecoveryException("further disks have no rows; name a node's data directory too, or restore a backup");
        }
        try (OldNodes nodes = OldNodes.open(options.from.stream().filter(path -> !disks.contains(path)).toList())) {
            OldDisks oldDisks = new OldDisks(disks, nodes.directories());
            NewConfig config = NewConfig.of(options.oldConfig.or(nodes::configFile), nodes.directories(),
                    options.portOffset, options.diverged);
            OldKeys keys = OldKeys.find(options.masterKey, Stream.concat(config.oldKeyFile().stream(),
                    nodes.directories().stream().map(directory -> directory.resolve(MasterKeyFile.NAME))).toList());
            List<Path> sources = Stream.concat(nodes.directories().stream(), oldDisks.directories().stream()).toList();
            if (options.to.isPresent()) {
                Workspace.check(options.to.get(), sources);
            }
            try (NewDisks newDisks = options.to.isPresent()
                            ? NewDisks.of(options.toDisks, options.to.get(), sources) : new NewDisks(List.of());
                    Workspace workspace = options.confirm ? Workspace.in(options.to.get()) : Workspace.temporary()) {
                new Recovery(nodes, oldDisks, config, keys, workspace, spec.commandLine().getOut(), System.currentTimeMillis())
                        .run(options.diverged, options.to, newDisks);
            }
        }
        return 0;
    }
}
