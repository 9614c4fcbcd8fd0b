package io.lazuli.image.pull;

import io.lazuli.api.ApiException;
import io.lazuli.api.image.PullApi;
import io.lazuli.image.store.ImageStore;
import io.lazuli.kernel.pacing.Backoff;
import io.lazuli.kernel.pacing.RetryPolicy;
import java.util.function.Consumer;

/** Polls a pull to its end, as a client of the route does. */
record BlockingPulls(PullRoutes.Puller puller, Backoff retries) implements ImagePulls {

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
        return new RetryPolicy(MAX_BUSY_ANSWERS, retries, ApiException::isBusy)
                .call(() -> puller.poll(sender, request, POLL_MILLIS));
    }
}
