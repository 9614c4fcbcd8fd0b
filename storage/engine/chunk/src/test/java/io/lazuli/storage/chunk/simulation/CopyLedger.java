package io.lazuli.storage.chunk.simulation;

import io.lazuli.kernel.NodeId;
import io.lazuli.storage.chunk.ChunkId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.IntUnaryOperator;

/** Knows where the sound copies of a simulation really are, and checks each drop and acknowledgement against that. */
final class CopyLedger {

    /** @param excuse how the event lowers the copies that an operation under way can promise */
    private record Event(ChunkId id, String text, IntUnaryOperator excuse) {}

    private final SimulatedWorld world;
    private final Map<ChunkId, Set<NodeId>> copies = new HashMap<>();
    private final Set<ChunkId> live = new TreeSet<>();
    private final Set<ChunkId> garbage = new TreeSet<>();
    private final List<Event> events = new ArrayList<>();
    private int checkedDrops;

    CopyLedger(SimulatedWorld world) {
        this.world = world;
    }

    /** Returns the number of events so far, which marks a moment. */
    int position() {
        return events.size();
    }

    int checkedDrops() {
        return checkedDrops;
    }

    List<String> history() {
        return events.stream().map(Event::text).toList();
    }

    List<ChunkId> live() {
        return List.copyOf(live);
    }

    List<ChunkId> garbage() {
        return List.copyOf(garbage);
    }

    Set<NodeId> copiesOf(ChunkId id) {
        return copies.computeIfAbsent(id, key -> new TreeSet<>());
    }

    void stored(ChunkId id, NodeId node) {
        copiesOf(id).add(node);
        note(id, node + " stores", promised -> promised);
    }

    void destroyed(ChunkId id, NodeId node) {
        if (copiesOf(id).remove(node)) {
            note(id, node + " loses its copy", promised -> promised - 1);
        }
    }

    void acknowledged(ChunkId id, int required, int beganAt) {
        live.add(id);
        check(id, "the acknowledgement", required, beganAt);
    }

    void deleted(ChunkId id) {
        live.remove(id);
        garbage.add(id);
    }

    /** @param askedAt the position at which the node asked for the first confirmation */
    void dropped(ChunkId id, NodeId node, long tableVersion, int required, int askedAt) {
        copiesOf(id).remove(node);
        if (!garbage.contains(id)) {
            String text = node + "'s drop under table " + tableVersion;
            int left = check(id, text, required, askedAt);
            // Whoever relies on this copy now relies on its witnesses.
            note(id, text, promised -> Math.min(promised, left));
            checkedDrops++;
        }
    }

    /** Returns the copies that must exist. Only what has happened since the operation began can excuse a missing one. */
    private int check(ChunkId id, String operation, int required, int beganAt) {
        int promised = required;
        for (Event event : events.subList(beganAt, events.size())) {
            promised = event.id().equals(id) ? event.excuse().applyAsInt(promised) : promised;
        }
        if (copiesOf(id).size() < promised) {
            world.fail(new AssertionError(operation + " leaves " + copiesOf(id) + " instead of " + promised + " copies, after "
                    + events.stream().filter(event -> event.id().equals(id)).map(Event::text).toList()));
        } else if (copiesOf(id).isEmpty()) {
            // The simulation itself has destroyed all copies that were confirmed.
            deleted(id);
        }
        return promised;
    }

    private void note(ChunkId id, String text, IntUnaryOperator excuse) {
        events.add(new Event(id, TimeUnit.NANOSECONDS.toMillis(world.clock.nanos()) + " ms: " + text, excuse));
    }
}
