package io.lazuli.image.pull;

import io.lazuli.api.image.PullApi;
import io.lazuli.image.store.ImageStore;
import java.util.function.Consumer;

/** Pulls images for other services, by the rules of the route. Any thread. */
public interface ImagePulls {

    /**
     * Blocks until the sender has the image in the store. It waits a while if the node is busy with other pulls.
     *
     * @param secret as in {@link PullApi.Pull}; may be empty
     * @param onProgress is called every few seconds until the end
     * @throws io.lazuli.api.ApiException with the reason, for people
     */
    PullApi.Progress pull(ImageStore.Sender sender, String reference, String secret, Consumer<PullApi.Progress> onProgress)
            throws InterruptedException;

    /** Only resolves the reference, and stores nothing. */
    PullApi.Progress resolve(ImageStore.Sender sender, String reference, String secret) throws InterruptedException;
}
