package io.lazuli.image.store;

import io.lazuli.api.ApiException;
import io.lazuli.api.Call;
import io.lazuli.api.Routes;
import io.lazuli.api.View;
import io.lazuli.api.image.ImageApi;
import io.lazuli.image.store.ImageStore.Sender;
import io.lazuli.kernel.FormatLevel;
import io.lazuli.packing.image.Blob;
import io.lazuli.packing.image.Digests;
import io.lazuli.packing.image.ImageLimits;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/** Serves {@link ImageApi}. Each request has a virtual thread; the server limits their number. */
public record ImageRoutes(ImageStore store, Function<View, ImageApi.Images> listing, FormatLevel level) {

    public void addTo(Routes routes) {
        routes.serve(ImageApi.LIST,
                (request, call) -> inBackground(() -> listing.apply(new View(call.caller(), call.project(), Map.of()))));
        routes.serve(ImageApi.SUPPORT, request -> CompletableFuture.completedStage(new ImageApi.Support(
                store.architectures().stream().sorted().toList(), store.maxImageBytes(), ImageLimits.MAX_LAYERS,
                level.current())));
        routes.serve(ImageApi.MISSING, (request, call) -> inBackground(() -> missing(request.body().blobs(), call)));
        routes.serve(ImageApi.PUT_BLOB, (request, call) -> {
            InputStream bytes = call.stream();
            Blob blob = new Blob(request.digest(), Objects.requireNonNullElse(request.sizeBytes(), -1L));
            return inBackground(() -> put(blob, bytes, call));
        });
        routes.serve(ImageApi.PUT_MANIFEST, (request, call) -> inBackground(() -> {
            Blob stored = store.putManifest(Sender.of(call), request.manifest());
            call.note(stored.digest());
            return reply(stored);
        }));
    }

    private ImageApi.Blobs missing(List<ImageApi.BlobRef> asked, Call call) {
        if (asked.size() > ImageApi.MAX_ASKED_BLOBS || asked.stream().anyMatch(Objects::isNull)) {
            throw ApiException.invalid("'blobs' is a list of at most " + ImageApi.MAX_ASKED_BLOBS + " digests with sizes");
        }
        List<Blob> blobs = asked.stream().map(blob -> new Blob(blob.digest(), blob.sizeBytes())).toList();
        return new ImageApi.Blobs(store.missing(Sender.of(call), blobs).stream().map(ImageRoutes::reply).toList());
    }

    private ImageApi.BlobRef put(Blob blob, InputStream bytes, Call call) {
        try {
            store.put(Sender.of(call), blob, bytes);
        } catch (Digests.MismatchException e) {
            throw new ApiException(400, "DigestMismatch", e.getMessage());
        } catch (IOException e) {
            throw new ApiException(503, "Unavailable", "the blob did not arrive: " + e.getMessage());
        }
        call.note(blob.sizeBytes() + " bytes");
        return reply(blob);
    }

    private static ImageApi.BlobRef reply(Blob blob) {
        return new ImageApi.BlobRef(blob.digest(), blob.sizeBytes());
    }

    private static <R> CompletionStage<R> inBackground(Supplier<R> work) {
        return CompletableFuture.supplyAsync(work, Thread::startVirtualThread);
    }
}
