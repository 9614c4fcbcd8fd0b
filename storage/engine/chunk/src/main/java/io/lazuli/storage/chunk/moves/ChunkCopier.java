package io.lazuli.storage.chunk.moves;

import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.NodeId;
import io.lazuli.kernel.pacing.ByteRate;
import io.lazuli.storage.chunk.ChunkPart;
import io.lazuli.storage.chunk.PeerUnreachableException;
import io.lazuli.storage.chunk.SlotPeer;
import io.lazuli.storage.chunk.Slots;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Fetches chunks from other nodes, several at a time and at a limited rate. It blocks, and is for one thread at a time. */
final class ChunkCopier {

    private static final Logger LOG = LoggerFactory.getLogger(ChunkCopier.class);

    /** A pause follows only several refusals in a row, so that a busy source does not hold up the others. */
    private static final int BUSY_ANSWERS_PER_PAUSE = 4;
    private static final long BUSY_PAUSE_MILLIS = 100;
    /** A longer wait for the rate is taken in parts, so that a new table ends it. */
    private static final long MAX_RATE_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private enum Outcome { DONE, SOURCES_BUSY, NOT_FOUND, NOT_STORED }

    private record Fetch(Move move, CompletionStage<Outcome> outcome) {}

    private final LocalSlots own;
    private final MoveMeter meter;
    private final ByteRate rate;
    private final int maxInFlight;
    private final Clock clock;
    /** It outlasts a run that fails, so a disk that hangs holds no more than this many buffers. */
    private final Deque<Fetch> inFlight = new ArrayDeque<>();

    ChunkCopier(LocalSlots own, Move.Kind kind, long bytesPerSecond, int maxInFlight, Clock clock) {
        this.own = own;
        this.meter = own.progress().meter(kind);
        this.rate = ByteRate.full(bytesPerSecond, clock.nanos());
        this.maxInFlight = maxInFlight;
        this.clock = clock;
    }

    /** Waits for the fetches of a run that has failed. */
    void drain() {
        while (!inFlight.isEmpty()) {
            awaitOldest();
        }
    }

    /** Returns true if {@code goesOn} has ended it while there was work that can be done. */
    boolean run(List<Move> moves, Map<NodeId, SlotPeer> peers, BooleanSupplier goesOn) throws InterruptedException {
        Deque<Move> waiting = new ArrayDeque<>(own.takesMoves() ? moves : List.of());
        Map<NodeId, SlotPeer> sources = new ConcurrentHashMap<>(peers);
        int busyInARow = 0;
        while ((!waiting.isEmpty() || !inFlight.isEmpty()) && goesOn.getAsBoolean() && !own.wouldUseReserve()) {
            if (!waiting.isEmpty() && inFlight.size() < maxInFlight) {
                long waitNanos = rate.waitNanos(clock.nanos());
                TimeUnit.NANOSECONDS.sleep(Math.min(waitNanos, MAX_RATE_PAUSE_NANOS));
                if (waitNanos <= MAX_RATE_PAUSE_NANOS) {
                    Move move = waiting.remove();
                    inFlight.add(new Fetch(move, fetchUnlessHeld(move, sources)));
                }
                continue;
            }
            Move move = inFlight.element().move();
            switch (awaitOldest()) {
                case DONE -> busyInARow = 0;
                case NOT_FOUND -> meter.failed();
                case SOURCES_BUSY -> {
                    waiting.add(move);
                    if (++busyInARow % BUSY_ANSWERS_PER_PAUSE == 0) {
                        TimeUnit.MILLISECONDS.sleep(BUSY_PAUSE_MILLIS);
                    }
                }
                case NOT_STORED -> {
                    meter.failed();
                    waiting.clear();
                }
            }
        }
        drain();
        return !waiting.isEmpty();
    }

    private Outcome awaitOldest() {
        Outcome outcome = Blocking.await(inFlight.element().outcome());
        inFlight.remove();
        return outcome;
    }

    private CompletionStage<Outcome> fetchUnlessHeld(Move move, Map<NodeId, SlotPeer> sources) {
        List<NodeId> order = new ArrayList<>(move.peers());
        Collections.rotate(order, Long.hashCode(Slots.hash(move.id())));
        return own.chunks().holds(move.id())
                .thenCompose(held -> held
                        ? CompletableFuture.completedStage(done(move, 0))
                        : fetch(move, order, sources, Outcome.NOT_FOUND))
                .exceptionally(failure -> {
                    LOG.info("chunk {} cannot be stored here now: {}", move.id(), Failures.cause(failure).toString());
                    return Outcome.NOT_STORED;
                });
    }

    /** Asks one node after the other. A node that cannot be reached is taken out of {@code sources}. */
    private CompletionStage<Outcome> fetch(Move move, List<NodeId> order, Map<NodeId, SlotPeer> sources, Outcome otherwise) {
        if (order.isEmpty()) {
            return CompletableFuture.completedStage(otherwise);
        }
        List<NodeId> rest = order.subList(1, order.size());
        SlotPeer source = sources.get(order.getFirst());
        if (source == null) {
            return fetch(move, rest, sources, otherwise);
        }
        return source.copy(move.id(), move.kind() == Move.Kind.REPAIR, own.buffers())
                .thenApply(part -> part.requireWhole(move.id(), source.node()))
                .handle((part, failure) -> {
                    if (failure == null) {
                        return store(move, part);
                    }
                    LOG.debug("chunk {} was not fetched from node {}: {}", move.id(), source.node(), failure.toString());
                    if (Failures.cause(failure) instanceof PeerUnreachableException) {
                        sources.remove(source.node());
                    }
                    return fetch(move, rest, sources, LocalSlots.isBusy(failure) ? Outcome.SOURCES_BUSY : otherwise);
                })
                .thenCompose(Function.identity());
    }

    private CompletionStage<Outcome> store(Move move, ChunkPart part) {
        rate.spend(part.chunkBytes());
        return own.chunks().append(move.id(), part.checksums(), part.buffer().bytes())
                .whenComplete((stored, failure) -> part.buffer().release())
                .thenApply(stored -> done(move, part.chunkBytes()));
    }

    private Outcome done(Move move, long bytes) {
        meter.done(move, bytes);
        return Outcome.DONE;
    }
}
