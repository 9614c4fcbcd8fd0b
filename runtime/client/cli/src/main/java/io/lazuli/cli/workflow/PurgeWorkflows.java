package io.lazuli.cli.workflow;

import io.lazuli.api.workflow.WorkflowApi;
import io.lazuli.cli.command.Destroys;
import io.lazuli.cli.terminal.CliException;
import io.lazuli.cli.terminal.DurationText;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Destroys
@Command(name = "purge", description = "Deletes one finished workflow, or all of a status and age, with their finished children.")
final class PurgeWorkflows extends HubCall {

    @Parameters(arity = "0..1", paramLabel = "ID", description = "The workflow's id.")
    private String id;

    @Option(names = "--status", paramLabel = "STATUS", split = ",",
            description = "All of these: completed, failed, canceled, terminated.")
    private List<String> statuses = List.of();

    @Option(names = "--older-than", paramLabel = "AGE",
            description = "All that have ended so long ago, such as 7d; 0 for any age.")
    private String olderThan;

    @Option(names = "--keep-children", description = "Leave children that are not chosen themselves.")
    private boolean keepsChildren;

    @Override
    void run() {
        refuseEntityId(id, "delete");
        if ((id == null) == (statuses.isEmpty() && olderThan == null)) {
            throw new CliException("name one workflow by its id, or many with --status and --older-than");
        }
        long purged = id == null ? purgeMany()
                : cloud().call(WorkflowApi.PURGE, new WorkflowApi.PurgeWorkflow(account(), hub(), id, !keepsChildren)).purged();
        if (json) {
            printJson(Map.of("purged", purged));
        } else {
            console().print("Purged " + purged + (purged == 1 ? " workflow." : " workflows."));
        }
    }

    private long purgeMany() {
        long seconds = olderThan == null ? 0 : DurationText.of("--older-than", olderThan).toSeconds();
        long purged = 0;
        String marker = null;
        do {
            if (marker != null) {
                console().progress("purged " + purged);
            }
            WorkflowApi.Purged page = cloud().call(WorkflowApi.PURGE_FINISHED,
                    new WorkflowApi.PurgeFinished(account(), hub(), statuses, seconds, !keepsChildren, marker));
            purged += page.purged();
            marker = page.nextMarker();
        } while (marker != null);
        return purged;
    }
}
