package io.lazuli.storage.chunk.moves;

import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.NodeId;
import io.lazuli.storage.chunk.ChunkId;
import io.lazuli.storage.chunk.PeerUnreachableException;
import io.lazuli.storage.chunk.SlotDigest;
import io.lazuli.storage.chunk.SlotPeer;
import io.lazuli.storage.chunk.SlotPeer.Inventory;
import io.lazuli.storage.chunk.Slots;
import io.lazuli.storage.chunk.local.LocalChunks;
import io.lazuli.storage.chunk.local.PagedIds;
import io.lazuli.storage.chunk.placement.SlotMember;
import io.lazuli.storage.chunk.placement.SlotTable;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the chunks that this node should fetch or drop. It lists ids only where the digests call for it. The nodes answer at
 * different moments, so the result is a hint. It blocks, and is used once.
 */
final class SlotSurvey {

    private static final Logger LOG = LoggerFactory.getLogger(SlotSurvey.class);

    /** Differences are mostly recent. A large slot is listed from the first of these ages beyond which nothing is to do. */
    private static final List<Duration> HORIZONS =
            List.of(Duration.ofMinutes(1), Duration.ofHours(1), Duration.ofDays(1));

    private final LocalSlots own;
    private final SlotTable table;
    private final Map<NodeId, SlotPeer> peers;
    /** A node that fails is taken out, so that it costs one timeout. */
    private final SortedMap<NodeId, Inventory> inventories;
    private final Map<NodeId, Boolean> writable = new HashMap<>();
    private final Predicate<ChunkId> inFlight;
    private final long nowMillis;
    private final Map<Move.Kind, Backlog> backlogs = new EnumMap<>(Move.Kind.class);
    private boolean skippedInFlight;

    /** @param inFlight whether a chunk's writer may still bring it */
    SlotSurvey(LocalSlots own, SlotTable table, Map<NodeId, SlotPeer> peers, SortedMap<NodeId, Inventory> inventories,
            Predicate<ChunkId> inFlight, long nowMillis, long salt) {
        this.own = own;
        this.table = table;
        this.peers = peers;
        this.inventories = inventories;
        this.inFlight = inFlight;
        this.nowMillis = nowMillis;
        inventories.forEach((node, inventory) -> writable.put(node, inventory.writable()));
        for (Move.Kind kind : Move.Kind.values()) {
            backlogs.put(kind, new Backlog(salt));
        }
    }

    void run() {
        SortedSet<Integer> used = new TreeSet<>();
        inventories.values().forEach(inventory -> used.addAll(inventory.digests().keySet()));
        used.forEach(slot -> attempt(() -> survey(slot)));
        attempt(this::surveyDamaged);
    }

    Backlog backlog(Move.Kind kind) {
        return backlogs.get(kind);
    }

    /** Whether this node has answered to the end, and every member that was asked and is not lost. */
    boolean isComplete() {
        return inventories.containsKey(own.node()) && table.members().values().stream()
                .filter(member -> member.state() != SlotMember.State.LOST).map(SlotMember::node)
                .filter(peers::containsKey).allMatch(inventories::containsKey);
    }

    boolean isCapped() {
        return backlogs.values().stream().anyMatch(Backlog::isCapped);
    }

    boolean foundWork() {
        return !backlogs.values().stream().allMatch(Backlog::isEmpty);
    }

    boolean skippedInFlight() {
        return skippedInFlight;
    }

    private void attempt(Runnable part) {
        try {
            if (inventories.containsKey(own.node())) {
                part.run();
            }
        } catch (PeerUnreachableException e) {
            LOG.info("some chunks are compared later: {}", e.getMessage());
        }
    }

    private void survey(int slot) {
        Map<SlotDigest, Set<NodeId>> alike = groupByDigest(inventories.keySet(), node -> inventories.get(node).digestOf(slot));
        if (alike.isEmpty()) {
            return;
        }
        SlotRules rules = new SlotRules(table, slot, own.node(), writable);
        if (needsNothing(rules, alike)) {
            return;
        }
        SlotDigest largest = Collections.max(alike.keySet(), Comparator.comparingLong(SlotDigest::chunks));
        long fromMillis = largest.chunks() < LocalChunks.MAX_PAGE_IDS ? 0 : horizonMillis(slot, rules);
        List<Cursor> cursors = alike.values().stream().map(nodes -> new Cursor(slot, fromMillis, nodes)).toList();
        for (Optional<ChunkId> id = lowest(cursors); id.isPresent(); id = lowest(cursors)) {
            Set<NodeId> copies = new TreeSet<>();
            for (Cursor cursor : cursors) {
                if (id.get().equals(cursor.head)) {
                    copies.addAll(cursor.nodes);
                    cursor.advance();
                }
            }
            consider(id.get(), copies, rules, largest.bytes() / largest.chunks());
        }
    }

