package io.lazuli.host.code;

import io.lazuli.host.link.Link;
import io.lazuli.host.log.InstanceLog;
import io.lazuli.role.ActorRole;
import io.lazuli.spec.agent.Exits;
import io.lazuli.support.entity.Commands;
import io.lazuli.support.entity.Mailbox;
import io.lazuli.support.link.CopyRequest;
import io.lazuli.support.link.EntityRequest;
import io.lazuli.support.persistence.PayloadCodec;
import io.lazuli.support.persistence.PersistenceScope;
import io.lazuli.support.persistence.PersistenceScopes;
import io.lazuli.support.persistence.TypeWarnings;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;

/**
 * One run of an actor role: the role object makes its behavior on a virtual thread, and a supervisor actor
 * ({@link RoleActorSupervisor}) of ours runs it as its child.
 */
final class ActorCode implements InstanceCode {

    private final CodeSpec spec;
    private final InstanceContext context;
    private final InstanceLog log;
    private final CodeEvents events;
    private final Consumer<Behavior<RoleActorSupervisor.Command>> spawner;
    private final AtomicBoolean ended = new AtomicBoolean();
    private final Object phase = new Object();
    /** Null until the supervisor has started. Guarded by {@code phase}, as the next. */
    private ActorRef<RoleActorSupervisor.Command> supervisor;
    private boolean stopAsked;
    /** Null until the role is loaded. */
    private volatile Mailbox mailbox;
    private final CompletableFuture<Void> ready = new CompletableFuture<>();
    /** Completes when the run holds no message of its queue, and takes none. */
    private final CompletableFuture<Void> settled = new CompletableFuture<>();
    /** Null unless the queue has ended the run. */
    private volatile Exception queueFailure;

    private ActorCode(
            CodeSpec spec, InstanceContext context, InstanceLog log, CodeEvents events,
            Consumer<Behavior<RoleActorSupervisor.Command>> spawner) {
        this.spec = spec;
        this.context = context;
        this.log = log;
        this.events = events;
        this.spawner = spawner;
        if (!takesQueue()) {
            settled.complete(null);
        }
    }

    /** @param spawner spawns a supervisor in an actor system of this process, some time later */
    static ActorCode start(
            CodeSpec spec, InstanceContext context, InstanceLog log, CodeEvents events,
            Consumer<Behavior<RoleActorSupervisor.Command>> spawner) {
        ActorCode code = new ActorCode(spec, context, log, events, spawner);
        Thread.ofVirtual().name(spec.key().toString()).start(code::load);
        return code;
    }

    @Override
    public void stop() {
        context.stop();
        // Commands from other roles and from the queue that are under way are answered first.
        CompletableFuture<?> drained = mailbox == null || !mailbox.isUsed() ? CompletableFuture.completedFuture(null)
                : context.node().link().ask(new EntityRequest.Drain()).toCompletableFuture()
                        .orTimeout(spec.stopTimeoutMillis() / 2, TimeUnit.MILLISECONDS);
        CompletableFuture.allOf(drained, settled).whenComplete((done, failure) -> tellSupervisor(true, RoleActorSupervisor.Command.STOP));
    }

    @Override
    public void end() {
        stopReceiving();
        tellSupervisor(true, RoleActorSupervisor.Command.END);
        finish(Errors.GIVEN_UP, true);
    }

