package io.lazuli.host.image;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;

/**
 * Decides which layer is unpacked next. The project with the fewest running layers goes first, and equal ones take turns. It does
 * no I/O, and is for one thread at a time.
 *
 * @param <L> identifies a layer
 */
final class LayerQueue<L> {

    static final int THREADS = 2;
    /** A layer may hold its thread for half an hour. So these are kept for projects that have no running layer. */
    static final int RESERVED_THREADS = 1;
    static final int MAX_WAITING_LAYERS_PER_PROJECT = 256;

    /** In the order of their turns. No set is empty. */
    private final Map<String, SequencedSet<L>> waitingByProject = new LinkedHashMap<>();
    private final Map<L, String> projectByRunningLayer = new HashMap<>();

    /**
     * A layer that several projects need waits in the queue of each, and starts at the first of their turns.
     *
     * @return false if the project's queue is full
     */
    boolean offer(String project, L layer) {
        if (projectByRunningLayer.containsKey(layer)) {
            return true;
        }
        SequencedSet<L> waiting = waitingByProject.computeIfAbsent(project, any -> new LinkedHashSet<>());
        if (waiting.size() < MAX_WAITING_LAYERS_PER_PROJECT) {
            waiting.add(layer);
        }
        return waiting.contains(layer);
    }

    /** The layer that may start now. It counts as running until {@link #finish}. */
    Optional<L> startNext() {
        return waitingByProject.keySet().stream().min(Comparator.comparingInt(this::runningOf))
                .filter(project -> projectByRunningLayer.size() < THREADS + (runningOf(project) == 0 ? RESERVED_THREADS : 0))
                .map(this::startFirstOf);
    }

    private L startFirstOf(String project) {
        SequencedSet<L> own = waitingByProject.remove(project);
        L layer = own.getFirst();
        waitingByProject.put(project, own);
        waitingByProject.values().forEach(waiting -> waiting.remove(layer));
        waitingByProject.values().removeIf(SequencedSet::isEmpty);
        projectByRunningLayer.put(layer, project);
        return layer;
    }

    void finish(L layer) {
        projectByRunningLayer.remove(layer);
    }

    private int runningOf(String project) {
        return Collections.frequency(projectByRunningLayer.values(), project);
    }
}
