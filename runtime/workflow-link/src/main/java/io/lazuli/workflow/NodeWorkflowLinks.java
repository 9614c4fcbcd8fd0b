package io.lazuli.workflow;

import io.lazuli.host.WorkflowAccess;
import io.lazuli.host.link.NodeServices;
import io.lazuli.security.ConfiguredAccounts;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Hooks;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.projects.Departure;
import io.lazuli.service.projects.DeploymentAccounts;
import io.lazuli.storage.workflow.client.Hubs;

/** Gives each deployment a hub, and joins the roles of this node to theirs. */
public final class NodeWorkflowLinks implements Service {

    @Override
    public Descriptor describe() {
        return Descriptor.named("workflow-links");
    }

    @Override
    public void start(ServiceContext node) {
        Hubs hubs = node.require(Hubs.class);
        DeploymentHubs ofDeployments =
                new DeploymentHubs(hubs, node.require(ConfiguredAccounts.class), () -> node.require(DeploymentAccounts.class));
        node.provide(Departure.class, ofDeployments);
        node.provide(WorkflowAccess.Source.class, ofDeployments);
        node.provide(NodeServices.OfWorkflows.class, new WorkflowLinks(hubs, ofDeployments));
        node.provide(Hooks.DeploymentData.class, ofDeployments);
    }
}
