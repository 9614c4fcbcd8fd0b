package io.lazuli.cluster;

import io.lazuli.admin.AdminException;
import io.lazuli.admin.Answer;
import io.lazuli.admin.Parameters;
import io.lazuli.fabric.api.FabricService;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.kernel.NodeId;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** What the API does with the cloud's nodes. Keeps no state. */
public final class NodeRoutes {

    /** Nodes stop one after the other. If they have not after this, whoever announced it has given up. */
    private static final Duration STOP_TIME = Duration.ofSeconds(30);
    private static final Duration STOP_TIME_PER_NODE = Duration.ofSeconds(10);

    private final NodeOperations nodes;
    private final CloudView cloud;
    private final FabricService fabric;

    public NodeRoutes(NodeOperations nodes, CloudView cloud, FabricService fabric) {
        this.nodes = nodes;
        this.cloud = cloud;
        this.fabric = fabric;
    }

    public CompletionStage<Answer> drain(RoutingContext request) {
        return setDrained(request.pathParam("node"), true);
    }

    public CompletionStage<Answer> resume(RoutingContext request) {
        return setDrained(request.pathParam("node"), false);
    }

    private CompletionStage<Answer> setDrained(String name, boolean drained) {
        return cloud.nodes().thenCompose(all -> {
            if (all.stream().noneMatch(node -> node.id().equals(name))) {
                throw new AdminException(404, "NodeNotFound", "there is no node " + name + "; lazuli status shows all");
            }
            return fabric.setDrained(new NodeId(name), drained);
        }).thenApply(done -> Answer.accepted());
    }

    /** The named nodes are about to stop. If no compute node is left then, instances stop now instead of moving. */
    public CompletionStage<Answer> stopping(RoutingContext request) {
        List<String> stopping = request.queryParam("node");
        return cloud.nodes().thenCompose(all -> {
            boolean othersGoOn = all.stream().anyMatch(node ->
                    node.state().equals("up") && node.roles().contains(MemberFacts.COMPUTE) && !stopping.contains(node.id()));
            return othersGoOn ? CompletableFuture.<Void>completedStage(null)
                    : fabric.suspendInstances(STOP_TIME.plus(STOP_TIME_PER_NODE.multipliedBy(all.size())));
        }).thenApply(done -> Answer.ok());
    }

    public CompletionStage<Answer> remove(RoutingContext request) {
        return nodes.remove(request.pathParam("node"), Parameters.bool(request, "fewerCopies", false))
                .thenApply(done -> Answer.accepted());
    }

    public CompletionStage<Answer> replace(RoutingContext request) {
        return nodes.replace(request.pathParam("node")).thenApply(done -> Answer.accepted());
    }
}
