package io.lazuli.workflow;

import io.lazuli.api.access.IsolationApi;
import io.lazuli.host.link.NodeServices;
import io.lazuli.kernel.DevelopmentMode;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.security.ConfiguredAccounts;
import io.lazuli.service.ClusterMembers;
import io.lazuli.service.Descriptor;
import io.lazuli.service.Hooks;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.periodic.Periodic;
import io.lazuli.service.projects.Departure;
import io.lazuli.service.projects.DeploymentAccounts;
import io.lazuli.spec.instance.WorkflowAccess;
import io.lazuli.storage.workflow.client.Hubs;
import java.time.Duration;
import java.util.function.Predicate;

/** Gives each deployment a hub, and joins the roles of this node to theirs. */
public final class NodeWorkflowLinks implements Service {

    private static final Duration MARK_INTERVAL = Duration.ofSeconds(10);

    @Override
    public Descriptor describe() {
        return Descriptor.named("workflow-links");
    }

    @Override
    public void start(ServiceContext node) {
        Hubs hubs = node.require(Hubs.class);
        ConfiguredAccounts accounts = node.require(ConfiguredAccounts.class);
        boolean open = DevelopmentMode.isOpen(node.config());
        // In an open cloud a plain name leads to the cloud's own account. An older node would refuse a signed one.
        Predicate<String> signsNames = account -> !(open && account.equals(accounts.home().account()))
                && new ClusterMembers(node.system()).allUnderstand(FormatLevel.ISOLATION);
        DeploymentHubs ofDeployments =
                new DeploymentHubs(hubs, accounts, () -> node.require(DeploymentAccounts.class), signsNames);
        node.provide(Hooks.DiagnosisTopic.class, new Hooks.DiagnosisTopic(IsolationApi.HUBS_TOPIC, ofDeployments::legacyHubs));
        if (node.place().development()) {
            node.repeat(new Periodic.OnLeader("mark-own-hubs", MARK_INTERVAL, FormatLevel.ISOLATION, ofDeployments::markOwnHubs));
        }
        node.provide(Departure.class, ofDeployments);
        node.provide(WorkflowAccess.Source.class, ofDeployments);
        node.provide(NodeServices.OfWorkflows.class, new WorkflowLinks(hubs, ofDeployments));
        node.provide(Hooks.DeploymentData.class, ofDeployments);
    }
}
