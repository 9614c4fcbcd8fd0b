package io.lazuli.cli.job;

import io.lazuli.api.fabric.JobApi;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.NumberOptions;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code lazuli jobs add}. */
@Command(name = JobsCommand.ADD, showEndOfOptionsDelimiterInUsageHelp = true, description = {
    "Gives a deployment a job: a command with the code, settings and volumes of one of its roles.",
    "Nothing restarts, and the job outlasts deploys and rollbacks."})
final class AddJobCommand extends CloudCommand {

    @Parameters(index = "0", paramLabel = "NAME", description = "The deployment.")
    private String name;

    @Parameters(index = "1", paramLabel = "JOB", description = "A name for the job. NAME/JOB names it too.")
    private String jobName;

    @Parameters(index = "2..*", paramLabel = "COMMAND", description = "A program and its arguments. No shell reads them.")
    private List<String> words = List.of();

    @Option(names = "--schedule", paramLabel = "CRON",
            description = "When it runs, such as '0 3 * * *' or @hourly (default: only by 'lazuli run').")
    private String schedule;

    @Option(names = "--time-zone", paramLabel = "ZONE", description = "Of the schedule, such as Europe/Berlin (default: UTC).")
    private String timeZone;

    @Option(names = "--role", paramLabel = "ROLE",
            description = "The role whose code, settings and volumes it gets (default: the only one, or the web role).")
    private String role;

    @Option(names = "--timeout", paramLabel = "DURATION", converter = NumberOptions.Seconds.class,
            description = "A run that takes longer fails, such as 30min (default: no limit).")
    private Integer timeoutSeconds;

    @Option(names = "--retries", paramLabel = "N", description = "How often a failed or lost run is repeated (default: 0).")
    private Integer retries;

    @Option(names = "--no-entrypoint", description = "Run the command itself, and not the entrypoint of the role's image.")
    private boolean noEntrypoint;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() {
        boolean joined = name.contains("/");
        List<String> command = joined ? Stream.concat(Stream.of(jobName), words.stream()).toList() : words;
        requireCommand(command);
        RunAddress job = RunAddress.ofJob(name, joined ? null : jobName);
        Long timeoutMillis = timeoutSeconds == null ? null : Duration.ofSeconds(timeoutSeconds).toMillis();
        Reply<JobApi.Job> added = admin().ask(JobApi.ADD, new JobApi.AddJob(job.deployment(), job.role(),
                new JobApi.NewJob(command, role, schedule, timeZone, retries, timeoutMillis, noEntrypoint)));
        if (json) {
            printJson(added);
        } else {
            console().print(JobTables.ofAdded(added.value()));
        }
        return 0;
    }

    /** The parser drops the {@code --}. So a forgotten name, or a schedule without quotes, would change the command unseen. */
    private void requireCommand(List<String> command) {
        List<String> typed = spec.root().commandLine().getParseResult().originalArgs();
        int delimiter = typed.indexOf("--");
        if (command.isEmpty() || (delimiter >= 0 && typed.size() - delimiter - 1 != command.size())) {
            throw new CliException("write the deployment and a name for the job before --, the command after it, and a schedule"
                    + " in quotes: lazuli jobs add shop nightly --schedule '0 3 * * *' -- python manage.py cleanup");
        }
    }
}
