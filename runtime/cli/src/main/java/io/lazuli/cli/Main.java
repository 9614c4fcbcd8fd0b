package io.lazuli.cli;

import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.blob.BlobCommand;
import io.lazuli.cli.command.AccountCommand;
import io.lazuli.cli.command.AskCommand;
import io.lazuli.cli.command.BillCommand;
import io.lazuli.cli.command.BudgetCommand;
import io.lazuli.cli.command.BuildCommand;
import io.lazuli.cli.command.DeployCommand;
import io.lazuli.cli.command.DevCommand;
import io.lazuli.cli.command.DiffCommand;
import io.lazuli.cli.command.DownCommand;
import io.lazuli.cli.command.EntitiesCommand;
import io.lazuli.cli.command.GlobalOptions;
import io.lazuli.cli.command.HistoryCommand;
import io.lazuli.cli.command.JavaHomeCommand;
import io.lazuli.cli.command.JobsCommand;
import io.lazuli.cli.command.LogsCommand;
import io.lazuli.cli.command.NewCommand;
import io.lazuli.cli.command.NodeCommand;
import io.lazuli.cli.command.PrepareCommand;
import io.lazuli.cli.command.PricesCommand;
import io.lazuli.cli.command.PsCommand;
import io.lazuli.cli.command.QueueCommand;
import io.lazuli.cli.command.RecoverCommand;
import io.lazuli.cli.command.RehearseCommand;
import io.lazuli.cli.command.RemoveCommand;
import io.lazuli.cli.command.RestartCommand;
import io.lazuli.cli.command.ResumeCommand;
import io.lazuli.cli.command.RollbackCommand;
import io.lazuli.cli.command.RunCommand;
import io.lazuli.cli.command.ScaleCommand;
import io.lazuli.cli.command.SetCommand;
import io.lazuli.cli.command.StatusCommand;
import io.lazuli.cli.command.SwapCommand;
import io.lazuli.cli.command.TagCommand;
import io.lazuli.cli.command.UpCommand;
import io.lazuli.cli.command.UsageCommand;
import io.lazuli.cli.demo.DemoCommand;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import io.lazuli.cli.terminal.InputText;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * The command line: a client of a cloud's management API, and the keeper of the node processes of this machine. It keeps
 * no state of its own; what it knows it reads from the data directory and asks the cloud.
 *
 * <p>Exit status: 0 done, 1 it went wrong (one line on standard error says why), 2 the command line was not understood.
 */
@Command(
        name = "lazuli",
        synopsisSubcommandLabel = "COMMAND",
        description = "Runs and manages a cloud on your own machines.",
        mixinStandardHelpOptions = true,
        version = "lazuli 0.1",
        subcommands = {
            UpCommand.class, DownCommand.class, StatusCommand.class, DeployCommand.class, PsCommand.class, ScaleCommand.class,
            SetCommand.class, DiffCommand.class, SwapCommand.class, ResumeCommand.class, RollbackCommand.class, HistoryCommand.class,
            RunCommand.class, JobsCommand.class, AskCommand.class, EntitiesCommand.class, NewCommand.class, DevCommand.class,
            RestartCommand.class, LogsCommand.class, RemoveCommand.class, AccountCommand.class, QueueCommand.class, BlobCommand.class,
            UsageCommand.class, BillCommand.class, PricesCommand.class, TagCommand.class, BudgetCommand.class,
            DemoCommand.class, NodeCommand.class, RecoverCommand.class, BuildCommand.class, PrepareCommand.class, JavaHomeCommand.class,
            RehearseCommand.class
        })
public final class Main implements Runnable, GlobalOptions {

    private static final int DEFAULT_COLUMNS = 80;

    private final Console console;

    @Spec
    private CommandSpec spec;

    @Option(names = "--data", paramLabel = "DIR", scope = ScopeType.INHERIT,
            description = "Directory of the cloud on this machine (default: $LAZULI_DATA or ~/.lazuli).")
    private Path data;

