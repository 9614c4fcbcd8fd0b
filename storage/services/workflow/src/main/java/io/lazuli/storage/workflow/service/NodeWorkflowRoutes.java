package io.lazuli.storage.workflow.service;

import io.lazuli.kernel.MemberFacts;
import io.lazuli.security.AccountKeys;
import io.lazuli.security.ConfiguredAccounts;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Hooks;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.projects.Projects;
import io.lazuli.storage.workflow.client.Hubs;
import io.lazuli.storage.workflow.service.manage.Backing;
import io.lazuli.storage.workflow.service.manage.BulkAdmin;
import io.lazuli.storage.workflow.service.manage.EntityAdmin;
import io.lazuli.storage.workflow.service.manage.HubAdmin;
import io.lazuli.storage.workflow.service.manage.HubsOfDeployments;
import io.lazuli.storage.workflow.service.manage.WorkflowAdmin;
import io.lazuli.storage.workflow.service.manage.WorkflowRoutes;

/** The routes of the management API for hubs and workflows. */
public final class NodeWorkflowRoutes implements Service {

    @Override
    public Descriptor describe() {
        return Descriptor.named("workflow-routes").onlyOn(MemberFacts.EDGE);
    }

    @Override
    public void start(ServiceContext node) {
        long retentionMillis = node.config().getDuration("lazuli.workflow.retention").toMillis();
        node.routes(routes -> {
            Backing backing = new Backing(node.require(Hubs.class), node.require(AccountKeys.class),
                    HubsOfDeployments.of(node.require(Projects.class), node.require(ConfiguredAccounts.class).home().account()),
                    node.place().development(), node.clock());
            new WorkflowRoutes(new HubAdmin(backing, retentionMillis),
                    new WorkflowAdmin(backing, node.require(Hooks.RoleKinds.class)), new BulkAdmin(backing),
                    new EntityAdmin(backing)).addTo(routes);
        });
    }
}
