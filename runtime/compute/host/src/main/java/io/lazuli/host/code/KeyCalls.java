package io.lazuli.host.code;

import io.lazuli.support.entity.KeyCallObserver;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.Signal;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Knows which keys of one run hold a thread now. Each thread marks its call in a slot of its own. So a call reads no clock and
 * shares no memory with other calls, and the number of live keys does not matter.
 */
final class KeyCalls implements KeyCallObserver {

    /** A slot is empty between calls, so a thread that outlives the run keeps nothing of it. */
    private final ThreadLocal<AtomicReference<KeyCall>> ownSlot = new ThreadLocal<>();
    private final Map<Thread, AtomicReference<KeyCall>> slots = new ConcurrentHashMap<>();
    private volatile boolean closed;

    @Override
    public Behavior<Object> around(String key, Behavior<Object> behavior) {
        return Behaviors.intercept(() -> new Marker(key), behavior);
    }

    @Override
    public Executor around(String key, Executor executor) {
        return task -> executor.execute(() -> marked(key, () -> {
            task.run();
            return null;
        }));
    }

    /** The calls that have begun and not returned. */
    List<KeyCall> running() {
        slots.keySet().removeIf(thread -> !thread.isAlive());
        return slots.values().stream().map(AtomicReference::get).filter(Objects::nonNull).toList();
    }

    /** Counts for the call that this thread runs, if it runs one. */
    void heartbeat() {
        AtomicReference<KeyCall> slot = ownSlot.get();
        if (slot != null && slot.getPlain() != null) {
            slot.getPlain().heartbeat();
        }
    }

    /** From now on a key stops in the place of its setup or its next message, which might block another thread. */
    void close() {
        closed = true;
    }

    private <T> T marked(String key, Supplier<T> work) {
        AtomicReference<KeyCall> slot = ownSlot.get();
        if (slot == null) {
            slot = new AtomicReference<>();
            ownSlot.set(slot);
            slots.put(Thread.currentThread(), slot);
        }
        // A thread of a fork-join pool may run other tasks while it waits.
        KeyCall outer = slot.getPlain();
        KeyCall call = new KeyCall(key);
        slot.setRelease(call);
        try {
            return work.get();
        } catch (Exception e) {
            // Pekko answers this exception by interrupting the thread again, which would hit another actor.
            if (e instanceof InterruptedException && call.isInterrupted()) {
                throw new IllegalStateException("the key was interrupted, because it blocked its thread", e);
            }
            throw e;
        } finally {
            slot.setRelease(outer);
            call.finish();
        }
    }

    private final class Marker extends BehaviorInterceptor<Object, Object> {

        private final String key;

        Marker(String key) {
            super(Object.class);
            this.key = key;
        }

        @Override
        public Behavior<Object> aroundStart(TypedActorContext<Object> context, PreStartTarget<Object> target) {
            return closed ? Behaviors.stopped() : marked(key, () -> target.start(context));
        }

        @Override
        public Behavior<Object> aroundReceive(TypedActorContext<Object> context, Object message, ReceiveTarget<Object> target) {
            return closed ? Behaviors.stopped() : marked(key, () -> target.apply(context, message));
        }

        @Override
        public Behavior<Object> aroundSignal(TypedActorContext<Object> context, Signal signal, SignalTarget<Object> target) {
            return marked(key, () -> target.apply(context, signal));
        }
    }
}
