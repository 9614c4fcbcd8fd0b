package io.lazuli.cli.workflow;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

@Command(
        name = WorkflowCommand.NAME, synopsisSubcommandLabel = "COMMAND", mixinStandardHelpOptions = true,
        description = "Manages workflows and their hubs.",
        subcommands = {
            StartWorkflow.class, ListWorkflows.class, ShowWorkflow.class, ListChildren.class, Orders.Signal.class,
            Orders.Cancel.class, Orders.Terminate.class, Orders.Suspend.class, Orders.Resume.class, Orders.Rewind.class,
            Orders.Restart.class, BulkCommand.class, PurgeWorkflows.class, DurableEntityCommand.class, MakeToken.class,
            HubCommand.class
        })
public final class WorkflowCommand implements Runnable {

    public static final String NAME = "workflow";
    public static final String ENTITY = "entity";

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "'workflow' needs a command");
    }
}
