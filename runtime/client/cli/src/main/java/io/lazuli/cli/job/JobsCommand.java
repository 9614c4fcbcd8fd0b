package io.lazuli.cli.job;

import io.lazuli.api.fabric.JobApi;
import io.lazuli.api.fabric.JobApi.Run;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.command.Destroys;
import io.lazuli.cli.terminal.CliException;
import java.time.ZoneId;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Adds and removes jobs, and shows and stops runs. Without a subcommand it lists them. */
@Command(name = JobsCommand.NAME, description = {
    "Lists jobs and their last runs, adds and removes jobs, prints a run's log, stops a run.",
    "A role with 'kind = job' in service.conf is a job too."},
        subcommands = {JobsCommand.ListJobs.class, AddJobCommand.class, JobsCommand.Remove.class, JobsCommand.Logs.class,
            JobsCommand.Stop.class})
public final class JobsCommand extends CloudCommand {

    public static final String NAME = "jobs";
    public static final String ADD = "add";

    @Mixin
    private final Selection selection = new Selection();

    @Override
    public Integer call() {
        return selection.print(this);
    }

    static final class Selection {

        @Parameters(paramLabel = "NAME[/ROLE]", arity = "0..1", description = "Only this deployment or job.")
        private String name;

        @Option(names = "--json", description = "Print JSON.")
        private boolean json;

        int print(CloudCommand command) {
            JobClient client = new JobClient(command.admin(), command.console());
            JobClient.Listing listing = name == null ? client.listAll()
                    : name.contains("/") ? client.list(RunAddress.parse(name)) : client.list(name);
            if (json) {
                command.printJson(listing);
            } else if (listing.jobs().isEmpty() && listing.runs().isEmpty()) {
                command.console().print("There are no jobs or runs" + (name == null ? "" : " of " + name)
                        + ". 'lazuli jobs add' adds a job.");
            } else {
                command.console().print(JobTables.of(listing, ZoneId.systemDefault()));
            }
            return 0;
        }
    }

    @Command(name = "list", description = "Lists jobs and their last runs.")
    static final class ListJobs extends CloudCommand {

        @Mixin
        private final Selection selection = new Selection();

        @Override
        public Integer call() {
            return selection.print(this);
        }
    }

    @Destroys
    @Command(name = "rm", description = "Removes a job of 'lazuli jobs add', and stops its runs.")
    static final class Remove extends CloudCommand {

        @Parameters(index = "0", paramLabel = "NAME", description = "The deployment.")
        private String name;

        @Parameters(index = "1", arity = "0..1", paramLabel = "JOB", description = "The job. NAME/JOB names it too.")
        private String job;

        @Option(names = "--json", description = "Print JSON.")
        private boolean json;

        @Override
        public Integer call() {
            RunAddress address = RunAddress.ofJob(name, job);
            Reply<JobApi.Removed> removed = admin().ask(JobApi.REMOVE, new JobApi.OfJob(address.deployment(), address.role()));
            if (json) {
                printJson(removed);
            } else {
                console().print("Removed " + address + ".");
                removed.value().stoppedRuns()
                        .forEach(number -> console().print("The run " + address.withNumber(number) + " is being stopped."));
            }
            return 0;
        }
    }

    @Command(name = "logs", description = "Prints the log of a run.")
    static final class Logs extends CloudCommand {

        @Parameters(paramLabel = "NAME/ROLE[/NUMBER]", description = "A run, or a job for its newest run.")
        private String name;

        @Option(names = {"-f", "--follow"}, description = "Print new lines until the run has ended.")
        private boolean follow;

        @Override
        public Integer call() {
            JobClient client = new JobClient(admin(), console());
            List<Run> runs = runs(client, RunAddress.parse(name));
            RunAddress address = RunAddress.of(runs.reversed().stream()
                    .filter(any -> !any.trigger().equals("Interactive")).findFirst().orElse(runs.getLast()));
            Run run = client.follow(address, console()::printRaw, () -> {}, any -> !follow || any.hasEnded());
            console().note(JobClient.describe(run));
            return 0;
        }
    }

    @Destroys
    @Command(name = "stop", description = "Stops a run. It is not repeated, and the job's schedule goes on.")
    static final class Stop extends CloudCommand {

        @Parameters(paramLabel = "NAME/ROLE[/NUMBER]", description = "A run, or a job for all its runs.")
        private String name;

        @Option(names = "--no-wait", description = "Do not wait until it has ended.")
        private boolean noWait;

        @Override
        public Integer call() {
            JobClient client = new JobClient(admin(), console());
            RunAddress address = RunAddress.parse(name);
            List<Run> stopping = runs(client, address).stream()
                    .filter(run -> address.number() != 0 || !run.hasEnded())
                    .map(run -> client.stop(RunAddress.of(run))).toList();
            if (stopping.isEmpty()) {
                console().print("All runs of " + name + " have ended.");
            }
            for (Run run : stopping) {
                console().print(JobClient.describe(
                        noWait ? run : client.follow(RunAddress.of(run), log -> {}, () -> {}, Run::hasEnded)));
            }
            return 0;
        }
    }

    private static List<Run> runs(JobClient client, RunAddress address) {
        List<Run> runs = Reply.values(client.list(address).runs());
        if (runs.isEmpty()) {
            throw new CliException("there is no run " + (address.number() == 0 ? "of " : "") + address + "; 'lazuli jobs "
                    + address.deployment() + "' lists those that are kept");
        }
        return runs;
    }
}
