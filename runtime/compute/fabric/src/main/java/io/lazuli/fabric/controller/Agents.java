package io.lazuli.fabric.controller;

import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.controller.Assignments.Assignment;
import io.lazuli.fabric.controller.Controller.AssignmentAnswered;
import io.lazuli.fabric.controller.ControllerReply.Refused;
import io.lazuli.kernel.NodeId;
import io.lazuli.spec.agent.NodeAgentProtocol;
import io.lazuli.spec.agent.NodeReport;
import io.lazuli.spec.instance.InstanceKey;
import io.lazuli.spec.web.WebCatalog;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/** The controller's dealings with the node agents: who they are, and what each has been told. A part of its actor. */
final class Agents {

    private final ActorContext<Controller.Command> context;
    private final Duration askTimeout;
    private final Fleet fleet;
    private final ActorRef<NodeReport> reports;
    private final Assignments assignments = new Assignments();
    private Map<NodeId, ActorRef<NodeAgentProtocol.Command>> agents = Map.of();
    private WebCatalog catalog = WebCatalog.UNKNOWN;

    Agents(ActorContext<Controller.Command> context, Duration askTimeout, Fleet fleet, ActorRef<NodeReport> reports) {
        this.context = context;
        this.askTimeout = askTimeout;
        this.fleet = fleet;
        this.reports = reports;
    }

    Map<NodeId, ActorRef<NodeAgentProtocol.Command>> byNode() {
        return agents;
    }

    void onMembers(List<ComputeMember> members) {
        Map<NodeId, ActorRef<NodeAgentProtocol.Command>> present = new HashMap<>();
        members.forEach(member -> member.agent().ifPresent(agent -> present.put(member.node(), agent)));
        assignments.keepOnly(members.stream().map(ComputeMember::node).collect(Collectors.toSet()));
        fleet.nodes(members.stream()
                .map(member -> new ComputeNode(member.node(), member.faultDomain(), member.presence(), 0)).toList());
        present.forEach((node, agent) -> {
            if (!agent.equals(agents.get(node))) {
                fleet.forgetReport(node);
                assignments.forget(node);
                agent.tell(new NodeAgentProtocol.Report(reports));
            }
        });
        agents = Map.copyOf(present);
    }

    void askForMissingReports() {
        fleet.nodesWithoutReport().stream().map(agents::get).filter(agent -> agent != null)
                .forEach(agent -> agent.tell(new NodeAgentProtocol.Report(reports)));
    }

    /** Tells each agent its part of the plan, if that is news to it. */
    void assign(long epoch, Reconciler.Plan plan) {
        catalog = catalog.with(epoch, fleet.webRoles(), fleet.drained(), fleet.callableRoles(), fleet.keptPackages());
        // Without its report the plan does not know what a node has to keep running.
        Set<NodeId> unheard = fleet.nodesWithoutReport();
        plan.assignments().forEach((node, instances) -> {
            ActorRef<NodeAgentProtocol.Command> agent = agents.get(node);
            Assignment assignment = new Assignment(instances, fleet.peers(node), catalog);
            if (agent != null && !unheard.contains(node) && assignments.send(node, assignment)) {
                WebCatalog carried = assignments.lacks(node, catalog.id()) ? catalog : WebCatalog.UNKNOWN;
                context.ask(
                        NodeReport.class, agent, askTimeout,
                        replyTo -> new NodeAgentProtocol.Assign(
                                epoch, assignment.instances(), assignment.peers(), replyTo, carried, assignment.catalog().id()),
                        (report, failure) -> new AssignmentAnswered(node, agent, Optional.ofNullable(report)));
            }
        });
    }

    /** @return false if the agent has been replaced, so that its answer means nothing */
    boolean onAnswered(AssignmentAnswered answered) {
        boolean current = answered.agent().equals(agents.get(answered.node()));
        if (current && answered.report().isPresent()) {
            assignments.answered(answered.node(), answered.report().get().catalogId());
        } else if (current) {
            assignments.timedOut(answered.node());
        }
        return current;
    }

    ControllerReply locate(InstanceKey instance) {
        Optional<ActorRef<NodeAgentProtocol.Command>> agent = fleet.nodeOfLog(instance).map(agents::get);
        if (agent.isPresent()) {
            return new ControllerReply.Located(agent.get());
        }
        if (fleet.doneCopy(instance).isPresent()) {
            return new Refused(FabricErrorCode.INSTANCE_NOT_FOUND,
                    "instance " + instance + " is done, and its log is on a node that is away");
        }
        return fleet.wants(instance)
                ? new Refused(FabricErrorCode.INSTANCE_NOT_RUNNING,
                        "instance " + instance + " is not running on any node that answers; 'lazuli ps' shows why")
                : new Refused(FabricErrorCode.INSTANCE_NOT_FOUND, "there is no instance " + instance);
    }

    void warnOfSilentNodes() {
        if (!fleet.silentNodes().isEmpty()) {
            context.getLog().warn("nodes {} have not reported since this controller started; what they may be running is "
                    + "placed nowhere else until they do, or the cluster removes them", fleet.silentNodes());
        }
    }

    /** Whether no node runs anything of the deployment, and none can still be told to. */
    boolean areFreeOf(String deployment) {
        return !fleet.runsAnythingOf(deployment) && fleet.allNodes(assignments.nodesFreeOf(deployment));
    }

    /** The next plan goes to all, whatever they have heard. The catalog goes only to those that lack it. */
    void resync() {
        askForMissingReports();
        assignments.sendAllAgain();
    }
}
