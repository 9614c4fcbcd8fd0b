package io.lazuli.cli.workflow;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.workflow.WorkflowApi;
import io.lazuli.api.workflow.WorkflowDetail;
import io.lazuli.cli.admin.AdminException;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.terminal.CliException;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "show", description = {
    "Shows a workflow, what it waits for, and its timeline.",
    "With --json it has its whole history, which the test kit can replay."})
final class ShowWorkflow extends HubCall {

    private static final int MAX_READS = 5;

    @Parameters(paramLabel = "ID", description = "The workflow's id.")
    private String id;

    @Option(names = {"-n", "--count"}, paramLabel = "N", defaultValue = "50",
            description = "The last N entries of the timeline, up to " + WorkflowApi.MAX_PAGE + " (default: ${DEFAULT-VALUE}).")
    private int count;

    @Override
    void run() {
        refuseEntityId(id, "show");
        if (count < 0 || count > WorkflowApi.MAX_PAGE) {
            throw new CliException("--count is 0 to " + WorkflowApi.MAX_PAGE + ", not " + count);
        }
        if (json) {
            printJson(IntStream.range(0, MAX_READS).mapToObj(read -> withHistory()).flatMap(Optional::stream).findFirst()
                    .orElseThrow(() -> new CliException("the workflow continues as new too fast to be read; suspend it first")));
        } else {
            console().print(WorkflowText.of(show().value()));
        }
    }

    private Reply<WorkflowDetail> show() {
        return cloud().ask(WorkflowApi.SHOW, new WorkflowApi.ShowWorkflow(account(), hub(), id, null, null, count));
    }

    /** Empty if another execution has begun meanwhile. */
    private Optional<ObjectNode> withHistory() {
        Reply<WorkflowDetail> shown = show();
        List<Reply<WorkflowApi.HistoryPage>> pages;
        try {
            pages = cloud().pages(WorkflowApi.HISTORY,
                    marker -> new WorkflowApi.ReadHistory(account(), hub(), id, WorkflowApi.MAX_HISTORY_PAGE, marker),
                    WorkflowApi.HistoryPage::nextMarker);
        } catch (AdminException e) {
            if (e.code().equals("ExecutionReplaced")) {
                return Optional.empty();
            }
            throw e;
        }
        ObjectNode whole = shown.json().deepCopy();
        for (String part : List.of("history", "inbox")) {
            pages.stream().flatMap(page -> page.json().path(part).valueStream()).forEach(whole.putArray(part)::add);
        }
        return Optional.of(whole).filter(same -> pages.getFirst().value().executionId().equals(shown.value().executionId()));
    }
}
