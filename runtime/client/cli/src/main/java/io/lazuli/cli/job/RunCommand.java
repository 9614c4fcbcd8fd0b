package io.lazuli.cli.job;

import io.lazuli.api.fabric.JobApi.Run;
import io.lazuli.api.shell.ShellApi;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.exec.RemoteShell;
import io.lazuli.cli.exec.ShellConnection;
import io.lazuli.cli.terminal.CliException;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Starts a run, and stands for it: has its output and its exit code, and stops it when it is ended. */
@Command(name = RunCommand.NAME, showEndOfOptionsDelimiterInUsageHelp = true, description = {
    "Runs a job or a worker's code once, shows its output and ends with its exit code.",
    "For a role of another kind, the arguments are a command to run with its package and settings.", "Ctrl-C stops the run."})
public final class RunCommand extends CloudCommand {

    public static final String NAME = "run";

    /** After Ctrl-C. A little more than the default stop timeout. */
    private static final long MAX_STOP_SECONDS = 35;
    private static final Pattern RECORD = Pattern.compile("\\d{4}-\\S+Z (OUT )?(.*)", Pattern.DOTALL);

    @Parameters(index = "0", paramLabel = "NAME/ROLE", description = "The deployment and its role.")
    private String name;

    @Parameters(index = "1..*", paramLabel = "ARGUMENT", description = "For the job. Write -- before any that begin with -.")
    private List<String> arguments = new ArrayList<>();

    @Option(names = {"-d", "--detach"}, description = "Print the run's name and do not wait.")
    private boolean detach;

    @Option(names = {"-i", "-it", "--interactive"}, description = "Run the arguments as a command, with this input and terminal. "
            + "Its output is not logged, and it ends with the connection.")
    private boolean interactive;

    @Option(names = "--secret", paramLabel = "KEY=NAME",
            description = "A setting of this run only, whose value is that secret of the project; may be repeated.")
    private List<String> secrets = List.of();

    @Option(names = "--instance", paramLabel = "N", description = "The instance whose volumes the run uses (default: 0).")
    private int instance;

    @Option(names = "--request-id", paramLabel = "TEXT", description = "Commands with the same text share one run.")
    private String givenRequestId;

    private final AtomicBoolean stopWanted = new AtomicBoolean();
    private final CountDownLatch finished = new CountDownLatch(1);
    private boolean inputIsNoted;

    @Override
    public Integer call() throws InterruptedException {
        RunAddress job = RunAddress.parse(name);
        if (job.number() != 0) {
            throw new CliException("a new run gets its number from the cloud; write " + job.withNumber(0));
        }
        if (interactive) {
            return runInteractively(job);
        }
        String requestId = Objects.requireNonNullElseGet(givenRequestId, () -> UUID.randomUUID().toString());
        JobClient client = new JobClient(admin(), console());
        // Fails at once if there is no cloud.
        client.list(job.deployment());
        noteDroppedInput();
        if (detach) {
            RunAddress run = RunAddress.of(client.start(job, requestId, arguments, secrets, instance));
            console().print(run.toString());
            console().note("'lazuli jobs logs -f " + run + "' shows its log.");
            return 0;
        }
        Runtime.getRuntime().addShutdownHook(new Thread(this::stopAndWait));
        try {
            return attend(client, RunAddress.of(client.start(job, requestId, arguments, secrets, instance)));
        } catch (AdminException | CliException e) {
            if (e instanceof AdminException refused && refused.status() != HttpURLConnection.HTTP_UNAVAILABLE) {
                throw e;
            }
            throw new CliException(e.getMessage() + "; the run may go on, see 'lazuli jobs " + job + "'");
        } finally {
            finished.countDown();
        }
    }

    private int runInteractively(RunAddress job) throws InterruptedException {
        if (detach || givenRequestId != null) {
            throw new CliException("an interactive run belongs to its connection, so -i takes neither --detach nor --request-id");
        }
        return RemoteShell.run(options(), arguments, invocation -> admin().connect(ShellApi.RUN,
                new ShellApi.Run(job.deployment(), job.role(), invocation, secrets, instance), ShellConnection::new));
    }

    private void noteDroppedInput() {
        if (!inputIsNoted && console().hasWaitingInput()) {
            inputIsNoted = true;
            console().note("lazuli: the run does not get the input that waits here; 'lazuli run -i " + name
                    + " -- COMMAND' passes input on");
        }
    }

    private int attend(JobClient client, RunAddress address) {
        Run run = client.follow(address, this::print, () -> {
            noteDroppedInput();
            if (stopWanted.getAndSet(false)) {
                console().note("lazuli: stopping " + RunAddress.of(client.stop(address)));
            }
        }, Run::hasEnded);
        int exitCode = Objects.requireNonNullElse(run.exitCode(), 1);
        if (exitCode != 0) {
            console().note("lazuli: " + JobClient.describe(run));
        }
        return run.retriedAs() != null ? attend(client, address.withNumber(run.retriedAs())) : exitCode;
    }

    /** What the job has printed goes to standard output, what it has logged to standard error. */
    private void print(String log) {
        log.lines().forEach(line -> {
            Matcher parts = RECORD.matcher(line);
            if (!parts.matches()) {
                console().note(line);
            } else if (parts.group(1) == null) {
                console().note(parts.group(2));
            } else {
                console().print(parts.group(2));
            }
        });
    }

    /** The command's own thread stops the run, because it may not know its number yet. */
    private void stopAndWait() {
        stopWanted.set(true);
        try {
            if (!finished.await(MAX_STOP_SECONDS, TimeUnit.SECONDS)) {
                console().note("lazuli: the run is not known to have ended; see 'lazuli jobs " + name + "'");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
