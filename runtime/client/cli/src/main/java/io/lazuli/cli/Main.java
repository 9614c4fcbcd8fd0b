package io.lazuli.cli;

import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminUrl;
import io.lazuli.cli.admin.NewerCloud;
import io.lazuli.cli.command.CliService;
import io.lazuli.cli.command.Destroys;
import io.lazuli.cli.command.GlobalOptions;
import io.lazuli.cli.context.ContextChoice;
import io.lazuli.cli.context.ContextFile;
import io.lazuli.cli.context.Contexts;
import io.lazuli.cli.distribution.BuildVersion;
import io.lazuli.cli.exec.ExecCommand;
import io.lazuli.cli.help.HelpText;
import io.lazuli.cli.help.StandardOptions;
import io.lazuli.cli.job.JobsCommand;
import io.lazuli.cli.job.RunCommand;
import io.lazuli.cli.local.CloudDirectory;
import io.lazuli.cli.local.InstalledNode;
import io.lazuli.cli.shell.CompletionCommand;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import io.lazuli.cli.terminal.InputText;
import io.lazuli.cli.terminal.NumberOptions;
import io.lazuli.cli.workflow.WorkflowCommand;
import io.lazuli.net.certificate.Pem;
import io.lazuli.net.client.Trust;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * The command line: a client of a cloud's management API, and the keeper of the node processes of this machine. It keeps
 * no state but its user's contexts and sign-ins; what it knows it reads from the data directory and asks the cloud.
 *
 * <p>Exit status: 0 done, 1 it went wrong (one line on standard error says why), 2 the command line was not understood.
 */
@Command(
        name = "lazuli",
        synopsisSubcommandLabel = "COMMAND",
        description = "Runs and manages a cloud on your own machines.",
        mixinStandardHelpOptions = true,
        versionProvider = BuildVersion.class)
public final class Main implements Runnable, GlobalOptions {

    private static final int DEFAULT_COLUMNS = 80;
    private static final Set<String> GLOBAL_OPTIONS = Set.of("--data", "--endpoint", "--token", "--ca", "--context", "--project");

