package io.lazuli.host.identity;

import io.lazuli.host.ProjectResources;
import io.lazuli.host.link.Link;
import io.lazuli.host.link.NodeServices;
import io.lazuli.security.identity.Audiences;
import io.lazuli.spec.instance.InstanceSpec;
import io.lazuli.support.link.Endpoint;
import io.lazuli.support.link.Reply;
import io.lazuli.support.link.TokenRequest;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Both ends of a {@link TokenRequest}, by which Lazuli's own client of queues gets the deployment's token. */
public record LinkedTokens(ProjectResources projectResources) implements NodeServices {

    private static final long TIMEOUT_SECONDS = 15;

    @Override
    public Endpoint connect(InstanceSpec instance, Link link) {
        return request -> CompletableFuture.completedStage(projectResources)
                .thenCompose(node -> node.identities().token(instance, Audiences.STORAGE))
                .thenApply(token -> Reply.Result.of(token.text().getBytes(StandardCharsets.UTF_8)));
    }

    /** Blocks. */
    public static String fetch(Endpoint node) throws IOException {
        try {
            Reply reply = node.ask(new TokenRequest()).toCompletableFuture().get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            return ((Reply.Result) reply).text();
        } catch (ExecutionException e) {
            throw new IOException("the node gives no token: " + e.getCause().getMessage(), e);
        } catch (TimeoutException e) {
            throw new IOException("the node gives no token in time", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for a token");
        }
    }
}
