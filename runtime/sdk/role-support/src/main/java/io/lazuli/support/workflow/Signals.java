package io.lazuli.support.workflow;

import io.lazuli.role.Signal;
import java.lang.System.Logger.Level;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The signals that have come and that the code has not taken. The limits of a history bound them. */
final class Signals {

    private record Arrived(int moment, HistoryEvent.Signaled event) {}

    private final Execution execution;
    private final Map<String, Deque<Arrived>> byName = new HashMap<>();

    Signals(Execution execution) {
        this.execution = execution;
    }

    void add(HistoryEvent.Signaled event) {
        queueOf(event.name()).add(new Arrived(execution.nextMoment(), event));
    }

    int count() {
        return byName.values().stream().mapToInt(Deque::size).sum();
    }

    /** In the order of their arrival. */
    List<HistoryEvent.Signaled> waiting() {
        return byName.values().stream().flatMap(Deque::stream).sorted(Comparator.comparingInt(Arrived::moment))
                .map(Arrived::event).toList();
    }

    <T> Operation<T> next(Flow flow, Signal<T> signal) {
        return new Wait<>(flow, signal, queueOf(signal.name()));
    }

    /** The Durable Task SDKs ignore the letter case of these names, too. */
    private Deque<Arrived> queueOf(String name) {
        return byName.computeIfAbsent(name.toLowerCase(Locale.ROOT), absent -> new ArrayDeque<>());
    }

    /** It is over while a signal waits that it can read, but takes that only when it is claimed. */
    private static final class Wait<T> extends Operation<T> {

        private final Signal<T> signal;
        private final Deque<Arrived> queue;

        Wait(Flow flow, Signal<T> signal, Deque<Arrived> queue) {
            super(flow);
            this.signal = signal;
            this.queue = queue;
        }

        @Override
        void receive(HistoryEvent outcome) {
            throw new IllegalStateException("a wait for a signal takes no action");
        }

        @Override
        int overAt() {
            return super.overAt() != NEVER || oldest() == null ? super.overAt() : queue.element().moment();
        }

        @Override
        void claim() {
            T value = super.overAt() == NEVER ? oldest() : null;
            if (value != null) {
                queue.remove();
                succeed(() -> value);
            }
        }

        /** Null if there is none. Anybody may send anything, so what cannot be read must not end or hold the workflow. */
        private T oldest() {
            for (; !queue.isEmpty(); queue.remove()) {
                try {
                    T value = execution.code.payloads.read(queue.element().event().payload(), signal.type(), "its value");
                    if (value != null) {
                        return value;
                    }
                    dropped("it has no value");
                } catch (IllegalArgumentException e) {
                    dropped(e.getMessage());
                }
            }
            return null;
        }

        private void dropped(String why) {
            execution.log.log(Level.WARNING, "a " + signal + " is dropped, because " + why);
            execution.oddity = "; before, it has dropped a " + signal + ", because " + why;
        }

        @Override
        public String toString() {
            return "the " + signal;
        }
    }
}
