package io.lazuli.image.pull;

import io.lazuli.api.ApiException;
import io.lazuli.api.Permission;
import io.lazuli.api.image.PullApi;
import io.lazuli.image.store.ImageStore;
import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.Failures;
import io.lazuli.net.client.OutsideClient;
import io.lazuli.packing.image.Digests;
import io.lazuli.packing.image.ImageException;
import io.lazuli.packing.image.ImageReference;
import io.lazuli.service.documents.Documents;
import io.lazuli.service.keys.SecretValues;
import io.lazuli.service.network.ProjectEgress;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers the requests of pulls. Each has all that is needed, so any node can go on with a pull that another has begun. */
final class ImagePuller implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ImagePuller.class);
    private static final long MIN_POLL_MILLIS = 1_000;
    private static final long MAX_POLL_MILLIS = 10_000;
    /** The audit log records each request, so they become rarer as a download gets older. */
    private static final int AGE_PER_POLL_INTERVAL = 10;

    record Needs(ImageStore store, Documents documents, SecretValues secrets, ProjectEgress egress, OutsideClient client) {}

    private final Needs needs;
    private final PullLimits limits;
    private final PullTasks resolutions;
    private final PullTasks downloads;

    ImagePuller(Needs needs, PullLimits limits) {
        this.needs = needs;
        this.limits = limits;
        resolutions = new PullTasks(PullLimits.MAX_RESOLUTION_TIME, limits.abandonTimeout());
        downloads = new PullTasks(PullLimits.MAX_DOWNLOAD_TIME, limits.abandonTimeout());
    }

    /** Blocks for up to {@code maxWaitMillis} for the resolution, and as long for the download. */
    PullApi.Progress poll(ImageStore.Sender sender, PullApi.Pull request, long maxWaitMillis) {
        ImageReference reference = referenceOf(request);
        // The caller chooses the host, and so could read the secret there.
        if (!request.secret().isEmpty() && !sender.caller().mayInProject(Permission.OPERATE, sender.project())) {
            throw new ApiException(403, "Forbidden", "naming a secret needs the role operator on project/" + sender.project()
                    + "; the secret " + RegistryCredentials.conventionalName(reference.registry()) + " is used without that");
        }
        try {
            return advance(sender, request, reference, maxWaitMillis);
        } catch (ExecutionException e) {
            if (!(e.getCause() instanceof IOException || e.getCause() instanceof ImageException)) {
                throw Failures.unchecked(e.getCause());
            }
            LOG.info("Project {} cannot pull {}: {}", sender.project(), reference, e.getCause().getMessage());
            throw new ApiException(422, "PullFailed", "cannot pull " + request.reference() + ": " + e.getCause().getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ApiException.busy("the node stops");
        } catch (CancellationException e) {
            throw ApiException.busy("the pull was cancelled on this node");
        }
    }

    static ImageReference referenceOf(PullApi.Pull request) {
        try {
            ImageReference reference = ImageReference.parse(Objects.toString(request.reference(), ""));
            return request.digest().isEmpty() || !reference.digest().isEmpty() ? reference
                    : reference.withDigest(Digests.checked(request.digest()));
        } catch (ImageException e) {
            throw ApiException.invalid(e.getMessage());
        }
    }

    private PullApi.Progress advance(ImageStore.Sender sender, PullApi.Pull request, ImageReference reference, long maxWaitMillis)
            throws ExecutionException, InterruptedException {
        Function<String, PullTasks.Key> keys = digest ->
                new PullTasks.Key(sender.caller().principal(), sender.project(), reference.withDigest(digest), request.secret());
        PullTasks.Key key = keys.apply(reference.digest());
        boolean continues = !request.digest().isEmpty();
        Optional<PullTasks.Task> begun = downloads.find(key).filter(any -> continues);
        if (begun.isPresent()) {
            return follow(begun.get(), maxWaitMillis);
        }
        Optional<ImagePull> resolved = resolutions.find(key).filter(any -> continues)
                .orElseGet(() -> resolutions.join(key, Optional.empty(), () -> resolve(sender, key))).await(maxWaitMillis);
        if (resolved.isEmpty()) {
            return new PullApi.Progress(false, request.digest(), Map.of(), List.of(), List.of(), 0, 0, 0, 0, 0, List.of());
        }
        ImagePull pull = resolved.get();
        if (request.resolveOnly()) {
            // It is kept for the download that may follow, because registries count the requests for manifests.
            resolutions.join(keys.apply(pull.digest()), resolved, () -> pull);
            return pull.progress(true);
        }
        return follow(downloads.join(keys.apply(pull.digest()), resolved, () -> pull.download(limits.retries())), maxWaitMillis);
    }

    private ImagePull resolve(ImageStore.Sender sender, PullTasks.Key key) throws IOException, ImageException {
        RegistryList listed = RegistryList.read(Blocking.await(needs.documents().read(RegistryList.DOCUMENT)));
        RemoteRepository remote = new RemoteRepository(
                new RegistryHttp(needs.client(), needs.egress(), key.project(), listed, limits),
                key.reference(), new RegistrySecrets(needs.secrets(), key.project(), key.secret()));
        return new ImagePull(needs.store(), sender, new IndexCache(needs.documents()), remote, key.reference());
    }

    private static PullApi.Progress follow(PullTasks.Task download, long maxWaitMillis)
            throws ExecutionException, InterruptedException {
        long waitMillis = Math.clamp(download.age().toMillis() / AGE_PER_POLL_INTERVAL, MIN_POLL_MILLIS, MAX_POLL_MILLIS);
        return download.subject().orElseThrow().progress(download.await(Math.min(waitMillis, maxWaitMillis)).isPresent());
    }

    void removeAbandoned() {
        resolutions.removeAbandoned();
        downloads.removeAbandoned();
    }

    @Override
    public void close() {
        resolutions.close();
        downloads.close();
    }
}
