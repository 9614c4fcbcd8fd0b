package io.lazuli.builder.control;

import io.lazuli.api.ApiException;
import io.lazuli.api.Call;
import io.lazuli.api.Routes;
import io.lazuli.api.View;
import io.lazuli.api.build.BuildApi;
import io.lazuli.fabric.api.FabricAsking;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.files.FileDigest;
import io.lazuli.storage.model.StorageException;
import io.lazuli.storage.store.StoreUnavailableException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;

/** Serves {@link BuildApi}. Each request has a thread; the server limits their number. */
public record BuildRoutes(Handlers builds) {

    /** An upload is hashed and examined, which computes for long. */
    private static final Executor COMPUTING = task -> Thread.ofPlatform().name("build-source").daemon().start(task);

    /** They get requests whose form is checked, and may block. */
    public interface Handlers {
        BuildApi.Builds listAll(View view);

        BuildApi.Builds list(String deployment, Call call);

        BuildApi.Build start(BuildApi.Start request, Call call);

        BuildApi.Build putSource(BuildApi.PutSource request, Path file, Call call) throws IOException;

        BuildApi.Build read(BuildApi.Read request, Call call) throws InterruptedException;

        BuildApi.Build stop(BuildApi.OfBuild request, Call call);
    }

    public void addTo(Routes routes) {
        routes.serve(BuildApi.LIST_ALL,
                (request, call) -> routes.view(call).thenCompose(view -> inBackground(() -> builds.listAll(view))));
        routes.serve(BuildApi.LIST, (request, call) -> inBackground(() -> builds.list(request.name(), call)));
        routes.serve(BuildApi.START, (request, call) -> {
            BuildOrders.check(request.body());
            return inBackground(() -> builds.start(request, call));
        });
        routes.serve(BuildApi.PUT_SOURCE, (request, call) -> call.upload(
                file -> on(COMPUTING, () -> builds.putSource(request, verified(file, request.digest()), call))));
        routes.serve(BuildApi.READ, (request, call) -> inBackground(() -> builds.read(request, call)));
        routes.serve(BuildApi.STOP, (request, call) -> inBackground(() -> builds.stop(request, call)));
    }

    private static Path verified(Path file, String digest) throws IOException {
        if (!digest.isEmpty() && !FileDigest.of(file).equalsIgnoreCase(digest)) {
            throw new ApiException(400, "DigestMismatch", "the source arrived with another SHA-256; send it again");
        }
        return file;
    }

    static <R> CompletionStage<R> inBackground(Callable<R> work) {
        return on(Thread::startVirtualThread, work);
    }

    private static <R> CompletionStage<R> on(Executor executor, Callable<R> work) {
        return CompletableFuture.supplyAsync(() -> {
            try {
                return work.call();
            } catch (Exception e) {
                Throwable cause = Failures.cause(e);
                throw cause instanceof StoreUnavailableException || cause instanceof StorageException
                        || cause instanceof TimeoutException
                        ? new ApiException(503, "Unavailable", "the storage cannot serve builds now: "
                                + FabricAsking.rootMessage(cause))
                        : Failures.unchecked(cause);
            }
        }, executor);
    }
}
