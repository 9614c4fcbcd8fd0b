package io.lazuli.support.entity;

import io.lazuli.role.EntityException.Reason;
import io.lazuli.support.json.Json;
import io.lazuli.support.link.CopyRequest;
import io.lazuli.support.link.Endpoint;
import io.lazuli.support.link.Reply;
import io.lazuli.support.link.Reply.Result;
import io.lazuli.support.link.Request;
import io.lazuli.support.link.RequestException;
import io.lazuli.support.persistence.PersistenceFailures;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.Signal;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.internal.InterceptorImpl;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Hands commands from outside to one actor, each when the one before is handled and stored. So it is known which command has
 * failed, which were never begun, and when one without an answer is done. The node and the receiver of a queue
 * bound the commands.
 */
public final class Mailbox implements Endpoint {

    /** Of answers that wait for a commit. Beyond it the next command waits too. */
    private static final int MAX_HELD_BYTES = 256 << 10;

    private enum Wake { WAKE }

    /** @param claimed null unless it is a message of the actor's queue; see {@link #offer} */
    private record Command(byte[] json, long deadlineMillis, CompletableFuture<Reply> reply, AtomicBoolean claimed) {
        boolean isQueued() {
            return claimed != null;
        }
    }

    private final Supplier<Commands> commands;
    private final Supplier<Json> json;
    private final LongSupplier nowMillis;
    private final Queue<Command> waiting = new ArrayDeque<>(2);
    /** Begun, and not answered yet. */
    private final Set<Command> open = new HashSet<>(2);
    /** Completes when all that the actor has asked to store is stored. */
    private CompletableFuture<?> stored = CompletableFuture.completedFuture(null);
    private long heldBytes;
    private ActorRef<Object> actor;
    /** Null between commands. */
    private Command current;
    private boolean currentAnswers;
    /** Whether the behavior has stopped by its own choice, and so not in the middle of a write. */
    private boolean stoppedItself;
    private boolean begunAny;
    private boolean woken;
    private boolean passivating;
    /** Null unless the actor is to end at once. */
    private String abortedBecause;
    private boolean ended;

    /** @param nowMillis of a monotonic clock */
    public Mailbox(Supplier<Commands> commands, Supplier<Json> json, LongSupplier nowMillis) {
        this.commands = commands;
        this.json = json;
        this.nowMillis = nowMillis;
    }

    /** The behavior of the actor. */
    public Behavior<Object> around(Behavior<Object> behavior) {
        return Behaviors.intercept(() -> new Feeder(false), behavior);
    }

    /** A recovery that fails ends the actor whatever its supervision says, so that its commands learn why. */
    Behavior<Object> aroundEntity(Behavior<Object> behavior) {
        return Behaviors.intercept(() -> new Feeder(true), behavior);
    }

    @Override
    public CompletionStage<Reply> ask(Request request) {
        switch ((CopyRequest) request) {
            case CopyRequest.Deliver delivery -> {
                return deliver(delivery);
            }
            case CopyRequest.Expire expire -> expire();
            case CopyRequest.Passivate passivate when passivate.now() -> abort("");
            case CopyRequest.Passivate passivate -> passivate();
            case CopyRequest.Activate again -> throw new IllegalStateException("the actor runs already");
        }
        return CompletableFuture.completedFuture(Reply.DONE);
    }

    private void expire() {
        long now = nowMillis.getAsLong();
        List<Command> late;
        synchronized (this) {
            late = Stream.concat(open.stream(), waiting.stream()).filter(command -> command.deadlineMillis() <= now).toList();
            waiting.removeIf(command -> command.deadlineMillis() <= now);
        }
        late.forEach(command -> command.reply().complete(Result.TIMED_OUT));
    }

    private CompletionStage<Reply> deliver(CopyRequest.Deliver delivery) {
        long deadlineMillis = nowMillis.getAsLong() + delivery.timeoutMillis();
        return add(new Command(delivery.command(), deadlineMillis, new CompletableFuture<>(), null));
    }

    /**
     * Adds a message of the actor's queue. Its answer may take {@link EntityLimits#MAX_TIMEOUT} from its begin, and has no body.
     *
     * @param claimed is set when the command is begun. If the caller sets it first, the command is skipped at its turn
     */
    CompletableFuture<Reply> offer(byte[] command, AtomicBoolean claimed) {
        return add(new Command(command, Long.MAX_VALUE, new CompletableFuture<>(), claimed));
    }

    private CompletableFuture<Reply> add(Command command) {
        synchronized (this) {
            if (ended) {
                return CompletableFuture.completedFuture(new Reply.Skipped());
            }
            waiting.add(command);
        }
        wake();
        return command.reply();
    }