    private final List<CliService> services;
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
            description = "A token of the cloud (default: the context's, or $LAZULI_ADMIN_TOKEN with --endpoint).")
    private String token;

    @Option(names = "--ca", paramLabel = "FILE", scope = ScopeType.INHERIT,
            description = "The ca.pem of the cloud behind --endpoint, trusted beside the public roots (default: $LAZULI_CA).")
    private Path ca;

    @Option(names = "--context", paramLabel = "NAME", scope = ScopeType.INHERIT,
            description = "A cloud that 'lazuli context' knows, or 'local' (default: the current context).")
    private String contextName;

    @Option(names = "--project", paramLabel = "PROJECT", scope = ScopeType.INHERIT,
            description = "The project to work in (default: the context's, or the token's only one).")
    private String projectName;

    Main(List<CliService> services, Console console, Map<String, String> environment) {
        this.services = services;
        this.console = console;
        this.environment = environment;
    }

    public static void main(String[] arguments) {
        AdminClient.preload();
        Console console = new Console(System.in,
                System.out, System.err, Boolean.getBoolean("lazuli.terminal"), Integer.getInteger("lazuli.columns", DEFAULT_COLUMNS));
        int exitCode = InputText.problemOfArguments(arguments).map(new Failure(console, arguments)::misunderstood)
                .orElseGet(() -> run(console, arguments));
        if (!List.of(arguments).contains("--json")) {
            NewerCloud.note().ifPresent(console::note);
        }
        AdminClient.closeAll();
        System.exit(exitCode);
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
        return run(CliServices.ALL, console, environment, arguments);
    }

    /** The same with other services than the shipped ones. */
    public static int run(List<CliService> services, Console console, Map<String, String> environment, String... arguments) {
        Failure failure = new Failure(console, arguments);
        return new Main(services, console, environment).commandLine(arguments).setOut(console.writer())
                .setParameterExceptionHandler((e, args) -> failure.misunderstood(e))
                .setExecutionExceptionHandler((e, command, result) -> failure.failed(e))
                .setExecutionStrategy(Main::executeParsed)
                .execute(arguments);
    }

    /** The index of the first argument from {@code start} on that is neither a global option nor its one value. */
    private static int skipGlobalOptions(String[] arguments, int start) {
        int index = start;
        while (index < arguments.length && GLOBAL_OPTIONS.contains(arguments[index].split("=", 2)[0])) {
            index += arguments[index].contains("=") ? 1 : 2;
        }
        return index;
    }

    private static boolean isCommand(String[] arguments, String... words) {
        int index = 0;
        for (String word : words) {
            index = skipGlobalOptions(arguments, index);
            if (index >= arguments.length || !arguments[index++].equals(word)) {
                return false;
            }
        }
        return true;
    }

    private static int executeParsed(ParseResult given) {
        Main main = given.commandSpec().commandLine().getCommand();
        if (given.asCommandLineList().stream().anyMatch(CommandLine::isUsageHelpRequested)) {
            main.printHelp(given.asCommandLineList().getLast());
            return CommandLine.ExitCode.OK;
        }
        if (main.projectName != null && given.hasSubcommand()
                && main.actsOnWholeCloud(given.subcommand().commandSpec().name())) {
            throw new ParameterException(given.asCommandLineList().getLast(),
                    "'" + given.subcommand().commandSpec().name() + "' acts on the whole cloud, and takes no --project");
        }
        return new CommandLine.RunLast().execute(given);
    }

    private void printHelp(CommandLine command) {
        List<String> unknown = command.getUnmatchedArguments();
        // Picocli forgives every mistake beside --help, and would show the help of another command.
        if (!command.getSubcommands().isEmpty() && !unknown.isEmpty() && !unknown.getFirst().startsWith("-")) {
            throw new UnmatchedArgumentException(command, unknown);
        }
        console.print(command.getParent() == null ? HelpText.overview(spec, allCommands()) : HelpText.of(command.getCommandSpec()));
    }

    private List<Class<?>> allCommands() {
        return services.stream().flatMap(service -> service.commands().stream()).toList();
    }

    private boolean actsOnWholeCloud(String command) {
        return services.stream().anyMatch(service -> service.wholeCloudCommands().contains(command));
    }

    /** Has only the command that the first word names, if that is enough: to describe all takes longer than most of them run. */
    CommandLine commandLine(String... arguments) {
        int index = skipGlobalOptions(arguments, 0);
        String first = index >= arguments.length || arguments[index].equals(CompletionCommand.NAME) ? "" : arguments[index];
        List<Class<?>> all = allCommands();
        CommandLine line = new CommandLine(this);
        boolean onlyHelp = arguments.length == 0 || (arguments.length == 1 && Set.of("-h", "--help").contains(first));
        all.stream().filter(command -> command.getAnnotation(Command.class).name().equals(first)).findFirst()
                .<List<Class<?>>>map(List::of).orElse(onlyHelp ? List.of() : all).forEach(line::addSubcommand);
        // A project, a context or a directory may have the name of a command.
        line.getCommandSpec().parser().allowSubcommandsAsOptionParameters(true);
        StandardOptions.addTo(line);
        NumberOptions.addTo(line);
        return line.setCaseInsensitiveEnumValuesAllowed(true)
                // The arguments of a job reach it as they are, and the id of a durable entity begins with @.
                .setExpandAtFiles(!List.of(arguments).contains(RunCommand.NAME) && !isCommand(arguments, ExecCommand.NAME)
                        && !isCommand(arguments, JobsCommand.NAME, JobsCommand.ADD)
                        && !isCommand(arguments, WorkflowCommand.NAME, WorkflowCommand.ENTITY));
    }

    /** Whether the class of a command, or the field of an option or parameter, has {@link Destroys}. */
    static boolean destroys(Object commandOrField) {
        return commandOrField != null && (commandOrField instanceof Field field ? field : commandOrField.getClass())
                .isAnnotationPresent(Destroys.class);
    }

    private ParseResult givenCommand() {
        return spec.commandLine().getParseResult().asCommandLineList().getLast().getParseResult();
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
        ParseResult command = givenCommand();
        if (destroys(command.commandSpec().userObject())
                || command.matchedArgs().stream().anyMatch(argument -> destroys(argument.userObject()))) {
            chosen.ifPresent(ContextChoice::requireNamed);
        }
        if (!contextIsTold.getAndSet(true)) {
            chosen.filter(choice -> !choice.named()).ifPresent(choice -> console.note("lazuli: context " + choice));
        }
        return chosen.map(choice -> choice.context().endpoints()).orElseGet(this::givenEndpoints);
    }

    @Override
    public Optional<InstalledNode> installed() {
        return context().isPresent() || !endpoints.isEmpty() ? Optional.empty()
                : InstalledNode.find(data(), data != null || variable("LAZULI_DATA").isPresent(), environment);
    }

    @Override
    public List<String> givenEndpoints() {
        boolean https = ca != null || variable("LAZULI_CA").isPresent();
        return endpoints.stream().map(endpoint -> AdminUrl.parse(endpoint, https)).toList();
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
    public Optional<String> project() {
        return givenProject().or(() -> context().flatMap(choice -> choice.context().project()));
    }

    @Override
    public Optional<String> givenProject() {
        return Optional.ofNullable(projectName).map(Contexts::checkedProject);
    }

    @Override
    public Optional<Path> givenCa() {
        Optional<Path> file = Optional.ofNullable(ca).or(() -> variable("LAZULI_CA").map(Path::of));
        try {
            if (file.isPresent()) {
                Pem.certificatesOf(file.get());
            }
        } catch (IOException e) {
            throw new CliException("the CA in " + e.getMessage());
        }
        return file.map(named -> named.toAbsolutePath().normalize());
    }

    @Override
    public Trust trust() {
        Optional<Path> local = Optional.of(new CloudDirectory(data()).certificates().authoritiesFile()).filter(Files::exists)
                .or(() -> installed().filter(InstalledNode::isOwn).flatMap(InstalledNode::ca));
        return Trust.PUBLIC_ROOTS.and(givenCa()).and(context().isPresent() ? context().get().context().ca() : local);
    }

    @Override
    public synchronized Optional<ContextChoice> context() {
        if (!contextIsChosen) {
            boolean cloudIsNamed = data != null || !endpoints.isEmpty();
            if (cloudIsNamed && contextName != null && !contextName.equals(Contexts.LOCAL)) {
                throw new ParameterException(spec.commandLine(), "--context cannot be given with --data or --endpoint");
            }
            boolean nodeIsNamed = givenCommand().hasMatchedOption("--config");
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
    public List<CliService> services() {
        return services;
    }

    @Override
    public Console console() {
        return console;
    }

    @Override
    public int execute(String... command) {
        List<String> line = new ArrayList<>(List.of(command));
        line.add(context().map(choice -> "--context=" + choice.name())
                .orElse(data == null && installed().isPresent() ? "--context=" + Contexts.LOCAL : "--data=" + data()));
        endpoints.forEach(endpoint -> line.add("--endpoint=" + endpoint));
        givenCa().ifPresent(file -> line.add("--ca=" + file));
        givenToken().ifPresent(given -> line.add("--token=" + given));
        givenProject().filter(given -> !actsOnWholeCloud(command[0])).ifPresent(given -> line.add("--project=" + given));
        return run(services, console, environment, line.toArray(String[]::new));
    }

    @Override
    public int executeIn(Path directory, String... command) {
        List<String> line = new ArrayList<>(List.of(command));
        line.add("--data=" + directory);
        return run(services, console, environment, line.toArray(String[]::new));
    }

    @Override
    public void run() {
        console.print(HelpText.firstSteps());
    }
}
