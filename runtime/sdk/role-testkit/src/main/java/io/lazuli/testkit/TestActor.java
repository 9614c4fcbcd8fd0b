package io.lazuli.testkit;

import io.lazuli.role.ActorRole;
import io.lazuli.role.EntityException;
import io.lazuli.role.QueueRole;
import io.lazuli.role.RoleContext;
import io.lazuli.role.WorkerRole;
import io.lazuli.support.entity.ActorFeed;
import io.lazuli.support.entity.Commands;
import io.lazuli.support.entity.Mailbox;
import io.lazuli.support.json.Json;
import io.lazuli.support.link.CopyRequest;
import io.lazuli.support.link.JournalRequest;
import io.lazuli.support.link.Reply;
import io.lazuli.support.persistence.PayloadCodec;
import io.lazuli.support.persistence.PersistenceFailures;
import io.lazuli.support.persistence.PersistenceScope;
import io.lazuli.support.persistence.PersistenceScopes;
import io.lazuli.support.persistence.TypeWarnings;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ChildFailed;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.Terminated;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * An instance of an actor role. Its timers follow {@link TestCloud#advance}.
 *
 * @param <M> the actor's messages
 */
public final class TestActor<M> extends TestInstance {

    private record End() {}

    private final ActorSystem<Void> system;
    private final TypeWarnings warnings;
    private volatile ActorRef<M> actor;
    private volatile Mailbox mailbox;
    private volatile boolean terminated;
    private volatile Throwable cause;

    TestActor(TestContext context, ActorSystem<Void> system, TypeWarnings warnings) {
        super(context);
        this.warnings = warnings;
        this.system = system;
    }

    /** The role's actor. */
    public ActorRef<M> ref() {
        throwUnseenFailure();
        if (actor == null) {
            throw new IllegalStateException("behavior of " + context.instanceId() + " has not returned");
        }
        return actor;
    }

    /** Sends a message. {@link TestCloud#settle} waits for its handling. */
    public void tell(M message) {
        ref().tell(message);
    }

    /**
     * Sends a message and waits for the reply, without moving the time.
     *
     * @throws AssertionError if the actor ends without a reply
     */
    public <R> R ask(Function<ActorRef<R>, M> message) {
        CompletableFuture<R> reply =
                AskPattern.<M, R>ask(ref(), message::apply, clock.patience(), system.scheduler()).toCompletableFuture();
        clock.await("a reply of " + context.instanceId(), () -> reply.isDone() || !isRunning());
        if (!reply.isDone()) {
            throw new AssertionError(context.instanceId() + " ended without a reply", failure().orElse(null));
        }
        return reply.join();
    }

    /** @param queue makes the handlers of the role's queue, if it has one */
    WorkerRole running(ActorRole<M> role, Optional<Function<QueueRole, QueueHandlers>> queue) {
        Json json = context.node().json;
        mailbox = new Mailbox(() -> Commands.of(role.getClass()), () -> json, clock::millis);
        Optional<QueueHandlers> handlers = queue.map(
                maker -> maker.apply(new ActorFeed(mailbox, json, context.stopped().toCompletableFuture(), clock::park)));
        return new WorkerRole() {
            private ActorRef<End> parent;

            @Override
            public void onStart(RoleContext given) throws InterruptedException {
                parent = context.actors().spawn(parentOf(persistent(role)));
                clock.park(() -> actor != null);
            }

            @Override
            public void run(RoleContext given) throws Exception {
                try {
                    if (handlers.isPresent()) {
                        handlers.get().runUntil(() -> terminated || given.stopping());
                    }
                    clock.park(() -> terminated || given.stopping());
                    M stop = terminated || context.hasCrashed() ? null : role.stopMessage();
                    if (stop != null) {
                        actor.tell(stop);
                        clock.park(() -> terminated);
                    }
                } finally {
                    context.spareThisThread();
                    parent.tell(new End());
                    clock.park(() -> terminated && handlers.map(QueueHandlers::isSettled).orElse(true));
                }
                if (cause != null) {
                    throw cause instanceof Exception exception ? exception : new ExecutionException(cause);
                }
            }
        };
    }

    private Behavior<M> persistent(ActorRole<M> role) {
        Json json = context.node().json;
        PersistenceScope scope = new PersistenceScope(request -> context.node().store((JournalRequest) request),
                CopyRequest.ACTOR, new PayloadCodec(system, () -> json, role, warnings),
                system.executionContext());
        return mailbox.around(PersistenceScopes.within(scoped -> scope, role.behavior(context).unsafeCast())).unsafeCast();
    }

    /** A command of another role. */
    CompletionStage<Reply> deliver(byte[] command, long timeoutMillis) {
        return mailbox.ask(new CopyRequest.Deliver(CopyRequest.ACTOR, command, timeoutMillis))
                .thenApply(reply -> reply instanceof Reply.Result ? reply
                        : Reply.Result.failed(EntityException.Reason.UNAVAILABLE, "the actor has ended"));
    }

    private Behavior<End> parentOf(Behavior<M> behavior) {
        Behavior.validateAsInitial(behavior);
        return Behaviors.setup(parent -> {
            ActorRef<M> child = parent.spawn(behavior, "role");
            parent.watch(child);
            clock.change(() -> actor = child);
            return Behaviors.receive(End.class).onAnyMessage(end -> {
                parent.stop(child);
                return Behaviors.same();
            }).onSignal(Terminated.class, signal -> {
                cause = signal instanceof ChildFailed failed ? failed.getCause() : null;
                // Both at once, or the queue would feed an actor that has ended.
                clock.change(() -> {
                    terminated = true;
                    mailbox.end(cause == null ? "" : PersistenceFailures.describe(cause));
                });
                return Behaviors.stopped();
            }).onSignal(PostStop.class, signal -> {
                // The role may have terminated the system.
                clock.change(() -> {
                    if (!terminated) {
                        terminated = true;
                        mailbox.end("");
                    }
                });
                return Behaviors.same();
            }).build();
        });
    }
}
