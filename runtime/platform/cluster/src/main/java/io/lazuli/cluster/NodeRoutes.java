package io.lazuli.cluster;

import io.lazuli.api.Empty;
import io.lazuli.api.Routes;
import io.lazuli.api.cluster.NodeApi;

/** What the API does to give up storage nodes. */
public record NodeRoutes(NodeOperations nodes) {

    public void addTo(Routes routes) {
        routes.serve(NodeApi.REMOVE, request -> nodes.remove(request.node(), request.fewerCopies()).thenApply(Empty::after));
        routes.serve(NodeApi.REPLACE, request -> nodes.replace(request.node()).thenApply(Empty::after));
    }
}
