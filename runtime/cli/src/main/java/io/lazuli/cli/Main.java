package io.lazuli.cli;

import io.lazuli.cli.account.AccountCommand;
import io.lazuli.cli.admin.Endpoint;
import io.lazuli.cli.backup.BackupCommand;
import io.lazuli.cli.backup.RecoverCommand;
import io.lazuli.cli.backup.RestoreCommand;
import io.lazuli.cli.billing.BillCommand;
import io.lazuli.cli.billing.BudgetCommand;
import io.lazuli.cli.billing.PricesCommand;
import io.lazuli.cli.billing.TagCommand;
import io.lazuli.cli.billing.UsageCommand;
import io.lazuli.cli.blob.BlobCommand;
import io.lazuli.cli.command.GlobalOptions;
import io.lazuli.cli.context.ContextChoice;
import io.lazuli.cli.context.ContextFile;
import io.lazuli.cli.context.Contexts;
import io.lazuli.cli.demo.DemoCommand;
import io.lazuli.cli.deployment.DeployCommand;
import io.lazuli.cli.deployment.DiffCommand;
import io.lazuli.cli.deployment.HistoryCommand;
import io.lazuli.cli.deployment.PsCommand;
import io.lazuli.cli.deployment.RemoveCommand;
import io.lazuli.cli.deployment.ResumeCommand;
import io.lazuli.cli.deployment.RollbackCommand;
import io.lazuli.cli.deployment.ScaleCommand;
import io.lazuli.cli.deployment.SetCommand;
import io.lazuli.cli.deployment.StartCommand;
import io.lazuli.cli.deployment.StopCommand;
import io.lazuli.cli.deployment.SwapCommand;
import io.lazuli.cli.distribution.BuildCommand;
import io.lazuli.cli.distribution.JavaHomeCommand;
import io.lazuli.cli.distribution.PrepareCommand;
import io.lazuli.cli.distribution.RehearseCommand;
import io.lazuli.cli.doctor.DoctorCommand;
import io.lazuli.cli.doctor.SupportBundleCommand;
import io.lazuli.cli.entity.AskCommand;
import io.lazuli.cli.entity.EntitiesCommand;
import io.lazuli.cli.instance.LogsCommand;
import io.lazuli.cli.instance.RestartCommand;
import io.lazuli.cli.job.JobsCommand;
import io.lazuli.cli.job.RunCommand;
import io.lazuli.cli.machine.DownCommand;
import io.lazuli.cli.machine.UpCommand;
import io.lazuli.cli.node.NodeCommand;
import io.lazuli.cli.project.DevCommand;
import io.lazuli.cli.project.NewCommand;
import io.lazuli.cli.queue.QueueCommand;
import io.lazuli.cli.shell.CompletionCommand;
import io.lazuli.cli.shell.ContextCommand;
import io.lazuli.cli.status.StatusCommand;
import io.lazuli.cli.terminal.Console;
import io.lazuli.cli.terminal.InputText;
import io.lazuli.cli.top.TopCommand;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/**
 * The command line: a client of a cloud's management API, and the keeper of the node processes of this machine. It keeps
 * no state but its user's contexts; what it knows it reads from the data directory and asks the cloud.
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
            StartCommand.class, StopCommand.class,
            RunCommand.class, JobsCommand.class, AskCommand.class, EntitiesCommand.class, NewCommand.class, DevCommand.class,
            RestartCommand.class, LogsCommand.class, RemoveCommand.class, AccountCommand.class, QueueCommand.class, BlobCommand.class,
            TopCommand.class, ContextCommand.class, CompletionCommand.class,
            UsageCommand.class, BillCommand.class, PricesCommand.class, TagCommand.class, BudgetCommand.class,
            BackupCommand.class, RestoreCommand.class, RecoverCommand.class, DoctorCommand.class, SupportBundleCommand.class,
            DemoCommand.class, NodeCommand.class, BuildCommand.class, PrepareCommand.class, JavaHomeCommand.class,
            RehearseCommand.class
        })
public final class Main implements Runnable, GlobalOptions {

    private static final int DEFAULT_COLUMNS = 80;

    private final Console console;
    private final Map<String, String> environment;
    private final AtomicBoolean contextIsTold = new AtomicBoolean();
    private boolean contextIsChosen;
    private Optional<ContextChoice> context = Optional.empty();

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

    @Option(names = "--context", paramLabel = "NAME", scope = ScopeType.INHERIT,
            description = "A cloud that 'lazuli context' knows, or 'local' (default: the current context).")
    private String contextName;

    Main(Console console, Map<String, String> environment) {
        this.console = console;
        this.environment = environment;
    }

    public static void main(String[] arguments) {
        Console console = new Console(
                System.out, System.err, Boolean.getBoolean("lazuli.terminal"), Integer.getInteger("lazuli.columns", DEFAULT_COLUMNS));
        System.exit(InputText.problemOfArguments(arguments).map(new Failure(console, arguments)::misunderstood)
                .orElseGet(() -> run(console, arguments)));
    }

    /** Runs one command and returns its exit status. */
    public static int run(Console console, String... arguments) {
        return run(console, System.getenv(), arguments);
    }

    /**
     * The same with variables other than those of this process. Nodes that the command starts get them too. Relative paths begin
     * at the working directory of this process.
     */
    public static int run(Console console, Map<String, String> environment, String... arguments) {
        Failure failure = new Failure(console, arguments);
        CommandLine line = new CommandLine(new Main(console, environment));
        Failure.addJsonOption(line);
        return line.setCaseInsensitiveEnumValuesAllowed(true)
                // The arguments of a job reach it as they are.
                .setExpandAtFiles(!List.of(arguments).contains(RunCommand.NAME))
                .setParameterExceptionHandler((e, args) -> failure.misunderstood(e))
                .setExecutionExceptionHandler((e, command, result) -> failure.failed(e))
                .execute(arguments);
    }

    @Override
    public Path data() {
        return givenData().or(() -> variable("LAZULI_DATA").map(Path::of))
                .orElseGet(() -> Path.of(System.getProperty("user.home"), ".lazuli"));
    }

    private Optional<String> variable(String name) {
        return Optional.ofNullable(environment.get(name)).filter(value -> !value.isBlank());
    }

    @Override
    public Optional<Path> givenData() {
        return Optional.ofNullable(data);
    }

    @Override
    public List<String> endpoints() {
        Optional<ContextChoice> chosen = context();
        chosen.ifPresent(choice -> choice.permit(spec.commandLine().getParseResult()));
        if (!contextIsTold.getAndSet(true)) {
            chosen.filter(choice -> !choice.named()).ifPresent(choice -> console.note("lazuli: context " + choice));
        }
        return chosen.map(choice -> choice.context().endpoints()).orElseGet(this::givenEndpoints);
    }

    @Override
    public List<String> givenEndpoints() {
        return endpoints.stream().map(Endpoint::parse).toList();
    }

    @Override
    public Optional<String> token() {
        return Optional.ofNullable(token).or(() -> context().flatMap(choice -> choice.context().token()))
                .or(() -> variable("LAZULI_ADMIN_TOKEN")).filter(text -> !text.isBlank());
    }

    @Override
    public Optional<String> givenToken() {
        return Optional.ofNullable(token).filter(text -> !text.isBlank());
    }

    @Override
    public synchronized Optional<ContextChoice> context() {
        if (!contextIsChosen) {
            boolean cloudIsNamed = data != null || !endpoints.isEmpty();
            if (cloudIsNamed && contextName != null && !contextName.equals(Contexts.LOCAL)) {
                throw new ParameterException(spec.commandLine(), "--context cannot be given with --data or --endpoint");
            }
            boolean nodeIsNamed = spec.commandLine().getParseResult().asCommandLineList().getLast().getParseResult()
                    .hasMatchedOption("--config");
            if (contextName != null || !(cloudIsNamed || nodeIsNamed || variable("LAZULI_DATA").isPresent())) {
                context = ContextChoice.of(Optional.ofNullable(contextName), contextFile());
            }
            contextIsChosen = true;
        }
        return context;
    }

    @Override
    public ContextFile contextFile() {
        return ContextFile.of(environment);
    }

    @Override
    public Map<String, String> environment() {
        return environment;
    }

    @Override
    public Console console() {
        return console;
    }

    @Override
    public int execute(String... command) {
        List<String> line = new ArrayList<>(List.of(command));
        line.add(context().map(choice -> "--context=" + choice.name()).orElse("--data=" + data()));
        endpoints.forEach(endpoint -> line.add("--endpoint=" + endpoint));
        token().ifPresent(given -> line.add("--token=" + given));
        return run(console, environment, line.toArray(String[]::new));
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "a command is missing");
    }
}