    @Option(names = "--endpoint", paramLabel = "URL", scope = ScopeType.INHERIT,
            description = "Admin endpoint of a cloud anywhere, for example http://host:10080; may be repeated.")
    private List<String> endpoints = List.of();

    @Option(names = "--token", paramLabel = "TOKEN", scope = ScopeType.INHERIT,
            description = "The lazuli.admin.token of the nodes behind --endpoint (default: $LAZULI_ADMIN_TOKEN).")
    private String token;

    Main(Console console) {
        this.console = console;
    }

    public static void main(String[] arguments) {
        Console console = new Console(
                System.out, System.err, Boolean.getBoolean("lazuli.terminal"), Integer.getInteger("lazuli.columns", DEFAULT_COLUMNS));
        Optional<String> problem = InputText.problemOfArguments(arguments);
        problem.ifPresent(text -> console.note("lazuli: " + text));
        System.exit(problem.isPresent() ? CommandLine.ExitCode.USAGE : run(console, arguments));
    }

    /** Runs one command and returns its exit status. */
    public static int run(Console console, String... arguments) {
        Main main = new Main(console);
        return new CommandLine(main)
                .setCaseInsensitiveEnumValuesAllowed(true)
                // The arguments of a job reach it as they are.
                .setExpandAtFiles(!List.of(arguments).contains(RunCommand.NAME))
                .setParameterExceptionHandler((e, args) -> misunderstood(console, e))
                .setExecutionExceptionHandler((e, line, result) -> failed(console, e))
                .execute(arguments);
    }

    @Override
    public Path data() {
        if (data != null) {
            return data;
        }
        String configured = System.getenv("LAZULI_DATA");
        return configured != null && !configured.isBlank()
                ? Path.of(configured)
                : Path.of(System.getProperty("user.home"), ".lazuli");
    }

    @Override
    public Optional<Path> givenData() {
        return Optional.ofNullable(data);
    }

    @Override
    public List<String> endpoints() {
        return endpoints.stream().map(endpoint -> endpoint.replaceFirst("/+$", "")).toList();
    }

    @Override
    public Optional<String> token() {
        return Optional.ofNullable(token).or(() -> Optional.ofNullable(System.getenv("LAZULI_ADMIN_TOKEN"))).filter(text -> !text.isBlank());
    }

    @Override
    public Console console() {
        return console;
    }

    @Override
    public int execute(String... command) {
        List<String> line = new ArrayList<>(List.of(command));
        line.add("--data=" + data());
        endpoints.forEach(endpoint -> line.add("--endpoint=" + endpoint));
        token().ifPresent(given -> line.add("--token=" + given));
        return run(console, line.toArray(String[]::new));
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "a command is missing");
    }

    private static int misunderstood(Console console, ParameterException e) {
        console.note("lazuli: " + cause(e));
        if (e instanceof UnmatchedArgumentException && e.getCommandLine().getCommand() instanceof RunCommand) {
            console.note("Write -- before the arguments of the job.");
        }
        console.note("'" + e.getCommandLine().getCommandSpec().qualifiedName() + " --help' shows what is possible.");
        return CommandLine.ExitCode.USAGE;
    }

    private static int failed(Console console, Exception e) throws Exception {
        if (e instanceof CliException) {
            console.note("lazuli: " + e.getMessage());
        } else if (e instanceof AdminException refused) {
            console.note("lazuli: " + refused.getMessage() + " (" + refused.code() + ")");
        } else {
            throw e;
        }
        return CommandLine.ExitCode.SOFTWARE;
    }

    private static String cause(ParameterException e) {
        if (e instanceof UnmatchedArgumentException unmatched && !unmatched.isUnknownOption()) {
            return "unknown command or argument '" + unmatched.getUnmatched().getFirst() + "'";
        }
        return String.valueOf(e.getMessage()).lines().findFirst().orElse("the command line was not understood");
    }
}