    /** Whether any command has come. */
    public synchronized boolean isUsed() {
        return begunAny || !waiting.isEmpty();
    }

    /** Ends the actor when it has nothing to do. */
    private void passivate() {
        synchronized (this) {
            passivating = true;
        }
        wake();
    }

    /** Ends the actor after the message at hand. */
    private void abort(String why) {
        synchronized (this) {
            abortedBecause = Objects.requireNonNullElse(abortedBecause, why);
        }
        wake();
    }

    /** No later answer leaves before this write is stored. If it fails, the actor ends whatever its supervision says. */
    CompletionStage<Reply> guard(CompletionStage<Reply> write) {
        CompletableFuture<Reply> guarded = write.whenComplete((done, failure) -> {
            if (failure != null) {
                abort(writeFailed(failure));
            }
        }).toCompletableFuture();
        synchronized (this) {
            stored = CompletableFuture.allOf(stored, guarded);
        }
        return guarded;
    }

    /**
     * To be called when the actor has terminated.
     *
     * @param error empty if it has not failed
     */
    public CompletionStage<Reply.Ended> end(String error) {
        Map<Command, Reply> replies = new LinkedHashMap<>();
        CompletionStage<Reply.Ended> outcome;
        synchronized (this) {
            ended = true;
            Reply.Ended how = new Reply.Ended(Objects.requireNonNullElse(abortedBecause, error), begunAny);
            String why = "the actor has ended before it answered" + (how.error().isEmpty() ? "" : ": " + how.error());
            open.forEach(command -> replies.put(command, Result.failed(Reason.OUTCOME_UNKNOWN, why)));
            if (open.contains(current) && abortedBecause == null && (!error.isEmpty() || (stoppedItself && !currentAnswers))) {
                replies.put(current, error.isEmpty() ? Result.HANDLED : Result.failed(Reason.FAILED, error));
            }
            waiting.forEach(command -> replies.put(command, new Reply.Skipped()));
            waiting.clear();
            // A pipelined write can fail after the actor has ended.
            boolean explained = abortedBecause != null || !error.isEmpty();
            outcome = stored.handle((done, failure) ->
                    failure == null || explained ? how : new Reply.Ended(writeFailed(failure), how.begunAny()));
        }
        replies.forEach((command, reply) -> {
            if (reply instanceof Result result) {
                answer(command, result);
            } else {
                command.reply().complete(reply);
            }
        });
        return outcome;
    }

    /** The first answer counts. */
    private void answer(Command command, Result result) {
        CompletableFuture<?> before;
        synchronized (this) {
            if (!open.remove(command)) {
                return;
            }
            before = stored;
            heldBytes += result.body().length;
        }
        before.whenComplete((done, failure) -> {
            command.reply().complete(failure == null ? result : Result.failed(Reason.OUTCOME_UNKNOWN, writeFailed(failure)));
            if (release(result.body().length)) {
                wake();
            }
        });
    }

    /** Returns whether commands may have waited for that. */
    private synchronized boolean release(int answerBytes) {
        heldBytes -= answerBytes;
        return heldBytes + answerBytes > MAX_HELD_BYTES;
    }

    private static String writeFailed(Throwable failure) {
        return "a write has failed: " + RequestException.messageOf(failure);
    }

    private void wake() {
        ActorRef<Object> sleeper;
        synchronized (this) {
            if (woken || actor == null || (waiting.isEmpty() && !passivating && abortedBecause == null)) {
                return;
            }
            woken = true;
            sleeper = actor;
        }
        sleeper.tell(Wake.WAKE);
    }

    /** The actor's side. Only it changes {@code current}. */
    private final class Feeder extends BehaviorInterceptor<Object, Object> {

        private final Readiness readiness = new Readiness();
        private final boolean mustRecover;
        private String recoveryError = "the log of its role host says why";
        /**
         * What the targets of this interceptor lead to. {@code unstashAll(Behaviors.same())} returns the actor's whole behavior,
         * which is not kept here, because a command would pass this interceptor twice.
         */
        private Behavior<Object> behavior;

        Feeder(boolean mustRecover) {
            super(Object.class);
            this.mustRecover = mustRecover;
        }

        @Override
        public Behavior<Object> aroundStart(TypedActorContext<Object> context, PreStartTarget<Object> target) {
            synchronized (Mailbox.this) {
                actor = context.asJava().getSelf();
            }
            return observe(context, target.start(context));
        }

