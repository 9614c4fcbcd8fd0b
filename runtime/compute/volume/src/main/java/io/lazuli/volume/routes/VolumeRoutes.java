package io.lazuli.volume.routes;

import io.lazuli.api.ApiException;
import io.lazuli.api.Call;
import io.lazuli.api.Endpoint;
import io.lazuli.api.Routes;
import io.lazuli.api.volume.VolumeApi;
import io.lazuli.storage.store.FencedException;
import io.lazuli.storage.store.StoreUnavailableException;
import java.io.InputStream;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/** Serves {@link VolumeApi}. Each request has a virtual thread; the server limits their number. */
public record VolumeRoutes(VolumeService volumes) {

    public void addTo(Routes routes) {
        serve(routes, VolumeApi.LIST, volumes::list);
        serve(routes, VolumeApi.SHOW, volumes::show);
        serve(routes, VolumeApi.DELETE, volumes::delete);
        serve(routes, VolumeApi.ORDER, volumes::order);
        serve(routes, VolumeApi.CANCEL, volumes::cancel);
        serve(routes, VolumeApi.FAIL_OVER, volumes::failOver);
        serve(routes, VolumeApi.DELETE_SNAPSHOT, volumes::deleteSnapshot);
        serve(routes, VolumeApi.BROWSE, volumes::browse);
        serve(routes, VolumeApi.PREPARE_PUT, volumes::preparePut);
        serve(routes, VolumeApi.DOWNLOAD, volumes::download);
        routes.serve(VolumeApi.PUT, (request, call) -> {
            InputStream tar = call.stream();
            return inBackground(() -> volumes.put(request, call, tar));
        });
    }

    private static <Q extends Record, R> void serve(Routes routes, Endpoint<Q, R> endpoint, BiFunction<Q, Call, R> handler) {
        routes.serve(endpoint, (request, call) -> inBackground(() -> handler.apply(request, call)));
    }

    private static <R> CompletionStage<R> inBackground(Supplier<R> work) {
        return CompletableFuture.supplyAsync(() -> {
            try {
                return work.get();
            } catch (StoreUnavailableException | FencedException e) {
                throw new ApiException(503, "Unavailable", "the store did not answer: " + e.getMessage());
            }
        }, Thread::startVirtualThread);
    }
}
