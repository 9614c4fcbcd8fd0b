package io.lazuli.fabric.routes;

import io.lazuli.api.ApiException;
import io.lazuli.api.Empty;
import io.lazuli.api.Routes;
import io.lazuli.api.cluster.NodeApi;
import io.lazuli.api.monitor.StatusApi;
import io.lazuli.fabric.api.FabricService;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.kernel.MemberFacts;
import io.lazuli.kernel.NodeId;
import io.lazuli.service.Hooks;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * What the API does with the instances of nodes that are drained or stop.
 *
 * @param nodes all of the cloud, as this node knows them
 * @param services drains a node of the work of all services
 * @param others tells the other services of a stop
 * @param soleCopies of all services
 */
public record DrainRoutes(FabricService fabric, Supplier<CompletionStage<List<StatusApi.Node>>> nodes, Hooks.Drain services,
        Hooks.Stopping others, Hooks.SoleCopies soleCopies) {

    /** Nodes stop one after the other. If they have not after this, whoever announced it has given up. */
    private static final Duration STOP_TIME = Duration.ofSeconds(30);
    private static final Duration STOP_TIME_PER_NODE = Duration.ofSeconds(10);
    /** Command lines from this format level on ask {@link NodeApi#LOSSES} before they delete a node. */
    private static final int ASKS_FOR_LOSSES = FormatLevel.ATTRIBUTES;

    public void addTo(Routes routes) {
        FabricErrors.addTo(routes);
        routes.serve(NodeApi.DRAIN, request -> setDrained(request.node(), true));
        routes.serve(NodeApi.RESUME, (request, call) -> call.clientFormatLevel().orElse(ASKS_FOR_LOSSES) < ASKS_FOR_LOSSES
                ? requireNoSoleCopies(request.node()).thenCompose(safe -> setDrained(request.node(), false))
                : setDrained(request.node(), false));
        routes.serve(NodeApi.STOPPING, request -> stopping(request.nodes()));
    }

    /**
     * An earlier {@code lazuli leave} resumes the node that it has stopped, and then deletes it. Its other requests also give up
     * machines that are really lost, so only this one can be refused.
     */
    private CompletionStage<Void> requireNoSoleCopies(String name) {
        return nodes.get().thenCompose(all -> all.stream().anyMatch(node -> node.id().equals(name) && node.state().equals("up"))
                ? CompletableFuture.completedStage(null)
                : soleCopies.on(name, false, Optional.empty()).thenAccept(losses -> {
                    if (!losses.isEmpty()) {
                        throw new ApiException(409, "NodeNeeded", losses.getFirst().text() + " Start " + name
                                + " and repeat this command, or use a command line of the cloud's version");
                    }
                }));
    }

    private CompletionStage<Empty> setDrained(String name, boolean drained) {
        return nodes.get().thenCompose(all -> {
            if (all.stream().noneMatch(node -> node.id().equals(name))) {
                throw new ApiException(404, "NodeNotFound", "there is no node " + name + "; lazuli status shows all");
            }
            return services.setDrained(new NodeId(name), drained);
        }).thenApply(Empty::after);
    }

    /** The named nodes are about to stop. If no compute node is left then, instances stop now instead of moving. */
    private CompletionStage<Empty> stopping(List<String> stopping) {
        return nodes.get().thenCompose(all -> {
            boolean othersGoOn = all.stream().anyMatch(node ->
                    node.state().equals("up") && node.roles().contains(MemberFacts.COMPUTE) && !stopping.contains(node.id()));
            Duration within = STOP_TIME.plus(STOP_TIME_PER_NODE.multipliedBy(all.size()));
            return others.announce(stopping, within).thenCompose(
                    told -> othersGoOn ? CompletableFuture.<Void>completedStage(null) : fabric.suspendInstances(within));
        }).thenApply(Empty::after);
    }
}
