package io.lazuli.support.entity;

import io.lazuli.role.EntityException.Reason;
import io.lazuli.role.EntityRef;
import io.lazuli.support.json.Json;
import io.lazuli.support.link.Endpoint;
import io.lazuli.support.link.EntityRequest;
import io.lazuli.support.link.Reply;
import io.lazuli.support.link.RequestException;
import io.lazuli.support.persistence.PersistenceScopes;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.ActorPath;
import org.apache.pekko.actor.typed.ActorRef;

/** Sends the commands of one run of role code. Safe for any thread. */
public final class EntityClient {

    private static final Duration TELL_TIMEOUT = Duration.ofSeconds(30);

    private final Endpoint node;
    private final Supplier<Json> json;
    private final Executor executor;
    private final Duration grace;
    private final Deadlines deadlines = new Deadlines();

    /**
     * @param executor completes answers, whose dependents may block
     * @param grace how long after its timeout a call ends even if the node says nothing
     */
    public EntityClient(Endpoint node, Supplier<Json> json, Executor executor, Duration grace) {
        this.node = node;
        this.json = json;
        this.executor = executor;
        this.grace = grace;
    }

    /** @throws IllegalArgumentException if no entity can have this key */
    public <C> EntityRef<C> ref(String role, String key) {
        return new Ref<>(this, role, EntityLimits.key(key), Outgoing.ofThisThread());
    }

    /** If the object is a reference, one whose commands wait for these writes. Otherwise the object. */
    static Object sentBy(WritePipeline sender, Object object) {
        return object instanceof Ref<?> ref ? new Ref<>(ref.client(), ref.role(), ref.key(), Optional.of(sender)) : object;
    }

    /** For a command that is JSON already. Waits. */
    public Reply.Result call(String role, String key, byte[] command, Duration timeout) {
        return await(send(role, EntityLimits.key(key), EntityLimits.message(command), timeout, Optional.empty()));
    }

    private static Reply.Result await(CompletableFuture<Reply.Result> result) {
        try {
            return result.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Reply.Result.failed(Reason.OUTCOME_UNKNOWN, "interrupted while waiting for the answer");
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        }
    }

    private CompletableFuture<Reply.Result> send(
            String role, String key, byte[] command, Duration timeout, Optional<WritePipeline> sender) {
        EntityRequest.Call call = new EntityRequest.Call(role, key, command, EntityLimits.timeoutMillis(timeout));
        CompletableFuture<Reply.Result> result = sender.isEmpty() ? ask(call) : askAfter(sender.get(), call);
        deadlines.add(result, call.timeoutMillis() + grace.toMillis());
        return result;
    }

    private CompletableFuture<Reply.Result> askAfter(WritePipeline writes, EntityRequest.Call call) {
        long startNanos = System.nanoTime();
        return writes.durable(call.command().length).handle((done, failure) -> {
            if (failure != null) {
                return CompletableFuture.completedFuture(Reply.Result.failed(Reason.UNAVAILABLE, Outgoing.notSent(failure)));
            }
            long leftMillis = call.timeoutMillis() - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
            return leftMillis < 1 ? CompletableFuture.completedFuture(Reply.Result.TIMED_OUT)
                    : ask(new EntityRequest.Call(call.role(), call.key(), call.command(), leftMillis));
        }).thenCompose(Function.identity());
    }

    private CompletableFuture<Reply.Result> ask(EntityRequest.Call call) {
        return node.ask(call, Reply.Result.class)
                .exceptionally(failure -> Reply.Result.failed(Reason.OUTCOME_UNKNOWN, RequestException.messageOf(failure)))
                .toCompletableFuture();
    }

    /** @param giver the copy that got it from its context, a command or its journal, if that has pipelined writes */
    private record Ref<C>(EntityClient client, String role, String key, Optional<WritePipeline> giver) implements EntityRef<C> {

        @Override
        public CompletionStage<Void> tell(C command) {
            ActorRef<Object> replyTo = ReplyTo.actorIn(command);
            return send(command, TELL_TIMEOUT).thenAcceptAsync(result -> {
                if (replyTo == null) {
                    result.orThrow();
                } else {
                    replyTo.tell(answer(command, result));
                }
            }, client.executor);
        }

        @Override
        public <R> CompletionStage<R> ask(Function<ActorRef<R>, C> maker, Duration timeout) {
            C command = question(maker);
            return send(command, timeout).thenApplyAsync(result -> answer(command, result), client.executor);
        }

        @Override
        public <R> R call(Function<ActorRef<R>, C> maker, Duration timeout) {
            if (PersistenceScopes.isInActor()) {
                throw new IllegalStateException("an actor must not wait; use ask with pipeToSelf instead of call");
            }
            C command = question(maker);
            return answer(command, await(send(command, timeout)));
        }

        private <R> C question(Function<ActorRef<R>, C> maker) {
            C command = maker.apply(new Placeholder<>());
            if (!(ReplyTo.actorIn(command) instanceof Placeholder)) {
                throw new IllegalArgumentException(
                        command.getClass().getSimpleName() + " does not hold the ActorRef for its answer; send it with tell");
            }
            return command;
        }

        private CompletableFuture<Reply.Result> send(C command, Duration timeout) {
            return client.send(
                    role, key, Commands.write(command, client.json.get()), timeout, Outgoing.ofThisThread().or(() -> giver));
        }

        @SuppressWarnings("unchecked")
        private <R> R answer(C command, Reply.Result result) {
            return (R) ReplyTo.of(command.getClass()).orElseThrow().read(result, client.json.get());
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Ref<?> ref && role.equals(ref.role) && key.equals(ref.key);
        }

        @Override
        public int hashCode() {
            return Objects.hash(role, key);
        }

        @Override
        public String toString() {
            return role + "/" + key;
        }
    }

    /** Marks the place of the answer in a command, so that a sender needs no actor system. */
    private static final class Placeholder<R> implements ActorRef<R> {

        @Override
        public void tell(R message) {
            throw unusable();
        }

        @Override
        public <U extends R> ActorRef<U> narrow() {
            return new Placeholder<>();
        }

        @Override
        public <U> ActorRef<U> unsafeUpcast() {
            return new Placeholder<>();
        }

        @Override
        public ActorPath path() {
            throw unusable();
        }

        @Override
        public int compareTo(ActorRef<?> other) {
            throw unusable();
        }

        private static UnsupportedOperationException unusable() {
            return new UnsupportedOperationException("this ActorRef can only be put into the command");
        }
    }
}