    private void load() {
        RoleOutput.to(log);
        log.write("INFO", "starting, run " + spec.run());
        try {
            LoadedRole<?> loaded = LoadedRole.load(spec, ActorRole.class);
            ActorQueue queue = null;
            try {
                @SuppressWarnings("unchecked")
                ActorRole<Object> role = (ActorRole<Object>) loaded.role();
                context.loaded(loaded.loader(), log);
                NodeAccess node = context.node();
                mailbox = new Mailbox(() -> Commands.of(role.getClass()), node::json, NodeAccess::nowMillis);
                Behavior<Object> behavior = mailbox.around(PersistenceScopes.within(actor -> new PersistenceScope(
                        node.link(), CopyRequest.ACTOR,
                        new PayloadCodec(actor.getSystem(), node::json, role, new TypeWarnings(
                                context.logger(), events::problem, spec.codeOptions().getBoolean("rejectsChangedValues"))),
                        actor.getExecutionContext()), role.behavior(context)));
                if (takesQueue()) {
                    Commands.of(role.getClass());
                    queue = new ActorQueue(spec, context, mailbox, this);
                }
                spawner.accept(RoleActorSupervisor.create(behavior, role.stopMessage(), loaded.loader(), log, new Life(loaded)));
            } catch (Throwable e) {
                loaded.close();
                throw e;
            }
            if (queue != null) {
                queue.feed(ready, failure -> {
                    queueFailure = failure;
                    stopReceiving();
                    tellSupervisor(true, RoleActorSupervisor.Command.END);
                });
            }
        } catch (Throwable e) {
            failed(e);
        } finally {
            settled.complete(null);
        }
    }

    private boolean takesQueue() {
        return !spec.codeOptions().getString("queue.name").isEmpty();
    }

    /** Nobody has planned this end, so the messages that the actor has begun use an attempt. */
    private void stopReceiving() {
        if (takesQueue() && !context.stopping()) {
            context.markStopUnplanned();
            context.stop();
        }
    }

    private void failed(Throwable thrown) {
        log.write("ERROR", "failed", thrown);
        finish(Errors.describe(thrown), false);
    }

    private void tellSupervisor(boolean stop, RoleActorSupervisor.Command command) {
        synchronized (phase) {
            stopAsked |= stop;
            if (supervisor != null) {
                supervisor.tell(command);
            }
        }
    }

    private void finish(String error, boolean givenUp) {
        if (ended.compareAndSet(false, true)) {
            log.close();
            events.ended(error, givenUp, Exits.NO_CODE);
        }
    }

    /** What the supervisor tells. */
    private final class Life implements RoleActorSupervisor.Listener {

        private final LoadedRole<?> loaded;

        Life(LoadedRole<?> loaded) {
            this.loaded = loaded;
        }

        @Override
        public void started(ActorRef<RoleActorSupervisor.Command> self) {
            synchronized (phase) {
                supervisor = self;
                if (stopAsked) {
                    self.tell(RoleActorSupervisor.Command.STOP);
                }
            }
        }

        @Override
        public void ready() {
            if (!ended.get() && !context.stopping()) {
                events.ready();
                ready.complete(null);
                serve();
            }
        }

        /** Ends with the first link that the node refuses. */
        private void serve() {
            if (!ended.get() && !context.stopping()) {
                context.node().link().serve(mailbox).thenCompose(Link::closed).thenRun(this::serve);
            }
        }

        @Override
        public void stopped() {
            if (queueFailure != null) {
                failed(queueFailure);
                return;
            }
            String error = context.stopping() ? "" : "the actor stopped by itself";
            afterAnswers("", () -> {
                close();
                finish(error, false);
            });
        }

        @Override
        public void failed(Throwable cause) {
            afterAnswers(Errors.describe(cause), () -> {
                ActorCode.this.failed(cause);
                close();
            });
        }

        /** The end of the run closes its link, so the last answers have to reach the node and the queue before. */
        private void afterAnswers(String error, Runnable end) {
            boolean used = mailbox.isUsed();
            stopReceiving();
            mailbox.end(error);
            settled.thenCompose(done -> used ? context.node().link().ask(new EntityRequest.Drain())
                    : CompletableFuture.completedFuture(null)).whenComplete((done, failure) -> end.run());
        }

        private void close() {
            try {
                loaded.close();
            } catch (IOException e) {
                log.write("WARNING", "cannot close the role's class loader", e);
            }
        }
    }
}
