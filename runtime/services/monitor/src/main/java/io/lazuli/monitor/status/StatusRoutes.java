package io.lazuli.monitor.status;

import io.lazuli.api.PublicAddresses;
import io.lazuli.api.Routes;
import io.lazuli.api.monitor.Links;
import io.lazuli.api.monitor.StatusApi;
import io.lazuli.api.storage.PlacementApi.Concern;
import io.lazuli.api.storage.PlacementApi.ConcernKind;
import io.lazuli.api.storage.PlacementApi.Placement;
import io.lazuli.cluster.CloudView;
import io.lazuli.cluster.CloudView.GroupStatus;
import io.lazuli.cluster.CloudView.NodeStatus;
import io.lazuli.fabric.api.FabricService;
import io.lazuli.fabric.api.NodeUses;
import io.lazuli.monitor.diagnosis.DiagnosisOperations;
import io.lazuli.service.Hooks;
import io.lazuli.spec.agent.NodeUse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Shows the state of the cloud, when asked and as the events of {@code /live}. */
public record StatusRoutes(CloudView cloud, DiagnosisOperations diagnosis, FabricService fabric, NodeUses uses,
        Hooks.RecentPlacement placement, PublicAddresses addresses, Optional<VirtualIpSurvey> virtualIp) {

    public void addTo(Routes routes) {
        routes.answer(StatusApi.READY, (request, call) -> cloud.readiness()
                .thenApply(known -> StatusApi.Readiness.of(known.ready(), known.serves(), known.reasons()).answer()));
        routes.serve(StatusApi.STATUS, request -> status().thenCompose(status -> virtualIp
                .map(survey -> survey.among(status.nodes()).thenApply(status::with))
                .orElseGet(() -> CompletableFuture.completedStage(status))));
        routes.publish(StatusApi.STATUS_FEED, this::status);
        routes.publish(StatusApi.LOAD_FEED, new LoadSampler(diagnosis, fabric)::sample);
    }

    /** Those of the status, without waiting for the store or the fabric. */
    public static CompletionStage<List<StatusApi.Node>> nodesOf(CloudView cloud) {
        return cloud.nodes().thenApply(nodes -> nodes.stream().map(node -> node(node, List.of())).toList());
    }

    public CompletionStage<StatusApi.Status> status() {
        return cloud.status().thenCombine(uses.read(), (status, used) -> new StatusApi.Status(
                status.cloud(), status.mode(), status.ready(), status.nodes().stream().map(node -> node(node, used)).toList(),
                status.groups().stream().map(StatusRoutes::group).toList(), status.problems(), null,
                status.links().equals(Links.NONE) ? null : status.links()))
                .thenCombine(placement.read(), (status, placed) -> placed.map(one -> withPlacement(status, one)).orElse(status))
                .thenApply(status -> status.with(addresses));
    }

    /** A holder of chunks that is gone is a problem even if it is no voter. Scripts and older clients read only the problems. */
    static StatusApi.Status withPlacement(StatusApi.Status status, Placement placement) {
        List<String> problems = new ArrayList<>(status.problems());
        List<Concern> others = new ArrayList<>();
        for (Concern concern : placement.concerns()) {
            Optional<StatusApi.Node> node = status.nodes().stream().filter(one -> one.id().equals(concern.node())).findFirst();
            if (concern.repeats(status.problems()) || node.filter(one -> concern.repeats(one.warnings())).isPresent()) {
                continue;
            }
            if (ConcernKind.ABSENT_NODE.isOf(concern) && node.filter(one -> one.state().equals("up")).isEmpty()) {
                problems.add(concern.sentence());
            } else {
                others.add(concern);
            }
        }
        return new StatusApi.Status(status.cloud(), status.mode(), status.ready(), status.nodes(), status.groups(), problems,
                placement.withConcerns(others), status.links());
    }

    private static StatusApi.Node node(NodeStatus node, List<NodeUse> used) {
        return new StatusApi.Node(node.id(), node.pid(), node.state(), node.roles().stream().sorted().toList(),
                node.faultDomain(), node.startedAtMillis(), new TreeMap<>(node.endpoints()), node.warnings(),
                used.stream().filter(use -> use.node().value().equals(node.id())).findFirst()
                        .map(StatusRoutes::room).orElse(null));
    }

    private static StatusApi.Room room(NodeUse use) {
        return new StatusApi.Room((long) use.capacity().memoryMib() << 20, use.capacity().cpuMillicores(),
                use.instances().stream().mapToLong(NodeUse.InstanceUse::residentBytes).sum(),
                use.instances().stream().mapToInt(NodeUse.InstanceUse::cpuMillicores).sum(),
                use.limitProblem().isEmpty() ? null : use.limitProblem());
    }

    private static StatusApi.Group group(GroupStatus group) {
        List<StatusApi.Replica> replicas = group.replicas().stream()
                .map(one -> new StatusApi.Replica(one.node(), one.address(), one.alive(), one.lagEntries())).toList();
        return new StatusApi.Group(group.group(), group.leader().orElse(null), group.term(), group.appliedIndex(), replicas);
    }
}
