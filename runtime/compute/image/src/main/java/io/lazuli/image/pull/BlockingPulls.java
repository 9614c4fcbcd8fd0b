package io.lazuli.image.pull;

import io.lazuli.api.ApiException;
import io.lazuli.api.image.PullApi;
import io.lazuli.image.store.ImageStore;
import io.lazuli.kernel.pacing.Backoff;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Polls a pull to its end, as a client of the route does. */
record BlockingPulls(PullRoutes.Puller puller, Backoff retries) implements ImagePulls {

    private static final Logger LOG = LoggerFactory.getLogger(BlockingPulls.class);
    private static final long POLL_MILLIS = 10_000;
    private static final int MAX_BUSY_ANSWERS = 60;

    @Override
    public PullApi.Progress pull(ImageStore.Sender sender, String reference, String secret, Consumer<PullApi.Progress> onProgress)
            throws InterruptedException {
        return follow(sender.ofBuildInputs(), new PullApi.Pull("", reference, "", secret, false), onProgress);
    }

    @Override
    public PullApi.Progress resolve(ImageStore.Sender sender, String reference, String secret) throws InterruptedException {
        return follow(sender.ofBuildInputs(), new PullApi.Pull("", reference, "", secret, true), progress -> { });
    }

    private PullApi.Progress follow(ImageStore.Sender sender, PullApi.Pull first, Consumer<PullApi.Progress> onProgress)
            throws InterruptedException {
        PullApi.Progress progress = poll(sender, first);
        while (!progress.done()) {
            onProgress.accept(progress);
            progress = poll(sender,
                    new PullApi.Pull("", first.reference(), progress.digest(), first.secret(), first.resolveOnly()));
        }
        return progress;
    }

    /** An interrupted poll answers "busy" too, and the pause then throws. */
    private PullApi.Progress poll(ImageStore.Sender sender, PullApi.Pull request) throws InterruptedException {
        for (int attempt = 1; ; attempt++) {
            try {
                return puller.poll(sender, request, POLL_MILLIS);
            } catch (ApiException e) {
                if (e.status() != 503 || attempt == MAX_BUSY_ANSWERS) {
                    throw e;
                }
                LOG.debug("The pull of {} waits: {}", request.reference(), e.getMessage());
                Thread.sleep(retries.delayMillis(attempt));
            }
        }
    }
}