        @Override
        public Behavior<Object> aroundReceive(TypedActorContext<Object> context, Object message, ReceiveTarget<Object> target) {
            if (message != Wake.WAKE) {
                recoveryError = PersistenceFailures.ofRecovery(message).orElse(recoveryError);
                return observe(context, target.apply(context, message));
            }
            Command taken;
            synchronized (Mailbox.this) {
                woken = false;
                if (abortedBecause != null || (readiness.isReady() && passivating && waiting.isEmpty())) {
                    return Behaviors.stopped();
                }
                if (!readiness.isReady() || waiting.isEmpty() || heldBytes > MAX_HELD_BYTES) {
                    return Behaviors.same();
                }
                taken = waiting.remove();
                if (!taken.isQueued() || taken.claimed().compareAndSet(false, true)) {
                    current = taken;
                    begunAny = true;
                    open.add(current);
                }
            }
            if (current == null) {
                taken.reply().complete(new Reply.Skipped());
                wake();
                return Behaviors.same();
            }
            Behavior<Object> next = read(context.asJava(), current)
                    .map(command -> taken.isQueued() ? handleQueued(context, command) : target.apply(context, command))
                    .orElseGet(Behaviors::same);
            if (Behavior.isUnhandled(next)) {
                answer(current, Result.failed(Reason.FAILED, "the behavior does not handle this command"));
            }
            return observe(context, next);
        }

        @Override
        public Behavior<Object> aroundSignal(TypedActorContext<Object> context, Signal signal, SignalTarget<Object> target) {
            Behavior<Object> next = target.apply(context, signal);
            return signal instanceof PostStop ? next : observe(context, next);
        }

        /** A message must come again if its handler throws, also if the role's own supervisor catches that. */
        private Behavior<Object> handleQueued(TypedActorContext<Object> context, Object command) {
            FailureProbe probe = new FailureProbe();
            Behavior<Object> next = Behavior.interpretMessage(probe.within(behavior), context, command);
            probe.failure().map(PersistenceFailures::describe)
                    .ifPresent(error -> answer(current, Result.failed(Reason.FAILED, error)));
            return next;
        }

        /** Empty if it is answered instead. */
        private Optional<Object> read(ActorContext<Object> context, Command command) {
            long leftMillis =
                    command.isQueued() ? EntityLimits.MAX_TIMEOUT.toMillis() : command.deadlineMillis() - nowMillis.getAsLong();
            if (leftMillis <= 0) {
                answer(command, Result.TIMED_OUT);
                return Optional.empty();
            }
            try {
                Class<?> type = commands.get().typeOf(command.json(), json.get());
                ActorRef<Object> replyTo = ReplyTo.of(type).map(way -> replyTo(context, command, way, leftMillis)).orElse(null);
                currentAnswers = replyTo != null;
                return Optional.of(Commands.read(command.json(), type, replyTo, json.get()));
            } catch (IllegalArgumentException e) {
                answer(command, Result.failed(Reason.INVALID, RequestException.messageOf(e)));
                return Optional.empty();
            }
        }

        /** A real reference, so that it can be watched and scheduled to. An answer is written by the thread that gives it. */
        private ActorRef<Object> replyTo(ActorContext<Object> context, Command command, ReplyTo way, long timeoutMillis) {
            AtomicReference<ActorRef<Object>> replyTo = new AtomicReference<>();
            AskPattern.<Object, Object>ask(context.getSelf(), temporary -> {
                replyTo.set(temporary);
                return Wake.WAKE;
            }, Duration.ofMillis(timeoutMillis), context.getSystem().scheduler()).whenCompleteAsync(
                    (value, failure) -> answer(command, failure != null ? Result.TIMED_OUT
                            : command.isQueued() ? ReplyTo.refusal(value).orElse(Result.HANDLED) : way.write(value, json.get())),
                    Runnable::run);
            return replyTo.get();
        }

        private Behavior<Object> observe(TypedActorContext<Object> context, Behavior<Object> next) {
            Behavior<Object> started = Behavior.start(next, context);
            if (!Behavior.isAlive(started)) {
                stoppedItself = true;
                return started;
            }
            boolean recovering = current == null && !readiness.isReady();
            boolean changed = started != Behaviors.same() && !Behavior.isUnhandled(started);
            behavior = changed && !isPartOf(started) ? started : behavior;
            if (changed && readiness.observe(started)) {
                answer(current, Result.failed(Reason.FAILED, "the behavior was restarted by its supervisor"));
                if (recovering && mustRecover) {
                    abort("the recovery has failed: " + recoveryError);
                }
            }
            if (readiness.isReady()) {
                if (!currentAnswers) {
                    answer(current, Result.HANDLED);
                }
                current = null;
                wake();
            }
            return started;
        }

        private boolean isPartOf(Behavior<?> started) {
            return started instanceof InterceptorImpl<?, ?> intercepted
                    && (equals(intercepted.interceptor()) || isPartOf(intercepted.nestedBehavior()));
        }
    }
}
