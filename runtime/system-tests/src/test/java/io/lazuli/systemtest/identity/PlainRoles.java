package io.lazuli.systemtest.identity;

import com.sun.net.httpserver.HttpExchange;
import io.lazuli.role.QueueRole;
import io.lazuli.role.RoleContext;
import io.lazuli.role.RoleMessage;
import io.lazuli.role.RoleQueue;
import io.lazuli.role.WebRole;
import io.lazuli.role.WorkerRole;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/** Roles that know nothing of identities. */
public final class PlainRoles {

    private PlainRoles() {}

    /** The query {@code QUEUE&TEXT} puts a message, and {@code QUEUE} takes one if there is any. */
    public static final class Desk implements WebRole {

        private RoleContext context;

        @Override
        public void onStart(RoleContext started) {
            context = started;
        }

        @Override
        public void handle(HttpExchange exchange) throws IOException {
            String query = exchange.getRequestURI().getQuery();
            String answer = query == null ? "" : answer(query.split("&", -1));
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(answer.getBytes(StandardCharsets.UTF_8));
        }

        private String answer(String[] words) {
            RoleQueue queue = context.queue(words[0]);
            queue.createIfAbsent();
            if (words.length > 1) {
                queue.put(words[1]);
                return "";
            }
            return queue.receive(1, Duration.ofHours(1)).stream().map(RoleQueue.Message::text).findFirst().orElse("");
        }
    }

    /** Passes each message but {@code bad} on to the queue {@code done}. */
    public static final class Passing implements QueueRole {

        @Override
        public void onMessage(RoleMessage message, RoleContext context) {
            if (message.text().equals("bad")) {
                throw new IllegalArgumentException("it is bad");
            }
            context.queue("done").put(message.text());
        }
    }

    /** Calls the role {@code web} all the time, and logs each status that differs from the one before. */
    public static final class Caller implements WorkerRole {

        @Override
        public void run(RoleContext context) throws IOException, InterruptedException {
            try (HttpClient http = HttpClient.newHttpClient()) {
                HttpRequest request = HttpRequest.newBuilder(context.url("web")).build();
                int last = 0;
                while (context.pause(Duration.ofMillis(20))) {
                    int status = http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
                    if (status != last) {
                        context.logger().log(System.Logger.Level.INFO, context.url("web").getPath() + " answers " + status);
                    }
                    last = status;
                }
            }
        }
    }
}