    private void consider(ChunkId id, Set<NodeId> copies, SlotRules rules, long estimatedBytes) {
        rules.decide(copies).ifPresent(kind -> {
            if (kind == Move.Kind.RELEASE) {
                backlog(kind).add(new Move(kind, id, rules.witnesses(copies), estimatedBytes));
            } else if (inFlight.test(id)) {
                skippedInFlight = true;
            } else if (!own.chunks().knownGarbage(id) || rules.anyRetired(copies)) {
                // A leaving node that has missed a sweep cannot drop its garbage before others have it.
                backlog(kind).add(new Move(kind, id, List.copyOf(copies), estimatedBytes));
            }
        });
    }

    /** A holder finds its damaged chunks lacking. Any other node releases them like sound ones, since parts may be readable. */
    private void surveyDamaged() {
        LocalChunks chunks = own.chunks();
        new PagedIds(last -> Blocking.await(chunks.damaged(last, LocalChunks.MAX_PAGE_IDS))).forEachRemaining(id -> {
            int slot = Slots.of(id);
            if (chunks.knownGarbage(id)) {
                Blocking.await(own.fence().drop(table.version(), id));
            } else if (!table.holdersOf(slot).contains(own.node())) {
                List<NodeId> witnesses = new SlotRules(table, slot, own.node(), writable).witnesses(nodesWith(id));
                backlog(Move.Kind.RELEASE).add(new Move(Move.Kind.RELEASE, id, witnesses, 0));
            }
        });
    }

    private boolean needsNothing(SlotRules rules, Map<SlotDigest, Set<NodeId>> alike) {
        return (alike.size() <= 1 || !rules.mayFetch()) && alike.values().stream().map(rules::decide).allMatch(Optional::isEmpty);
    }

    private long horizonMillis(int slot, SlotRules rules) {
        for (Duration age : HORIZONS) {
            long beforeMillis = Math.max(0, nowMillis - age.toMillis());
            if (needsNothing(rules, groupByDigest(nodesWith(slot), node -> ask(node, peer -> peer.digest(slot, beforeMillis))))) {
                return beforeMillis;
            }
        }
        return 0;
    }

    private Set<NodeId> nodesWith(ChunkId id) {
        Set<NodeId> nodes = nodesWith(Slots.of(id));
        nodes.removeIf(node -> ask(node, peer -> peer.heldAmong(List.of(id))).isEmpty());
        return nodes;
    }

    private Set<NodeId> nodesWith(int slot) {
        return inventories.keySet().stream().filter(node -> inventories.get(node).digestOf(slot).chunks() > 0)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Nodes without chunks are left out. */
    private static Map<SlotDigest, Set<NodeId>> groupByDigest(Set<NodeId> nodes, Function<NodeId, SlotDigest> digestOf) {
        Map<SlotDigest, Set<NodeId>> alike = new LinkedHashMap<>();
        for (NodeId node : nodes) {
            SlotDigest digest = digestOf.apply(node);
            if (digest.chunks() > 0) {
                alike.computeIfAbsent(digest, key -> new TreeSet<>()).add(node);
            }
        }
        return alike;
    }

    private static Optional<ChunkId> lowest(List<Cursor> cursors) {
        return cursors.stream().map(cursor -> cursor.head).filter(Objects::nonNull).min(Slots.ORDER);
    }

    private <T> T ask(NodeId node, Function<SlotPeer, CompletionStage<T>> question) {
        CompletionStage<T> answer = question.apply(peers.get(node));
        try {
            return Blocking.await(answer);
        } catch (RuntimeException e) {
            if (Thread.currentThread().isInterrupted()) {
                throw e;
            }
            inventories.remove(node);
            writable.remove(node);
            throw new PeerUnreachableException(node, e.toString());
        }
    }

    /** The ids of nodes with equal digests. One of them is asked for all. */
    private final class Cursor {

        private final Set<NodeId> nodes;
        private final Iterator<ChunkId> ids;
        /** Null at the end. */
        private ChunkId head;

        Cursor(int slot, long fromMillis, Set<NodeId> nodes) {
            this.nodes = nodes;
            NodeId asked = nodes.contains(own.node()) ? own.node() : List.copyOf(nodes).get(slot % nodes.size());
            ids = new PagedIds(last -> ask(asked, peer -> peer.ids(slot, fromMillis, last)));
            advance();
        }

        void advance() {
            head = ids.hasNext() ? ids.next() : null;
        }
    }
}
