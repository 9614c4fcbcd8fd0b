package io.lazuli.cli.workflow;

import io.lazuli.api.workflow.WorkflowApi;
import io.lazuli.cli.admin.Reply;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "children", description = "Lists the children of all rounds of a workflow as a tree, the newest first.")
final class ListChildren extends HubCall {

    @Parameters(paramLabel = "ID", description = "The workflow's id.")
    private String id;

    @Option(names = {"-n", "--count"}, paramLabel = "N", defaultValue = "100",
            description = "At most so many of its own children; 0 for all (default: ${DEFAULT-VALUE}).")
    private int count;

    /** What {@code --json} prints. */
    record Listed(List<Reply<WorkflowApi.Descendant>> children, boolean more) {}

    @Override
    void run() {
        refuseEntityId(id, "show");
        if (count < 0) {
            throw new CliException("--count must not be negative");
        }
        Listed listed = read();
        if (json) {
            printJson(listed);
            return;
        }
        Table table = new Table("ID", "NAME", "STATUS", "CREATED", "TOOK", "");
        for (WorkflowApi.Descendant child : Reply.values(listed.children())) {
            WorkflowApi.Summary one = child.workflow();
            table.row("  ".repeat(child.depth()) + one.id(), WorkflowText.named(one.name(), one.version()), one.status(),
                    WorkflowText.time(one.createdMillis()), WorkflowText.took(one.createdMillis(), one.completedMillis()),
                    Stream.of(child.earlierRound() ? "of an earlier round" : null,
                            child.moreChildren() ? "has more children" : null,
                            WorkflowText.shortened(one.problem(), WorkflowText.CELL_CHARS))
                            .filter(Objects::nonNull).collect(Collectors.joining("; ")));
        }
        console().print(table.toString());
        if (listed.more()) {
            console().note("There may be more; '--count 0' lists all.");
        }
    }

    private Listed read() {
        int wanted = count == 0 ? Integer.MAX_VALUE : count;
        List<Reply<WorkflowApi.Descendant>> found = new ArrayList<>();
        String marker = null;
        do {
            Reply<WorkflowApi.ChildPage> page = cloud().ask(WorkflowApi.CHILDREN,
                    new WorkflowApi.ListChildren(account(), hub(), id, Math.min(WorkflowApi.MAX_PAGE, wanted), marker));
            found.addAll(page.elements(WorkflowApi.ChildPage::children, "children"));
            wanted -= (int) page.value().children().stream().filter(child -> child.depth() == 0).count();
            marker = page.value().nextMarker();
        } while (marker != null && wanted > 0);
        return new Listed(found, marker != null);
    }
}
