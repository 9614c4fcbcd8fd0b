package io.lazuli.cli.job;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.command.CloudCommand;
import io.lazuli.cli.deployment.UpdateWatch;
import io.lazuli.cli.local.Processes;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Console;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The management API for jobs. Once the cloud has answered, requests are repeated while it gets over the death of a node. */
public final class JobClient {

    private static final int NOT_FOUND = 404;

    /** Jobs and runs as the API gives them. */
    record Listing(List<JsonNode> jobs, List<JsonNode> runs) {}

    private final AdminClient admin;
    private final Console console;
    private boolean answered;

    public JobClient(AdminClient admin, Console console) {
        this.admin = admin;
        this.console = console;
    }

    static boolean hasEnded(JsonNode run) {
        return run.hasNonNull("endedAtMillis");
    }

    /** One sentence about the state of a run. */
    static String describe(JsonNode run) {
        return RunAddress.of(run) + " " + run.path("state").asText()
                + (run.hasNonNull("error") ? ": " + run.path("error").asText() : "");
    }

    Listing listAll() {
        List<String> names = new ArrayList<>();
        patiently(() -> admin.get("/deployments")).path("deployments").forEach(each -> names.add(each.path("name").asText()));
        return listExisting(names);
    }

    /** A deployment that is removed meanwhile has no jobs, and neither has a cloud of an earlier version. */
    private Listing listExisting(List<String> deployments) {
        Listing all = new Listing(new ArrayList<>(), new ArrayList<>());
        for (String deployment : deployments) {
            try {
                addTo(all, deployment);
            } catch (AdminException e) {
                if (e.status() != NOT_FOUND) {
                    throw e;
                }
            }
        }
        return all;
    }

    Listing list(String deployment) {
        return addTo(new Listing(new ArrayList<>(), new ArrayList<>()), deployment);
    }

    Listing list(RunAddress address) {
        Listing all = list(address.deployment());
        return new Listing(
                all.jobs().stream().filter(address::covers).toList(), all.runs().stream().filter(address::covers).toList());
    }

    private Listing addTo(Listing listing, String deployment) {
        JsonNode answer = patiently(() -> admin.get(CloudCommand.deploymentPath(deployment) + "/jobs"));
        answer.path("jobs").forEach(listing.jobs()::add);
        answer.path("runs").forEach(listing.runs()::add);
        return listing;
    }

    /** Starts one run, however often the request has to be sent. */
    JsonNode start(RunAddress job, String requestId, List<String> arguments) {
        return patiently(() -> admin.post(job.path(), Map.of("requestId", requestId, "arguments", arguments)));
    }

    JsonNode stop(RunAddress run) {
        return patiently(() -> admin.post(run.path() + "/stop", Map.of()));
    }

    /** For a drained node, which gets no new runs. */
    public void awaitRunsOn(String node, long deadlineNanos) {
        for (JsonNode run : listAll().runs()) {
            RunAddress address = RunAddress.of(run);
            Predicate<JsonNode> there = any -> address.covers(any) && !hasEnded(any) && any.path("node").asText().equals(node);
            while (there.test(run) && listExisting(List.of(address.deployment())).runs().stream().anyMatch(there)) {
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
    JsonNode follow(RunAddress address, Consumer<String> log, Runnable beforeEachPage, Predicate<JsonNode> until) {
        long offset = 0;
        while (true) {
            beforeEachPage.run();
            JsonNode run = read(address, offset);
            JsonNode page = run.path("log");
            if (page.path("skipped").asBoolean()) {
                console.note("lazuli: a part of the log is not available any more");
            }
            offset = page.path("nextOffset").asLong();
            if (!page.path("text").asText().isEmpty()) {
                log.accept(page.path("text").asText());
            } else if (until.test(run)) {
                console.clearProgress();
                return run;
            } else {
                if (run.path("state").asText().equals("Pending")) {
                    console.progress(address + " waits for " + (run.path("attempt").asInt() > 1 ? "its back-off" : "a node"));
                } else {
                    console.clearProgress();
                }
                Processes.pause();
            }
        }
    }

    private JsonNode read(RunAddress address, long offset) {
        return patiently(() -> admin.get(address.path() + "?offset=" + offset));
    }

    private JsonNode patiently(Supplier<JsonNode> request) {
        JsonNode answer = answered ? UpdateWatch.patiently(request) : request.get();
        answered = true;
        return answer;
    }
}
