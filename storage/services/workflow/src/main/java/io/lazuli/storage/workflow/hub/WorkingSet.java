package io.lazuli.storage.workflow.hub;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.LongSupplier;

/**
 * The workflows that a hub has in memory, and the steps that wait for them. Steps of one workflow run in their order. A workflow
 * is forgotten only when its last change is durable, so its rows can be read again at any time.
 */
final class WorkingSet {

    /** Beyond those that must stay. */
    private static final int MAX_CACHED = 2_048;
    private static final int MAX_IDLE_TICKS = 50;

    /** What is done with a workflow once it is in memory. */
    interface Step {

        void run(Workflow workflow);

        /** The hub ends before the step has run. */
        default void refuse() {}
    }

    private static final class Entry {
        /** Null while its rows are read. */
        Workflow workflow;
        boolean paused;
        List<Step> waiting = new ArrayList<>(1);
        int pendingSteps;
        long changedInBatch;
        long usedTick;
    }

    private record Ready(Entry entry, Step step) {}

    /** The one that was used longest ago comes first. */
    private final SequencedMap<String, Entry> entries = new LinkedHashMap<>();
    private final Deque<Ready> ready = new ArrayDeque<>();
    private long tick;

    /** Returns whether the caller must read the workflow, and give it to {@link #loaded}. */
    boolean add(String id, Step step) {
        Entry known = entries.get(id);
        Entry entry = known == null ? new Entry() : known;
        entries.putLast(id, entry);
        entry.usedTick = tick;
        entry.pendingSteps++;
        if (entry.workflow == null || entry.paused) {
            entry.waiting.add(step);
        } else {
            ready.add(new Ready(entry, step));
        }
        return known == null;
    }

    void loaded(Workflow workflow) {
        Entry entry = entries.get(workflow.id);
        entry.workflow = workflow;
        resume(workflow.id);
    }

    /** For a step that runs. No other step of its workflow runs until {@link #resume}, and then this one comes first. */
    void pause(String id, Step first) {
        Entry entry = entries.get(id);
        entry.paused = true;
        entry.waiting = new ArrayList<>(List.of(first));
        if (entry.pendingSteps++ > 1) {
            ready.stream().filter(next -> next.entry == entry).forEach(next -> entry.waiting.add(next.step));
            ready.removeIf(next -> next.entry == entry);
        }
    }

    void resume(String id) {
        Entry entry = entries.get(id);
        entry.paused = false;
        entry.waiting.forEach(step -> ready.add(new Ready(entry, step)));
        entry.waiting = List.of();
    }

    /**
     * Runs the next step. False if none is ready.
     *
     * @param latestBatch tells the batch that has the step's changes
     */
    boolean runNext(LongSupplier latestBatch) {
        Ready next = ready.poll();
        if (next != null) {
            next.step.run(next.entry.workflow);
            next.entry.pendingSteps--;
            next.entry.changedInBatch = latestBatch.getAsLong();
        }
        return next != null;
    }

    void tick() {
        tick++;
    }

    void trim(long durableBatch) {
        for (Iterator<Entry> eldest = entries.values().iterator(); eldest.hasNext();) {
            Entry entry = eldest.next();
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
