package io.lazuli.fabric.routes;

import io.lazuli.api.ApiException;
import io.lazuli.api.Call;
import io.lazuli.api.Permission;
import io.lazuli.api.Routes;
import io.lazuli.api.fabric.PackageApi;
import io.lazuli.fabric.api.FabricAsking;
import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.fabric.api.FabricService;
import io.lazuli.host.packages.RolePackage;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.files.FileDigest;
import io.lazuli.kernel.files.UncheckedIo;
import io.lazuli.packing.Packed;
import io.lazuli.packing.Packer;
import io.lazuli.packing.PackingException;
import io.lazuli.packing.input.ListingPool;
import io.lazuli.packing.input.StoredInput;
import io.lazuli.spec.conf.InvalidPackageException;
import io.lazuli.spec.conf.PackageManifest;
import io.lazuli.spec.conf.RoleQuantities;
import io.lazuli.spec.packages.PackageSource;
import io.lazuli.spec.role.Route;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** What the API does with packages, which it names by their digest. */
public record PackageRoutes(PackageSource packages, FabricService fabric) {

    /** A platform thread for each upload, of which the server admits few: it computes for long. */
    private static final Executor HASHING = task -> Thread.ofPlatform().name("package-digest").daemon().start(task);

    public void addTo(Routes routes) {
        FabricErrors.addTo(routes);
        routes.serve(PackageApi.STORE, (request, call) -> store(digest(request.digest()), call));
        routes.serve(PackageApi.MAKE, (request, call) -> call.upload(file -> make(file, call)));
        routes.serve(PackageApi.FIND, (request, call) -> find(digest(request.digest()), call));
        routes.serve(PackageApi.NAME, (request, call) -> usable(request.digest(), fabric.on(call))
                .thenCompose(fabric.updates()::nameOf).thenApply(PackageApi.PackageName::new));
        routes.serve(PackageApi.SETTINGS, (request, call) -> usable(request.digest(), fabric.on(call))
                .thenCompose(digest -> explained(packages.manifest(digest), "read")).thenApply(PackageRoutes::settings));
    }

    /** The digest that a request names, if its caller may use that package. */
    static CompletionStage<String> usable(String named, FabricService ofCaller) {
        String digest = digest(named);
        return ofCaller.checkPackage(digest).thenApply(allowed -> digest);
    }

    private CompletionStage<PackageApi.Stored> store(String digest, Call call) {
        return call.upload(file -> CompletableFuture.runAsync(() -> verify(file, digest), HASHING)
                .thenCompose(whole -> store(file, call)));
    }

    private CompletionStage<PackageApi.Stored> store(Path file, Call call) {
        return explained(packages.store(file, tenantOf(call)), "stored")
                .thenCompose(digest -> call.caller().mayInCloud(Permission.OPERATE) ? CompletableFuture.completedStage(digest)
                        : fabric.on(call).noteUpload(digest).thenApply(noted -> digest))
                .thenApplyAsync(digest -> new PackageApi.Stored(digest, warnings(file, tenantOf(call))), HASHING);
    }

    static String tenantOf(Call call) {
        return call.caller().tenant().orElse("");
    }

    private static List<String> warnings(Path file, String tenant) {
        ListingPool.Account account = ListingPool.SHARED.open(tenant);
        StoredInput stored = StoredInput.open();
        try (account; stored) {
            return RoleQuantities.of(RolePackage.describe(file).serviceConf()).warnings();
        } catch (IOException | InvalidPackageException e) {
            throw new CompletionException(e);
        } catch (ListingPool.BusyException e) {
            throw ApiException.busy(e.getMessage());
        }
    }

    private CompletionStage<PackageApi.Made> make(Path upload, Call call) {
        String tenant = tenantOf(call);
        return explained(CompletableFuture.supplyAsync(() -> pack(upload, tenant), HASHING), "made").thenCompose(packed ->
                store(packed.file(), call).whenCompleteAsync((stored, failure) -> delete(packed), HASHING)
                        .thenApply(stored -> new PackageApi.Made(
                                stored.digest(), packed.sentences(), Objects.requireNonNullElse(stored.warnings(), List.of()))));
    }

