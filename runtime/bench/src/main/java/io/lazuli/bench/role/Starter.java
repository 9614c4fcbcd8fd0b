package io.lazuli.bench.role;

import com.sun.net.httpserver.HttpExchange;
import io.lazuli.role.RoleContext;
import io.lazuli.role.WebRole;
import io.lazuli.role.WorkflowRef;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * A role that starts workflows in a closed loop. {@code GET /SLEEPERS/THREADS/MILLIS/CALLS} runs the load, and is answered with
 * the
 * figures of {@link Callers}. It waits for the result of each workflow that is no sleeper.
 */
public final class Starter implements WebRole {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private RoleContext context;

    @Override
    public void onStart(RoleContext given) {
        context = given;
    }

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        String[] parts = exchange.getRequestURI().getPath().substring(1).split("/", -1);
        boolean sleepers = Boolean.parseBoolean(parts[0]);
        long[] figures =
                Callers.run(() -> call(sleepers), Integer.parseInt(parts[1]), Long.parseLong(parts[2]), Long.parseLong(parts[3]));
        byte[] answer = LongStream.of(figures).mapToObj(Long::toString).collect(Collectors.joining(" "))
                .getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(HttpURLConnection.HTTP_OK, answer.length);
        exchange.getResponseBody().write(answer);
    }

    private void call(boolean sleeper) {
        WorkflowRef<Integer, Integer> workflow = context.workflow(ThreeSteps.class, UUID.randomUUID().toString());
        workflow.start(sleeper ? -1 : 0);
        if (!sleeper && workflow.await(TIMEOUT) != 3) {
            throw new IllegalStateException("the workflow " + workflow.id() + " has a wrong result");
        }
    }
}
