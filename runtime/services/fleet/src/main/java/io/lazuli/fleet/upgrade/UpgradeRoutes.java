package io.lazuli.fleet.upgrade;

import io.lazuli.api.ApiException;
import io.lazuli.api.Call;
import io.lazuli.api.Empty;
import io.lazuli.api.Name;
import io.lazuli.api.Routes;
import io.lazuli.api.fleet.UpgradeApi;
import io.lazuli.kernel.files.FileDigest;
import io.lazuli.storage.model.StorageException;
import io.lazuli.storage.store.FencedException;
import io.lazuli.storage.store.StoreUnavailableException;
import java.io.InputStream;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Serves the {@link UpgradeApi}. */
public record UpgradeRoutes(UpgradeOperations upgrades) {

    public void addTo(Routes routes) {
        routes.serve(UpgradeApi.STATUS, request -> blocking(upgrades::status));
        routes.serve(UpgradeApi.UPLOAD, (request, call) -> {
            noteDigest(request.sha256(), call);
            if (request.sizeBytes() == null) {
                throw ApiException.invalid("sizeBytes is missing");
            }
            InputStream content = call.stream();
            return blocking(() -> {
                upgrades.upload(request, content);
                return Empty.INSTANCE;
            });
        });
        routes.serve(UpgradeApi.BEGIN, (request, call) -> {
            noteDigest(request.sha256(), call);
            request.ignore().forEach(Name.DEPLOYMENT::checked);
            return blocking(() -> upgrades.begin(request));
        });
        routes.serve(UpgradeApi.FINISH, request -> {
            request.ignore().forEach(Name.DEPLOYMENT::checked);
            return blocking(() -> upgrades.finish(request));
        });
        routes.serve(UpgradeApi.ROLLBACK, request -> blocking(() -> upgrades.rollBack(request)));
        routes.serve(UpgradeApi.RESTART, (request, call) -> blocking(() -> {
            UpgradeApi.UpgradeStatus begun = upgrades.restart(request);
            call.note(Objects.requireNonNullElse(request.node(), "all nodes"));
            return begun;
        }));
    }

    /** The digest becomes the name of a directory, so its form is checked. */
    private static void noteDigest(String sha256, Call call) {
        if (sha256 == null || !FileDigest.isDigest(sha256)) {
            throw ApiException.invalid("sha256 must be 64 hexadecimal digits in lower case");
        }
        call.note("archive " + sha256);
    }

    /** The server limits the requests, and so these threads. */
    private static <T> CompletionStage<T> blocking(Supplier<T> work) {
        return CompletableFuture.supplyAsync(() -> {
            try {
                return work.get();
            } catch (StoreUnavailableException | FencedException e) {
                throw ApiException.busy("the store does not answer");
            } catch (StorageException e) {
                throw new ApiException(e.error().status(), e.error().code(), "the storage of the archive: " + e.getMessage());
            }
        }, Thread::startVirtualThread);
    }
}