    /** Beside the upload, where the next start removes what a crash has left. */
    private static Packed pack(Path upload, String tenant) {
        ListingPool.Account account = ListingPool.SHARED.open(tenant);
        try (account) {
            return Packer.pack(upload, upload.getParent());
        } catch (PackingException e) {
            throw new CompletionException(RolePackage.refusal(e));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void delete(Packed packed) {
        UncheckedIo.run(packed::close);
    }

    /** A package that is found stays for the grace time, so that the client can rely on the answer. */
    private CompletionStage<PackageApi.Stored> find(String digest, Call call) {
        CompletionStage<Boolean> found = fabric.on(call).checkPackage(digest)
                .thenCompose(allowed -> explained(packages.keep(digest), "looked up"))
                .exceptionallyCompose(failure -> FabricAsking.isUnavailable(failure) ? CompletableFuture.failedStage(failure)
                        : CompletableFuture.completedStage(false));
        return found.thenApply(stored -> {
            if (!stored) {
                throw new ApiException(404, "PackageNotFound", "no package " + digest + " is stored");
            }
            return new PackageApi.Stored(digest);
        });
    }

    private static PackageApi.DeclaredSettings settings(PackageManifest manifest) {
        Map<String, List<String>> roles = new LinkedHashMap<>();
        manifest.roles().forEach(role -> roles.put(role.name(),
                Stream.concat(role.settings().keySet().stream(), role.requiredSettings().stream()).distinct().sorted().toList()));
        Map<String, List<String>> required = new LinkedHashMap<>();
        manifest.roles().stream().filter(role -> !role.options().image().digest().isEmpty())
                .forEach(role -> required.put(role.name(), role.requiredSettings().stream().sorted().toList()));
        return new PackageApi.DeclaredSettings(roles, required.isEmpty() ? null : required, routesOfImages(manifest));
    }

    /** Null if there are none. */
    private static Map<String, List<String>> routesOfImages(PackageManifest manifest) {
        Map<String, List<String>> texts = new TreeMap<>();
        BiConsumer<String, List<Route>> add = (name, routes) -> texts.put(name, routes.stream().map(Route::toString).toList());
        manifest.roles().stream().filter(role -> role.options().hasImage()).forEach(role -> {
            add.accept(role.name(), role.options().routes());
            role.options().network().endpointRoutes().forEach(add);
        });
        texts.values().removeIf(List::isEmpty);
        return texts.isEmpty() ? null : texts;
    }

    private static void verify(Path file, String digest) {
        UncheckedIo.run(() -> {
            String actual = FileDigest.of(file);
            if (!actual.equals(digest)) {
                throw new ApiException(400, "DigestMismatch", "the package arrived with the SHA-256 " + actual + ", not " + digest
                        + "; if it changed while it was sent, send it again");
            }
        });
    }

    static <T> CompletionStage<T> explained(CompletionStage<T> call, String action) {
        return call.exceptionally(failure -> {
            if (Failures.cause(failure) instanceof InvalidPackageException invalid) {
                throw new FabricException(invalid.code() == InvalidPackageException.Code.TOO_LARGE
                        ? FabricErrorCode.PACKAGE_TOO_LARGE : FabricErrorCode.INVALID_PACKAGE, invalid.getMessage());
            }
            throw new FabricException(
                    FabricErrorCode.UNAVAILABLE, "the package could not be " + action + ": " + FabricAsking.rootMessage(failure));
        });
    }

    static String digest(String text) {
        String digest = text.toLowerCase(Locale.ROOT);
        if (!FileDigest.isDigest(digest)) {
            throw ApiException.invalid("a package is named by its SHA-256, 64 hexadecimal digits");
        }
        return digest;
    }
}
