package io.lazuli.bench.role;

import com.sun.net.httpserver.HttpExchange;
import io.lazuli.role.RoleContext;
import io.lazuli.role.WebRole;
import io.lazuli.role.WorkflowRef;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** {@code GET /STEPS/WORKFLOWS} runs {@link ManySteps}, one workflow after the other. {@code GET /} waits for their end. */
public final class ManyStepsCaller implements WebRole {

    private static final Duration TIMEOUT = Duration.ofHours(1);
    /** Less than the gateway waits for an answer. */
    private static final long MAX_WAIT_SECONDS = 10;

    private RoleContext context;
    private volatile CompletableFuture<Void> running = CompletableFuture.completedFuture(null);

    @Override
    public void onStart(RoleContext given) {
        context = given;
    }

    /** It answers 202 while the workflows run, and 204 when they have ended. */
    @Override
    public void handle(HttpExchange exchange) throws IOException {
        String[] parts = exchange.getRequestURI().getPath().substring(1).split("/", -1);
        if (parts.length == 2) {
            running = CompletableFuture.runAsync(() -> call(Integer.parseInt(parts[0]), Integer.parseInt(parts[1])));
        }
        try {
            running.get(MAX_WAIT_SECONDS, TimeUnit.SECONDS);
            exchange.sendResponseHeaders(HttpURLConnection.HTTP_NO_CONTENT, -1);
        } catch (TimeoutException stillRuns) {
            exchange.sendResponseHeaders(HttpURLConnection.HTTP_ACCEPTED, -1);
        } catch (InterruptedException | ExecutionException e) {
            throw new IOException(e);
        }
    }

    private void call(int steps, int workflows) {
        for (int i = 0; i < workflows; i++) {
            WorkflowRef<Integer, Integer> workflow = context.workflow(ManySteps.class, UUID.randomUUID().toString());
            workflow.start(steps);
            if (workflow.await(TIMEOUT) != Math.abs(steps)) {
                throw new IllegalStateException("the workflow " + workflow.id() + " has a wrong result");
            }
        }
    }
}
