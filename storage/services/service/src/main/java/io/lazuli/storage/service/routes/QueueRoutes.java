package io.lazuli.storage.service.routes;

import io.lazuli.api.Answer;
import io.lazuli.api.Call;
import io.lazuli.api.Empty;
import io.lazuli.api.Endpoint;
import io.lazuli.api.Name;
import io.lazuli.api.Resource;
import io.lazuli.api.Routes;
import io.lazuli.api.storage.QueueApi;
import io.lazuli.role.delivery.QueueOptions;
import io.lazuli.storage.service.manage.AccountOperations;
import io.lazuli.storage.service.manage.QueueOperations;
import io.lazuli.storage.service.manage.QueueOperations.QueueMessage;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * What the API does with queues.
 *
 * @param own those of the cloud's own account
 */
public record QueueRoutes(QueueOperations own, AccountOperations accounts) {

    /** For so long a poison message is hidden while it is moved. */
    private static final long REQUEUE_VISIBILITY_MILLIS = 30_000;

    public void addTo(Routes routes) {
        routes.serve(QueueApi.OWN_ACCOUNT, (request, call) -> otherProject(call).map(accounts::ownAccount)
                .orElseGet(() -> CompletableFuture.completedStage(own.account())).thenApply(QueueApi.OwnAccount::new));
        serve(routes, QueueApi.LIST, QueueRoutes::list);
        answer(routes, QueueApi.CREATE, (queues, request) ->
                queues.create(request.queue()).thenApply(created -> new Answer<>(created ? 201 : 200, Empty.INSTANCE)));
        serve(routes, QueueApi.DELETE, (queues, request) -> queues.delete(request.queue()).thenApply(Empty::after));
        serve(routes, QueueApi.PUT,
                (queues, request) -> queues.put(request.queue(), request.message().text()).thenApply(QueueApi.MessageId::new));
        serve(routes, QueueApi.RECEIVE, QueueRoutes::receive);
        serve(routes, QueueApi.PEEK,
                (queues, request) -> queues.peek(request.queue(), request.count()).thenApply(QueueRoutes::messages));
        serve(routes, QueueApi.REQUEUE, QueueRoutes::requeue);
    }

    private <Q extends Record & QueueApi.InAccount, R> void serve(
            Routes routes, Endpoint<Q, R> endpoint, BiFunction<QueueOperations, Q, CompletionStage<R>> action) {
        answer(routes, endpoint, (queues, request) ->
                action.apply(queues, request).thenApply(reply -> new Answer<>(endpoint.statuses().getFirst(), reply)));
    }

    /** Serves the action in the own account of the call's project, and in any that the path names and that exists. */
    private <Q extends Record & QueueApi.InAccount, R> void answer(
            Routes routes, Endpoint<Q, R> endpoint, BiFunction<QueueOperations, Q, CompletionStage<Answer<R>>> action) {
        routes.answer(endpoint, (request, call) -> otherProject(call)
                .map(project -> accounts.ownAccount(project).thenCompose(account -> action.apply(own.of(account), request)))
                .orElseGet(() -> action.apply(own, request)));
        routes.answer(QueueApi.inAccount(endpoint), (request, call) -> AccountRoutes.admitted(accounts, call)
                .keys(request.account()).thenCompose(exists -> action.apply(own.of(request.account()), request)));
    }

    private static Optional<String> otherProject(Call call) {
        return call.project().filter(project -> !project.equals(Resource.DEFAULT_PROJECT));
    }

    private static CompletionStage<QueueApi.Queues> list(QueueOperations queues, QueueApi.ListQueues request) {
        return queues.list(request.marker(), request.maxResults()).thenApply(page -> new QueueApi.Queues(
                page.queues().stream().map(queue -> new QueueApi.Queue(queue.name(), queue.approximateMessageCount())).toList(),
                page.nextMarker().orElse(null)));
    }

    private static CompletionStage<QueueApi.Messages> receive(QueueOperations queues, QueueApi.Receive request) {
        return queues.receive(request.queue(), request.count(), request.visibilityTimeoutSeconds() * 1_000)
                .thenCompose(messages -> forEach(request.delete() ? messages : List.of(),
                        message -> queues.deleteMessage(request.queue(), message.id(), message.popReceipt()))
                        .thenApply(deleted -> messages(messages)));
    }

    /** Moves the oldest poison messages back. Each is put before it is deleted, so a failure can double it but not lose it. */
    private static CompletionStage<QueueApi.Requeued> requeue(QueueOperations queues, QueueApi.Oldest request) {
        String poison = Name.QUEUE.checked(request.queue() + QueueOptions.POISON_SUFFIX);
        return queues.peek(request.queue(), 1)
                .thenCompose(exists -> queues.receive(poison, request.count(), REQUEUE_VISIBILITY_MILLIS))
                .thenCompose(messages -> forEach(messages, message -> queues.put(request.queue(), message.text())
                        .thenCompose(id -> queues.deleteMessage(poison, message.id(), message.popReceipt())))
                        .thenApply(moved -> new QueueApi.Requeued(messages.size())));
    }

    private static CompletionStage<Void> forEach(
            List<QueueMessage> messages, Function<QueueMessage, CompletionStage<Void>> action) {
        return CompletableFuture.allOf(
                messages.stream().map(action).map(CompletionStage::toCompletableFuture).toArray(CompletableFuture<?>[]::new));
    }

    private static QueueApi.Messages messages(List<QueueMessage> messages) {
        return new QueueApi.Messages(messages.stream().map(message -> new QueueApi.Message(
                message.id(), message.popReceipt(), message.text(), message.dequeueCount(), message.insertedAtMillis(),
                message.expiresAtMillis(), message.error().isEmpty() ? null : message.error())).toList());
    }
}
