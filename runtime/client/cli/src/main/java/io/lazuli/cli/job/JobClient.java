package io.lazuli.cli.job;

import io.lazuli.api.fabric.Deployment;
import io.lazuli.api.fabric.DeploymentApi;
import io.lazuli.api.fabric.JobApi;
import io.lazuli.api.fabric.JobApi.Job;
import io.lazuli.api.fabric.JobApi.Run;
import io.lazuli.api.fabric.OfDeployment;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.Lookup;
import io.lazuli.cli.admin.Patience;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.local.Processes;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The management API for jobs. Once the cloud has answered, requests are repeated while it gets over the death of a node. */
public final class JobClient {

    /** Jobs and runs as the API gives them. */
    record Listing(List<Reply<Job>> jobs, List<Reply<Run>> runs) {}

    private final AdminClient admin;
    private final Console console;
    private boolean answered;

    public JobClient(AdminClient admin, Console console) {
        this.admin = admin;
        this.console = console;
    }

    /** One sentence about the state of a run. */
    static String describe(Run run) {
        return RunAddress.of(run) + " " + run.state() + (run.error() == null ? "" : ": " + run.error());
    }

    Listing listAll() {
        return listExisting(
                patiently(() -> admin.call(DeploymentApi.LIST)).deployments().stream().map(Deployment::name).toList());
    }

    /** A deployment that is removed meanwhile has no jobs, and neither has a cloud of an earlier version. */
    private Listing listExisting(List<String> deployments) {
        Listing all = new Listing(new ArrayList<>(), new ArrayList<>());
        for (String deployment : deployments) {
            Lookup.found(() -> addTo(all, deployment));
        }
        return all;
    }

    Listing list(String deployment) {
        return addTo(new Listing(new ArrayList<>(), new ArrayList<>()), deployment);
    }

    Listing list(RunAddress address) {
        Listing all = list(address.deployment());
        return new Listing(
                all.jobs().stream().filter(job -> address.covers(RunAddress.of(job.value()))).toList(),
                all.runs().stream().filter(run -> address.covers(RunAddress.of(run.value()))).toList());
    }

    private Listing addTo(Listing listing, String deployment) {
        Reply<JobApi.Jobs> answer = patiently(() -> admin.ask(JobApi.LIST, new OfDeployment(deployment)));
        listing.jobs().addAll(answer.elements(JobApi.Jobs::jobs, "jobs"));
        listing.runs().addAll(answer.elements(JobApi.Jobs::runs, "runs"));
        return listing;
    }

    /** Starts one run, however often the request has to be sent. */
    Run start(RunAddress job, String requestId, List<String> arguments, List<String> secrets, int instance) {
        // An earlier release refuses these fields.
        JobApi.RunOptions options =
                new JobApi.RunOptions(requestId, arguments, secrets.isEmpty() ? null : secrets, instance == 0 ? null : instance);
        return patiently(() -> admin.call(JobApi.START, new JobApi.StartRun(job.deployment(), job.role(), options)));
    }

    Run stop(RunAddress run) {
        return patiently(() -> admin.call(JobApi.STOP, new JobApi.OfRun(run.deployment(), run.role(), run.number())));
    }

    /** Names a run of the deployment that the node has now. */
    public Optional<String> runOn(String node, String deployment) {
        return Reply.values(listExisting(List.of(deployment)).runs()).stream()
                .filter(run -> !run.hasEnded() && node.equals(run.node())).findFirst().map(run -> RunAddress.of(run).toString());
    }

    /** For a drained node, which gets no new runs. */
    public void awaitRunsOn(String node, long deadlineNanos) {
        for (Run run : Reply.values(listAll().runs())) {
            RunAddress address = RunAddress.of(run);
            Predicate<Run> there = any -> address.covers(RunAddress.of(any)) && !any.hasEnded() && node.equals(any.node());
            while (there.test(run)
                    && Reply.values(listExisting(List.of(address.deployment())).runs()).stream().anyMatch(there)) {
                if (System.nanoTime() - deadlineNanos > 0) {
                    throw new CliException(node + " still has the run " + address + ", which cannot move; wait for it, or end it "
                            + "with 'lazuli jobs stop " + address + "'");
                }
                console.progress("waiting for the run " + address);
                Processes.pause();
            }
        }
    }

    /** Passes the run's log on from its start, until it is all read and the run is as wanted. Returns the run. */
    Run follow(RunAddress address, Consumer<String> log, Runnable beforeEachPage, Predicate<Run> until) {
        long offset = 0;
        while (true) {
            beforeEachPage.run();
            Run run = read(address, offset);
            JobApi.RunLog page = Objects.requireNonNullElse(run.log(), new JobApi.RunLog("", offset, false));
            if (page.skipped()) {
                console.note("lazuli: a part of the log is not available any more");
            }
            offset = page.nextOffset();
            if (!page.text().isEmpty()) {
                log.accept(page.text());
            } else if (until.test(run)) {
                console.clearProgress();
                return run;
            } else {
                if (run.state().equals("Pending")) {
                    console.progress(address + " waits for " + (run.attempt() > 1 ? "its back-off" : "a node")
                            + (run.error() == null ? "" : ": " + run.error()));
                } else {
                    console.clearProgress();
                }
                Processes.pause();
            }
        }
    }

    /** @param run {@code deployment/role/number} */
    public String endOfLog(String run, int maxChars) {
        StringBuilder end = new StringBuilder();
        follow(RunAddress.parse(run), text -> end.append(text).delete(0, Math.max(0, end.length() - maxChars)), () -> {},
                any -> true);
        return end.toString();
    }

    private Run read(RunAddress address, long offset) {
        return patiently(() -> admin.call(
                JobApi.READ, new JobApi.ReadRun(address.deployment(), address.role(), address.number(), offset)));
    }

    private <R> R patiently(Supplier<R> request) {
        R answer = answered ? Patience.patiently(request) : request.get();
        answered = true;
        return answer;
    }
}
