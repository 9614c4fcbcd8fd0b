package io.lazuli.support.entity;

import io.lazuli.role.EntityRole;
import io.lazuli.role.RoleContext;
import io.lazuli.support.json.Json;
import io.lazuli.support.link.CopyRequest;
import io.lazuli.support.link.Endpoint;
import io.lazuli.support.link.Reply;
import io.lazuli.support.link.Request;
import io.lazuli.support.link.RequestException;
import io.lazuli.support.persistence.PayloadCodec;
import io.lazuli.support.persistence.PersistenceFailures;
import io.lazuli.support.persistence.PersistenceScope;
import io.lazuli.support.persistence.PersistenceScopes;
import io.lazuli.support.persistence.TypeWarnings;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.PersistenceId;

/** Runs the copies that a node asks of one instance of an entity role. The node bounds them. */
public final class EntityHost implements Endpoint {

    /**
     * @param roles makes an object of the role's class
     * @param scope is put around the behavior of each copy
     * @param problems is told, in one line, why a copy has failed
     * @param nowMillis of a monotonic clock
     * @param pipelined whether each copy has a {@link WritePipeline}
     */
    public record Needs(
            Callable<?> roles, Commands commands, Json json, RoleContext instance, Endpoint node,
            UnaryOperator<Behavior<Object>> scope, Consumer<String> problems, LongSupplier nowMillis, boolean pipelined,
            TypeWarnings warnings) {}

    private sealed interface Command {}

    private record Copy(CopyContext context, CompletableFuture<Reply> ended) implements Command {}

    private record Stop() implements Command {}

    private final KeyCallObserver observer;
    private final Needs needs;
    private final CompletableFuture<ActorRef<Command>> parent = new CompletableFuture<>();
    private final CompletableFuture<Void> stopped = new CompletableFuture<>();
    private final Map<Long, Mailbox> mailboxes = new ConcurrentHashMap<>();
    private final AtomicLong pendingBytes = new AtomicLong();

    public EntityHost(Needs needs) {
        this(needs, new KeyCallObserver() {});
    }

    public EntityHost(Needs needs, KeyCallObserver observer) {
        this.observer = observer;
        this.needs = needs;
    }

    /** The id of a key. It names nothing in the store, where a key's rows are found by role and key. */
    public static String persistenceId(String role, String key) {
        return role + PersistenceId.DefaultSeparator() + key;
    }

    /** The parent of the copies, to be spawned once. It takes no messages from others. */
    public <T> Behavior<T> behavior() {
        return Behaviors.<Command>setup(context -> {
            Map<ActorRef<?>, Copy> copies = new HashMap<>();
            parent.complete(context.getSelf());
            return Behaviors.receive(Command.class).onAnyMessage(command -> switch (command) {
                case Stop stop -> Behaviors.stopped();
                case Copy copy -> {
                    ActorRef<Object> actor =
                            context.spawnAnonymous(behaviorOf(copy.context()), DispatcherSelector.sameAsParent());
                    context.watch(actor);
                    copies.put(actor, copy);
                    yield Behaviors.same();
                }
            }).onSignal(Terminated.class, signal -> {
                ended(copies.remove(signal.getRef()), signal instanceof ChildFailed failed ? failed.getCause() : null);
                return Behaviors.same();
            }).onSignal(PostStop.class, signal -> {
                stopped.complete(null);
                return Behaviors.same();
            }).build();
        }).unsafeCast();
    }

    public CompletableFuture<?> started() {
        return parent;
    }

    /** Completes when the parent has ended, and all copies before it. */
    public CompletableFuture<Void> stopped() {
        return stopped;
    }

    /** Ends all copies at once. Their open requests are not answered. */
    public void stop() {
        parent.thenAccept(actor -> actor.tell(new Stop()));
    }

    @Override
    public CompletionStage<Reply> ask(Request request) {
        if (!(request instanceof CopyRequest.Activate activate)) {
            Mailbox mailbox = mailboxes.get(((CopyRequest) request).copy());
            return mailbox == null ? CompletableFuture.completedFuture(new Reply.Skipped()) : mailbox.ask(request);
        }
        Mailbox mailbox = new Mailbox(needs::commands, needs::json, needs.nowMillis());
        Optional<WritePipeline> pipeline =
                needs.pipelined() ? Optional.of(new WritePipeline(needs.node(), mailbox::guard, pendingBytes)) : Optional.empty();
        RoleContext instance = pipeline.map(writes -> Outgoing.context(writes, needs.instance())).orElseGet(needs::instance);
        Copy copy = new Copy(
                new CopyContext(needs, activate.copy(), activate.key(), mailbox, pipeline, instance), new CompletableFuture<>());
        mailboxes.put(activate.copy(), mailbox);
        parent.thenAccept(actor -> actor.tell(copy));
        return copy.ended();
    }

    private Behavior<Object> behaviorOf(CopyContext copy) {
        Behavior<Object> entity = copy.mailbox().aroundEntity(Behaviors.setup(context -> {
            @SuppressWarnings("unchecked")
            EntityRole<Object> role = (EntityRole<Object>) needs.roles().call();
            Executor executor = observer.around(copy.key(), context.getExecutionContext());
            PersistenceScope scope = new PersistenceScope(copy::askJournal, copy.copy(),
                    new PayloadCodec(context.getSystem(), needs::json, role, needs.warnings()),
                    copy.pipeline().map(pipeline -> Outgoing.executor(pipeline, executor)).orElse(executor));
            return PersistenceScopes.within(actor -> scope, role.behavior(copy));
        }));
        return needs.scope().apply(
                observer.around(copy.key(), copy.pipeline().map(pipeline -> Outgoing.around(pipeline, entity)).orElse(entity)));
    }

    /** @param cause null if it has not failed */
    private void ended(Copy copy, Throwable cause) {
        String key = copy.context().key();
        if (cause != null) {
            needs.instance().logger().log(System.Logger.Level.ERROR, "key '" + key + "' failed", cause);
        }
        mailboxes.remove(copy.context().copy());
        String error = cause == null ? "" : RequestException.shortened(PersistenceFailures.describe(cause));
        copy.context().mailbox().end(error).thenAccept(how -> {
            if (!how.error().isEmpty()) {
                needs.problems().accept("key '" + key + "': " + how.error());
            }
            copy.ended().complete(how);
        });
    }
}
