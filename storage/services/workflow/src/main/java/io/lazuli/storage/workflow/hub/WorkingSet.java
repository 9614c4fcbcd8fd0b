package io.lazuli.storage.workflow.hub;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The workflows or entities that a hub has in memory, and the steps that wait for them. Steps of one id run in their order. An
 * id is forgotten only when its last change is durable, so its rows can be read again at any time.
 *
 * @param <T> what is in memory for an id
 */
final class WorkingSet<T> {

    /** Beyond those that must stay. */
    private static final int MAX_CACHED = 2_048;
    private static final int MAX_IDLE_TICKS = 50;

    /** What is done with an id once it is in memory. */
    interface Step<T> {

        void run(T value);

        /** The hub ends before the step has run. */
        default void refuse() {}
    }

    private static final class Entry<T> {
        /** Null while its rows are read. */
        T value;
        boolean paused;
        List<Step<T>> waiting = new ArrayList<>(1);
        int pendingSteps;
        long changedInBatch;
        long usedTick;
    }

    private record Ready<T>(Entry<T> entry, Step<T> step) {}

    /** The one that was used longest ago comes first. */
    private final SequencedMap<String, Entry<T>> entries = new LinkedHashMap<>();
    private final Deque<Ready<T>> ready = new ArrayDeque<>();
    private final Consumer<String> loader;
    private long tick;

    /** @param loader begins to read an id, and later gives it to {@link #loaded} */
    WorkingSet(Consumer<String> loader) {
        this.loader = loader;
    }

    void add(String id, Step<T> step) {
        Entry<T> known = entries.get(id);
        Entry<T> entry = known == null ? new Entry<>() : known;
        entries.putLast(id, entry);
        entry.usedTick = tick;
        entry.pendingSteps++;
        if (entry.value == null || entry.paused) {
            entry.waiting.add(step);
        } else {
            ready.add(new Ready<>(entry, step));
        }
        if (known == null) {
            loader.accept(id);
        }
    }

    void loaded(String id, T value) {
        Entry<T> entry = entries.get(id);
        entry.value = value;
        resume(id);
    }

    /** For a step that runs. No other step of its id runs until {@link #resume}, and then this one comes first. */
    void pause(String id, Step<T> first) {
        Entry<T> entry = entries.get(id);
        entry.paused = true;
        entry.waiting = new ArrayList<>(List.of(first));
        if (entry.pendingSteps++ > 1) {
            ready.stream().filter(next -> next.entry == entry).forEach(next -> entry.waiting.add(next.step));
            ready.removeIf(next -> next.entry == entry);
        }
    }

    void resume(String id) {
        Entry<T> entry = entries.get(id);
        entry.paused = false;
        entry.waiting.forEach(step -> ready.add(new Ready<>(entry, step)));
        entry.waiting = List.of();
    }

    /**
     * Runs the next step. False if none is ready.
     *
     * @param latestBatch tells the batch that has the step's changes
     */
    boolean runNext(LongSupplier latestBatch) {
        Ready<T> next = ready.poll();
        if (next != null) {
            next.step.run(next.entry.value);
            next.entry.pendingSteps--;
            next.entry.changedInBatch = latestBatch.getAsLong();
        }
        return next != null;
    }

    void tick(long durableBatch) {
        tick++;
        trim(durableBatch);
    }

    void trim(long durableBatch) {
        for (Iterator<Entry<T>> eldest = entries.values().iterator(); eldest.hasNext();) {
            Entry<T> entry = eldest.next();
            if (entries.size() <= MAX_CACHED && tick - entry.usedTick <= MAX_IDLE_TICKS || entry.changedInBatch > durableBatch) {
                return;
            }
            if (entry.pendingSteps == 0) {
                eldest.remove();
            }
        }
    }

    void refuseAll() {
        ready.forEach(next -> next.step.refuse());
        ready.clear();
        entries.values().forEach(entry -> entry.waiting.forEach(Step::refuse));
        entries.clear();
    }
}
