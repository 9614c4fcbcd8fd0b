package io.lazuli.storage.workflow.hub;

import io.lazuli.storage.workflow.proto.Status;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;

/** The requests that wait for a workflow to start or to finish. */
final class Waiters {

    static final int MAX_WAITERS = 50_000;
    /** Then the node that has asked looks whether its client is still there. */
    static final long MAX_WAIT_MILLIS = 10_000;

    private final Map<String, Set<HubRequest.Await>> byWorkflow = new HashMap<>();
    /** In the order in which their time ends. */
    private final SequencedMap<HubRequest.Await, Long> endTicks = new LinkedHashMap<>();
    private long tick;

    static boolean isOver(HubRequest.Await request, Workflow workflow) {
        return !workflow.isOpen() || !request.untilFinished() && workflow.head.getStatus() != Status.PENDING;
    }

    boolean isEmpty() {
        return endTicks.isEmpty();
    }

    boolean isFull() {
        return endTicks.size() >= MAX_WAITERS;
    }

    void add(HubRequest.Await request) {
        endTicks.putIfAbsent(request, tick + MAX_WAIT_MILLIS / Backlog.TICK_MILLIS);
        byWorkflow.computeIfAbsent(request.id(), first -> new HashSet<>()).add(request);
    }

    /** Removes those whose wait is over by this state. */
    List<HubRequest.Await> takeOver(Workflow workflow) {
        Set<HubRequest.Await> waiting = byWorkflow.get(workflow.id);
        return waiting == null ? List.of() : take(waiting.stream().filter(request -> isOver(request, workflow)).toList());
    }

    /** Removes those that have waited long enough. */
    List<HubRequest.Await> tick() {
        tick++;
        return take(endTicks.entrySet().stream().takeWhile(end -> end.getValue() <= tick).map(Map.Entry::getKey).toList());
    }

    List<HubRequest.Await> takeAll() {
        return take(List.copyOf(endTicks.keySet()));
    }

    private List<HubRequest.Await> take(List<HubRequest.Await> requests) {
        for (HubRequest.Await request : requests) {
            endTicks.remove(request);
            Set<HubRequest.Await> others = byWorkflow.get(request.id());
            others.remove(request);
            if (others.isEmpty()) {
                byWorkflow.remove(request.id());
            }
        }
        return requests;
    }
}
