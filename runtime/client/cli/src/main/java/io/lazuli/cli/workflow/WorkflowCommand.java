package io.lazuli.cli.workflow;

import picocli.CommandLine.Command;

@Command(
        name = WorkflowCommand.NAME, synopsisSubcommandLabel = "COMMAND", mixinStandardHelpOptions = true,
        description = "Manages workflows and their hubs.",
        subcommands = {
            StartWorkflow.class, ListWorkflows.class, ShowWorkflow.class, ListChildren.class, Orders.Signal.class,
            Orders.Cancel.class, Orders.Terminate.class, Orders.Suspend.class, Orders.Resume.class, Orders.Rewind.class,
            Orders.Restart.class, BulkCommand.class, PurgeWorkflows.class, DurableEntityCommand.class, MakeToken.class,
            HubCommand.class
        })
public final class WorkflowCommand {

    public static final String NAME = "workflow";
    public static final String ENTITY = "entity";
}
