package io.lazuli.cli.workflow;

import io.lazuli.cli.command.CliService;
import io.lazuli.cli.diagnosis.ServiceCheck;
import io.lazuli.cli.local.NodeConf;
import io.lazuli.kernel.ports.PortTable;
import java.util.List;

/** Workflows in the command line. */
public final class WorkflowCli implements CliService {

    @Override
    public List<Class<?>> commands() {
        return List.of(WorkflowCommand.class);
    }

    @Override
    public List<String> upLines(NodeConf firstNode) {
        return List.of("Workflows: " + firstNode.following(PortTable.WORKFLOW).advertisedUrl() + " (gRPC)");
    }

    @Override
    public List<StatusColumn> statusColumns() {
        return List.of(new StatusColumn("WORKFLOWS", PortTable.WORKFLOW));
    }

    @Override
    public List<ServiceCheck<?>> checks() {
        return List.of(new HubRules());
    }
}
