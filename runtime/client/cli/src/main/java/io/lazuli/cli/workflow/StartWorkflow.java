package io.lazuli.cli.workflow;

import io.lazuli.api.workflow.WorkflowApi;
import io.lazuli.api.workflow.WorkflowDetail;
import io.lazuli.cli.admin.Patience;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.command.Destroys;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.NumberOptions;
import java.util.List;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "start", description = "Starts a workflow and prints its id. It fails if the id is taken.")
final class StartWorkflow extends HubCall {

    @Parameters(index = "0", paramLabel = "NAME", description = "The workflow's name; for a role, that of the role.")
    private String name;

    @Parameters(index = "1", arity = "0..1", paramLabel = "JSON", description = Payload.DESCRIPTION)
    private String input;

    @Mixin
    private Payload payload;

    @Option(names = "--id", paramLabel = "ID", description = "The workflow's id (default: a random one).")
    private String id;

    @Destroys
    @Option(names = "--replace", description = "Replace a finished workflow of this id.")
    private boolean replace;

    @Option(names = "--workflow-version", paramLabel = "VERSION", description = "The version of the workflow (default: none).")
    private String version;

    @Option(names = "--tag", paramLabel = "KEY=VALUE", description = "A tag; may be repeated.")
    private List<String> tags = List.of();

    @Option(names = "--at", paramLabel = "TIME", description = "Start later: at '2030-01-31 14:00', or in 10m.")
    private String at;

    @Option(names = "--wait",
            description = "Wait for the end and print the result. The exit status is 1 unless it has completed.")
    private boolean waits;

    @Option(names = "--timeout", paramLabel = "SECONDS", converter = NumberOptions.Seconds.class,
            description = "With --wait: give up after so long, or up to 10 s later. The workflow goes on (default: never).")
    private Integer timeoutSeconds;

    @Override
    void run() {
        refuseEntityId(id, "signal");
        if (timeoutSeconds != null && (!waits || timeoutSeconds < 1)) {
            throw new CliException("--timeout needs --wait, and is at least 1");
        }
        if (id != null && id.isEmpty()) {
            throw new CliException("--id must not be empty");
        }
        Long atMillis = dueMillis(at);
        byte[] bytes = payload.bytes(input);
        Reply<WorkflowApi.WorkflowId> started = cloud().ask(WorkflowApi.START,
                new WorkflowApi.StartWorkflow(account(), hub(), name, id, version, atMillis, tags, replace ? true : null, bytes));
        if (waits) {
            console().note("Started " + started.value().id() + ".");
            printResult(awaitEnd(started.value().id()));
        } else {
            tell(started, WorkflowApi.WorkflowId::id);
        }
    }

    private Reply<WorkflowDetail> awaitEnd(String started) {
        long firstNanos = System.nanoTime();
        WorkflowApi.ShowWorkflow request = new WorkflowApi.ShowWorkflow(account(), hub(), started, true, null, 0);
        while (true) {
            Reply<WorkflowDetail> shown = Patience.patiently(() -> cloud().ask(WorkflowApi.SHOW, request));
            WorkflowDetail workflow = shown.value();
            if (workflow.completedMillis() != null) {
                return shown;
            }
            String waitsFor = workflow.waits().stream().findFirst().map(wait -> ", and waits for " + wait.text()).orElse("");
            if (timeoutSeconds != null && System.nanoTime() - firstNanos >= TimeUnit.SECONDS.toNanos(timeoutSeconds)) {
                throw new CliException("the workflow '" + started + "' has not ended in " + timeoutSeconds + " s; it is "
                        + workflow.status() + waitsFor);
            }
            console().progress("it is " + workflow.status() + waitsFor);
        }
    }

    private void printResult(Reply<WorkflowDetail> shown) {
        WorkflowDetail workflow = shown.value();
        boolean completed = workflow.status().equals("Completed");
        console().clearProgress();
        if (json || completed && workflow.output() != null) {
            tell(shown, WorkflowDetail::output);
        }
        if (!completed) {
            String cause = workflow.failure() == null ? workflow.output() : WorkflowText.error(workflow.failure());
            throw new CliException("the workflow '" + workflow.id() + "' has ended as " + workflow.status()
                    + (cause == null ? "" : ": " + WorkflowText.shortened(cause, WorkflowText.LINE_CHARS)));
        }
    }
}
