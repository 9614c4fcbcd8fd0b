package io.lazuli.storage.service.routes;

import io.lazuli.admin.AdminJson;
import io.lazuli.admin.Answer;
import io.lazuli.admin.Parameters;
import io.lazuli.role.delivery.QueueOptions;
import io.lazuli.storage.service.manage.AccountOperations;
import io.lazuli.storage.service.manage.QueueOperations;
import io.vertx.core.Context;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;

/** What the API does with the queues of one account. Keeps no state. */
public final class QueueRoutes {

    private static final int DEFAULT_PAGE = 1_000;
    private static final int MAX_PAGE = 5_000;
    private static final int MAX_MESSAGES = 32;
    private static final long DEFAULT_VISIBILITY_SECONDS = 30;
    private static final long MAX_VISIBILITY_SECONDS = 7 * 24 * 3_600;

    private final QueueOperations queues;

    public QueueRoutes(QueueOperations queues) {
        this.queues = queues;
    }

    /** The action in the account that the path names, if that exists. Where the path names none, in this one. */
    public Function<RoutingContext, CompletionStage<Answer>> inAccount(
            AccountOperations accounts, BiFunction<QueueRoutes, RoutingContext, CompletionStage<Answer>> action) {
        return request -> {
            String account = request.pathParam("account");
            if (account == null) {
                return action.apply(this, request);
            }
            Context eventLoop = request.vertx().getOrCreateContext();
            return accounts.keys(Parameters.account(account)).thenComposeAsync(
                    exists -> action.apply(new QueueRoutes(queues.of(account)), request),
                    task -> eventLoop.runOnContext(nothing -> task.run()));
        };
    }

    public CompletionStage<Answer> account(RoutingContext request) {
        return CompletableFuture.completedStage(Answer.ok(new JsonObject().put("name", queues.account())));
    }

    public CompletionStage<Answer> list(RoutingContext request) {
        int maxResults = (int) Parameters.number(request, "maxResults", DEFAULT_PAGE, 1, MAX_PAGE);
        return queues.list(Parameters.text(request, "marker", ""), maxResults).thenApply(page -> Answer.ok(AdminJson.queues(page)));
    }

    public CompletionStage<Answer> create(RoutingContext request) {
        return queues.create(queue(request)).thenApply(created -> created ? Answer.created(new JsonObject()) : Answer.ok());
    }

    public CompletionStage<Answer> delete(RoutingContext request) {
        return queues.delete(queue(request)).thenApply(done -> Answer.ok());
    }

    public CompletionStage<Answer> put(RoutingContext request) {
        return queues.put(queue(request), Parameters.messageText(request))
                .thenApply(id -> Answer.created(new JsonObject().put("id", id)));
    }

    public CompletionStage<Answer> receive(RoutingContext request) {
        String queue = queue(request);
        int count = (int) Parameters.number(request, "count", 1, 1, MAX_MESSAGES);
        long seconds = Parameters.number(request, "visibilityTimeoutSeconds", DEFAULT_VISIBILITY_SECONDS, 1, MAX_VISIBILITY_SECONDS);
        boolean delete = Parameters.bool(request, "delete", false);
        return queues.receive(queue, count, seconds * 1_000)
                .thenCompose(messages -> delete ? deleteAll(queue, messages) : CompletableFuture.completedStage(messages))
                .thenApply(messages -> Answer.ok(AdminJson.messages(messages)));
    }

    private CompletionStage<List<QueueOperations.QueueMessage>> deleteAll(String queue, List<QueueOperations.QueueMessage> messages) {
        CompletableFuture<?>[] deletions = messages.stream()
                .map(message -> queues.deleteMessage(queue, message.id(), message.popReceipt()).toCompletableFuture())
                .toArray(CompletableFuture<?>[]::new);
        return CompletableFuture.allOf(deletions).thenApply(done -> messages);
    }

    public CompletionStage<Answer> peek(RoutingContext request) {
        int count = (int) Parameters.number(request, "count", 1, 1, MAX_MESSAGES);
        return queues.peek(queue(request), count).thenApply(messages -> Answer.ok(AdminJson.messages(messages)));
    }

    /** Moves the oldest poison messages back. Each is put before it is deleted, so a failure can double it but not lose it. */
    public CompletionStage<Answer> requeue(RoutingContext request) {
        String queue = queue(request);
        String poison = Parameters.queue(queue + QueueOptions.POISON_SUFFIX);
        int count = (int) Parameters.number(request, "count", 1, 1, MAX_MESSAGES);
        return queues.peek(queue, 1)
                .thenCompose(exists -> queues.receive(poison, count, DEFAULT_VISIBILITY_SECONDS * 1_000))
                .thenCompose(messages -> CompletableFuture.allOf(messages.stream()
                                .map(message -> queues.put(queue, message.text())
                                        .thenCompose(id -> queues.deleteMessage(poison, message.id(), message.popReceipt())))
                                .map(CompletionStage::toCompletableFuture).toArray(CompletableFuture<?>[]::new))
                        .thenApply(done -> Answer.ok(new JsonObject().put("requeued", messages.size()))));
    }

    private static String queue(RoutingContext request) {
        return Parameters.queue(request.pathParam("queue"));
    }
}
