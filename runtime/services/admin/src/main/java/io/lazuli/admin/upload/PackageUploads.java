package io.lazuli.admin.upload;

import io.lazuli.admin.access.TenantLimiter;
import io.lazuli.admin.settings.AdminSettings;
import io.lazuli.api.ApiException;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Admits the requests that bring a package, and counts those under way. Used on the API's event loop. */
public final class PackageUploads {

    private static final Set<String> JAR_TYPES = Set.of(
            "", "application/java-archive", "application/x-java-archive", "application/octet-stream", "application/zip",
            "application/gzip", "application/x-tar");

    private final Vertx vertx;
    private final AdminSettings settings;
    private final TenantLimiter limiter;

    public PackageUploads(Vertx vertx, AdminSettings settings) {
        this.vertx = vertx;
        this.settings = settings;
        this.limiter = new TenantLimiter(settings.maxUploads(), count -> count + " packages are being uploaded to this node");
    }

    /** @param use gets the body as a file, which is removed when its stage completes */
    public <T> CompletionStage<T> receive(
            HttpServerRequest request, Optional<String> tenant, Function<Path, CompletionStage<T>> use) {
        checkHeaders(request);
        Runnable release = limiter.take(tenant);
        if ("100-continue".equalsIgnoreCase(request.getHeader(HttpHeaders.EXPECT))) {
            request.response().writeContinue();
        }
        String directory = settings.uploadDirectory().toString();
        return PackageUpload.receive(vertx, request, directory, settings.maxPackageBytes(), settings.uploadTimeoutMillis())
                .compose(file -> Future.fromCompletionStage(use.apply(Path.of(file)), vertx.getOrCreateContext())
                        .eventually(() -> vertx.fileSystem().delete(file)))
                .onComplete(result -> release.run())
                .toCompletionStage();
    }

    private void checkHeaders(HttpServerRequest request) {
        String type = Optional.ofNullable(request.getHeader(HttpHeaders.CONTENT_TYPE)).orElse("");
        if (!JAR_TYPES.contains(type.split(";", 2)[0].strip().toLowerCase(Locale.ROOT))) {
            throw new ApiException(415, "UnsupportedMediaType", "the body should be a role package, application/java-archive");
        }
        String length = request.getHeader(HttpHeaders.CONTENT_LENGTH);
        if (length != null && Long.parseLong(length) > settings.maxPackageBytes()) {
            throw PackageUpload.tooLarge(settings.maxPackageBytes());
        }
    }
}
