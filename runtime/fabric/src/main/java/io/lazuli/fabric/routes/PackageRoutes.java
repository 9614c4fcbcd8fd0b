package io.lazuli.fabric.routes;

import io.lazuli.admin.AdminErrors;
import io.lazuli.admin.AdminException;
import io.lazuli.admin.Answer;
import io.lazuli.admin.upload.PackageUploads;
import io.lazuli.fabric.api.FabricAsking;
import io.lazuli.fabric.api.FabricErrorCode;
import io.lazuli.fabric.api.FabricException;
import io.lazuli.host.packages.InvalidPackageException;
import io.lazuli.host.packages.PackageSource;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.files.FileDigest;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** What the API does with packages, which it names by their digest. It never hands out their bytes. */
public final class PackageRoutes {

    private final PackageSource packages;
    private final PackageUploads uploads;

    public PackageRoutes(PackageSource packages, PackageUploads uploads) {
        this.packages = packages;
        this.uploads = uploads;
    }

    /** A package that is found stays for the grace time, so that the client can rely on the answer. */
    public CompletionStage<Answer> find(RoutingContext request) {
        String digest = digest(request);
        return explained(packages.keep(digest), "looked up").thenApply(stored -> stored
                ? Answer.ok(json(digest)) : AdminErrors.answer(404, "PackageNotFound", "no package " + digest + " is stored"));
    }

    /** The names of the settings that each role declares, without their values. */
    public CompletionStage<Answer> settings(RoutingContext request) {
        return explained(packages.manifest(digest(request)), "read").thenApply(manifest -> {
            JsonObject roles = new JsonObject();
            manifest.roles().forEach(role -> roles.put(role.name(), Stream
                    .concat(role.settings().keySet().stream(), role.requiredSettings().stream()).distinct().sorted().toList()));
            return Answer.ok(new JsonObject().put("roles", roles));
        });
    }

    public CompletionStage<Answer> put(RoutingContext request) {
        String digest = digest(request);
        return uploads.receive(request.request(), file -> request.vertx()
                .executeBlocking(() -> verified(file, digest), false).toCompletionStage()
                .thenCompose(whole -> explained(packages.store(whole), "stored"))
                .thenApply(stored -> Answer.created(json(stored))));
    }

    /** Stores the package in the body of another request, and gives its digest. */
    CompletionStage<String> store(RoutingContext request) {
        return uploads.receive(request.request(), file -> explained(packages.store(file), "stored"));
    }

    private static Path verified(Path file, String digest) throws IOException {
        String actual = FileDigest.of(file);
        if (!actual.equals(digest)) {
            throw new AdminException(400, "DigestMismatch", "the package arrived with the SHA-256 " + actual + ", not " + digest
                    + "; if it changed while it was sent, send it again");
        }
        return file;
    }

    private static <T> CompletionStage<T> explained(CompletionStage<T> call, String action) {
        return call.exceptionally(failure -> {
            if (Failures.cause(failure) instanceof InvalidPackageException invalid) {
                throw new FabricException(invalid.code() == InvalidPackageException.Code.TOO_LARGE
                        ? FabricErrorCode.PACKAGE_TOO_LARGE : FabricErrorCode.INVALID_PACKAGE, invalid.getMessage());
            }
            throw new FabricException(
                    FabricErrorCode.UNAVAILABLE, "the package could not be " + action + ": " + FabricAsking.rootMessage(failure));
        });
    }

    private static String digest(RoutingContext request) {
        return digest(request.pathParam("digest"));
    }

    static String digest(String text) {
        String digest = text.toLowerCase(Locale.ROOT);
        if (!FileDigest.isDigest(digest)) {
            throw AdminErrors.invalid("a package is named by its SHA-256, 64 hexadecimal digits");
        }
        return digest;
    }

    private static JsonObject json(String digest) {
        return new JsonObject().put("digest", digest);
    }
}
