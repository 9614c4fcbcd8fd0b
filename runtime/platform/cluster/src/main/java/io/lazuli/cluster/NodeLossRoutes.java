package io.lazuli.cluster;

import io.lazuli.api.Routes;
import io.lazuli.api.cluster.NodeApi;
import io.lazuli.api.cluster.NodeDisk;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.service.Hooks;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Tells what would be lost with a node's data directory. The cloud decides that, because a command line may be older. */
public record NodeLossRoutes(Hooks.CloudNodes nodes, Hooks.SoleCopies services) {

    public void addTo(Routes routes) {
        routes.serve(NodeApi.LOSSES, request -> find(request.node(),
                Optional.of(request.disk()).filter(disk -> !disk.directory().isEmpty())).thenApply(NodeApi.Losses::new));
    }

    private CompletionStage<List<NodeApi.Loss>> find(String name, Optional<NodeDisk> disk) {
        int level = disk.map(NodeDisk::formatLevel).orElse(0);
        if (level > FormatLevel.UNDERSTOOD.highest()) {
            return CompletableFuture.completedStage(List.of(new NodeApi.Loss("The data of " + name + " have format level "
                    + level + ", which the cloud's version does not understand. Upgrade the cloud first.", false)));
        }
        return nodes.list().thenCompose(all ->
                services.on(name, all.stream().anyMatch(node -> node.id().equals(name) && node.state().equals("up")), disk));
    }
}
