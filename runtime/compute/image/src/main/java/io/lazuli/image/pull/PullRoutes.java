package io.lazuli.image.pull;

import io.lazuli.api.Answer;
import io.lazuli.api.Call;
import io.lazuli.api.Resource;
import io.lazuli.api.Routes;
import io.lazuli.api.image.PullApi;
import io.lazuli.image.store.ImageStore;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * The route of pulls.
 *
 * @param owners finds the project of a deployment
 */
public record PullRoutes(Puller puller, Function<Resource, CompletionStage<Optional<String>>> owners, Runnable requireLevel) {

    /** A request waits for the resolution and for the download, and needs time for the store. */
    private static final int WAITS_PER_REQUEST = 3;

    /** It blocks. */
    public interface Puller {
        PullApi.Progress poll(ImageStore.Sender sender, PullApi.Pull request, long maxWaitMillis);
    }

    public void addTo(Routes routes) {
        routes.answer(PullApi.PULL, (request, call) -> {
            requireLevel.run();
            call.note(ImagePuller.referenceOf(request) + (request.secret().isEmpty() ? ""
                    : " with the secret " + RegistrySecrets.nameIn(request.secret())));
            // The server limits the requests, and so these threads.
            return owners.apply(Resource.deployment(request.name()))
                    .thenApplyAsync(owner -> answer(request, call, owner), Thread::startVirtualThread);
        });
    }

    /** The rules and secrets of an existing deployment's project apply, also if the cloud's owner names none. */
    private Answer<PullApi.Progress> answer(PullApi.Pull request, Call call, Optional<String> owner) {
        String project = call.admittedIn().or(() -> owner).or(call::project).orElse(Resource.DEFAULT_PROJECT);
        PullApi.Progress progress =
                puller.poll(new ImageStore.Sender(call.caller(), project), request, call.timeoutMillis() / WAITS_PER_REQUEST);
        return new Answer<>(progress.done() ? 200 : 202, progress);
    }
}
