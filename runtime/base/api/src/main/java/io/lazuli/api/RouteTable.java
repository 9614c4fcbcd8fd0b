package io.lazuli.api;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The routes of one node. Services fill it while they start. Then the server reads it. */
public final class RouteTable implements Routes {

    /** An endpoint with its handler. */
    public record Route<Q extends Record, R>(Endpoint<Q, R> endpoint, BiFunction<Q, Call, CompletionStage<Answer<R>>> handler) {

        /** Reads the request and calls the handler. What either throws fails the stage. */
        public CompletionStage<Answer<R>> handle(RawRequest raw, Call call) {
            try {
                return handler.apply(RequestReader.read(endpoint.request(), raw), call);
            } catch (RuntimeException e) {
                return CompletableFuture.failedStage(e);
            }
        }
    }

    /** An endpoint that becomes a WebSocket, with its handler. */
    public record WebSocketRoute<Q extends Record>(
            Endpoint<Q, byte[]> endpoint, BiFunction<Q, Call, CompletionStage<Duplex>> handler) {

        public CompletionStage<Duplex> open(RawRequest raw, Call call) {
            return handler.apply(endpoint.read(raw), call);
        }
    }

    /** A feed with what samples it. */
    public record Source<T extends Record>(Feed<T> feed, Supplier<CompletionStage<T>> sample) {}

    private final List<Route<?, ?>> routes = new CopyOnWriteArrayList<>();
    private final List<WebSocketRoute<?>> webSockets = new CopyOnWriteArrayList<>();
    private final Set<String> taken = ConcurrentHashMap.newKeySet();
    private final List<Source<?>> sources = new CopyOnWriteArrayList<>();
    private final Map<Class<?>, Function<Throwable, ApiException>> explanations = new ConcurrentHashMap<>();
    private volatile Supplier<CompletionStage<Map<Resource, String>>> owners = () -> CompletableFuture.completedStage(Map.of());
    private volatile Function<ApiException, ApiException> amendments = Function.identity();
    private volatile boolean sealed;

    @Override
    public <Q extends Record, R> void answer(Endpoint<Q, R> endpoint, BiFunction<Q, Call, CompletionStage<Answer<R>>> handler) {
        claim(endpoint);
        routes.add(new Route<>(endpoint, (request, call) -> handler.apply(request, call).thenCompose(answer ->
                endpoint.permission() != Permission.NONE && answer.reply() instanceof Filtered<?> all
                        ? filtered(all, call.caller(), call.project())
                                .thenApply(visible -> new Answer<>(answer.status(), endpoint.reply().cast(visible)))
                        : CompletableFuture.completedStage(answer))));
    }

    @Override
    public <Q extends Record> void serveWebSocket(
            Endpoint<Q, byte[]> endpoint, BiFunction<Q, Call, CompletionStage<Duplex>> handler) {
        claim(endpoint);
        webSockets.add(new WebSocketRoute<>(endpoint, handler));
    }

    private void claim(Endpoint<?, ?> endpoint) {
        requireOpen(endpoint);
        if (!taken.add(endpoint.toString().replaceAll("\\{\\w+}", "{}"))) {
            throw new IllegalArgumentException(endpoint + " is served twice");
        }
    }

    @Override
    public <T extends Record> void publish(Feed<T> feed, Supplier<CompletionStage<T>> sample) {
        requireOpen(feed.name());
        sources.add(new Source<>(feed, sample));
    }

    @Override
    public <X extends Throwable> void explain(Class<X> failure, Function<X, ApiException> error) {
        explanations.put(failure, thrown -> error.apply(failure.cast(thrown)));
    }

    @Override
    public synchronized void amendErrors(UnaryOperator<ApiException> amendment) {
        amendments = amendments.andThen(amendment);
    }

    @Override
    public void findOwnersBy(Supplier<CompletionStage<Map<Resource, String>>> source) {
        owners = source;
    }

    @Override
    public CompletionStage<View> view(Caller caller, Optional<String> project) {
        return project.isEmpty() && caller.mayInCloud(Permission.OPERATE)
                ? CompletableFuture.completedStage(new View(caller, project, Map.of()))
                : owners.get().thenApply(known -> new View(caller, project, known));
    }

    /** What a caller may see of a live event. It is empty if that is nothing. */
    public CompletionStage<Optional<Record>> visible(Record event, Caller caller, Optional<String> project) {
        return event instanceof Filtered<?> all
                ? filtered(all, caller, project).thenApply(visible -> Optional.of((Record) visible))
                : CompletableFuture.completedStage(Optional.of(event).filter(whole -> caller.mayInCloud(Permission.READ)));
    }

    private <R> CompletionStage<R> filtered(Filtered<R> all, Caller caller, Optional<String> project) {
        return all.needsOwners()
                ? view(caller, project).thenApply(all::visibleIn)
                : CompletableFuture.completedStage(all.visibleIn(new View(caller, project, Map.of())));
    }

    /** The server calls this when it reads the table. A route that came later would never be served. */
    public void seal() {
        sealed = true;
    }

    private void requireOpen(Object added) {
        if (sealed) {
            throw new IllegalStateException(added + " comes too late: the management API has started");
        }
    }

    /** In the order in which they were added. */
    public List<Route<?, ?>> routes() {
        return List.copyOf(routes);
    }

    public List<WebSocketRoute<?>> webSockets() {
        return List.copyOf(webSockets);
    }

    public List<Source<?>> sources() {
        return List.copyOf(sources);
    }

    /** The error that a handler's failure stands for; empty if it is a fault of the node. */
    public Optional<ApiException> errorOf(Throwable failure) {
        return explained(failure).map(amendments);
    }

    private Optional<ApiException> explained(Throwable failure) {
        return switch (failure) {
            case CompletionException wrapped when wrapped.getCause() != null -> explained(wrapped.getCause());
            case ApiException known -> Optional.of(known);
            case TimeoutException late ->
                    Optional.of(new ApiException(503, "Unavailable", "the cloud did not answer in time; try again"));
            default -> Stream.<Class<?>>iterate(failure.getClass(), Objects::nonNull, Class::getSuperclass)
                    .map(explanations::get).filter(Objects::nonNull).findFirst().map(error -> error.apply(failure));
        };
    }
}
