package io.lazuli.storage.workflow.service;

import io.lazuli.api.workflow.HubApi;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.kernel.SettingsReader;
import io.lazuli.security.AccountKeys;
import io.lazuli.security.ConfiguredAccounts;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Hooks;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.storage.workflow.client.Hubs;
import io.lazuli.storage.workflow.service.manage.Backing;
import io.lazuli.storage.workflow.service.manage.HubAdmin;
import io.lazuli.storage.workflow.service.manage.WorkflowAdmin;
import io.lazuli.storage.workflow.service.manage.WorkflowRoutes;
import java.util.concurrent.TimeUnit;

/** The routes of the management API for hubs and workflows. */
public final class NodeWorkflowRoutes implements Service {

    @Override
    public Descriptor describe() {
        return Descriptor.named("workflow-routes").onlyOn(MemberFacts.EDGE);
    }

    @Override
    public void start(ServiceContext node) {
        long retentionMillis = new SettingsReader(node.config())
                .millisIn("lazuli.workflow.retention", 1_000, TimeUnit.SECONDS.toMillis(HubApi.MAX_SECONDS));
        node.routes(routes -> {
            Backing backing = new Backing(node.require(Hubs.class), node.require(AccountKeys.class),
                    node.require(ConfiguredAccounts.class).home().account(), node.place().development(), node.clock());
            new WorkflowRoutes(new HubAdmin(backing, retentionMillis),
                    new WorkflowAdmin(backing, node.require(Hooks.RoleKinds.class))).addTo(routes);
        });
    }
}
