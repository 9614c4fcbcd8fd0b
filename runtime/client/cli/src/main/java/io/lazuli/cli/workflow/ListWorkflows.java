package io.lazuli.cli.workflow;

import io.lazuli.api.workflow.WorkflowApi;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Table;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "list", description = "Lists the workflows of a hub, the newest first.")
final class ListWorkflows extends HubCall {

    @Mixin
    private FilterOptions options;

    @Option(names = {"-n", "--count"}, paramLabel = "N", defaultValue = "100",
            description = "At most so many; 0 for all (default: ${DEFAULT-VALUE}).")
    private int count;

    /** What {@code --json} prints. */
    record Listed(List<Reply<WorkflowApi.Summary>> workflows, boolean more) {}

    @Override
    void run() {
        if (count < 0) {
            throw new CliException("--count must not be negative");
        }
        Listed listed = read();
        if (json) {
            printJson(listed);
            return;
        }
        Table table = new Table("ID", "NAME", "STATUS", "CREATED", "TOOK", "");
        for (WorkflowApi.Summary one : Reply.values(listed.workflows())) {
            table.row(one.id(), WorkflowText.named(one.name(), one.version()), one.status(),
                    WorkflowText.time(one.createdMillis()),
                    WorkflowText.took(one.createdMillis(), one.completedMillis()),
                    one.unserved() ? "no worker serves this name"
                    : WorkflowText.shortened(one.problem(), WorkflowText.CELL_CHARS));
        }
        console().print(table.toString());
        if (listed.more()) {
            console().note("There may be more; '--count 0' lists all.");
        }
    }

    private Listed read() {
        WorkflowApi.Filter filter = options.filter();
        refuseEntityId(filter.prefix(), "list");
        int wanted = count == 0 ? Integer.MAX_VALUE : count;
        List<Reply<WorkflowApi.Summary>> found = new ArrayList<>();
        String marker = null;
        do {
            Reply<WorkflowApi.WorkflowPage> page = cloud().ask(WorkflowApi.LIST, new WorkflowApi.ListWorkflows(account(), hub(),
                    filter, Math.min(WorkflowApi.MAX_PAGE, wanted - found.size()), marker));
            if (!filter.tags().isEmpty() && (page.value().tags() == null || page.value().tags().isEmpty())) {
                throw new CliException("this node cannot search by tags; upgrade it first");
            }
            found.addAll(page.elements(WorkflowApi.WorkflowPage::workflows, "workflows"));
            marker = page.value().nextMarker();
        } while (marker != null && found.size() < wanted);
        return new Listed(found, marker != null);
    }
}
