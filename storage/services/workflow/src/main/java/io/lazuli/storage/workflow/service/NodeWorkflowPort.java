package io.lazuli.storage.workflow.service;

import io.lazuli.kernel.DevelopmentMode;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.kernel.ports.Port;
import io.lazuli.kernel.ports.PortTable;
import io.lazuli.net.listen.ClientPorts;
import io.lazuli.net.listen.PortSecurity;
import io.lazuli.security.AccountKeys;
import io.lazuli.security.ConfiguredAccounts;
import io.lazuli.security.identity.Authenticator;
import io.lazuli.service.Descriptor;
import io.lazuli.service.OptionalPorts;
import io.lazuli.service.Service;
import io.lazuli.service.ServiceContext;
import io.lazuli.service.Steps;
import io.lazuli.service.projects.Projects;
import io.lazuli.storage.workflow.client.Hubs;
import io.lazuli.storage.workflow.client.LegacyHubs;
import io.lazuli.storage.workflow.grpc.Gate;
import io.lazuli.storage.workflow.grpc.WorkflowPort;
import io.lazuli.storage.workflow.service.manage.HubsOfDeployments;
import io.vertx.core.Vertx;
import java.util.Optional;

/**
 * The gRPC port of an edge node. The nodes of one machine also share one, beside their shared gateway, because an SDK knows one
 * address. A port that is taken stops no start: the node warns.
 */
public final class NodeWorkflowPort implements Service {

    public static final Port PORT = PortTable.WORKFLOW;

    private static final int TIMEOUT_MILLIS = 5_000;

    @Override
    public Descriptor describe() {
        return Descriptor.named("workflow-port").onlyOn(MemberFacts.EDGE).at(Descriptor.Stage.FRONT).listeningOn(PORT);
    }

    @Override
    public void start(ServiceContext node) {
        PortSecurity security = node.require(ClientPorts.class).of(PORT.name());
        OptionalPorts ports = new OptionalPorts(node, PORT, "workflows");
        String identity = ports.owner();
        WorkflowPort port =
                new WorkflowPort(node.require(Vertx.class), security, identity, () -> gateOf(node), node::trafficObstacle);
        ports.open(WorkflowPort.IDENTITY_PATH, port::listen, port::stop);
        security.loopback().ifPresent(
                loopback -> Steps.await(port.listenOnLoopback(loopback), TIMEOUT_MILLIS, "the workflow port on loopback"));
    }

    private static Gate gateOf(ServiceContext node) {
        Hubs hubs = node.require(Hubs.class);
        String home = node.require(ConfiguredAccounts.class).home().account();
        Gate.Mode mode = !node.place().development() ? Gate.Mode.PRODUCTION
                : DevelopmentMode.isOpen(node.config()) ? Gate.Mode.OPEN : Gate.Mode.SECURED;
        LegacyHubs legacy = new LegacyHubs(hubs, home, HubsOfDeployments.of(node.require(Projects.class), home)::has);
        return new Gate(hubs, node.require(AccountKeys.class), node.all(Authenticator.class).stream().findFirst(), home, mode,
                Optional.of(legacy).filter(any -> mode != Gate.Mode.PRODUCTION), node.clock());
    }
}
