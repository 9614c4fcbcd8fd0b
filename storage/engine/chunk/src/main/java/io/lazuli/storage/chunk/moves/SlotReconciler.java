package io.lazuli.storage.chunk.moves;

import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.NodeId;
import io.lazuli.kernel.pacing.Backoff;
import io.lazuli.storage.chunk.ChunkId;
import io.lazuli.storage.chunk.SlotPeer;
import io.lazuli.storage.chunk.SlotPeer.Inventory;
import io.lazuli.storage.chunk.placement.SlotTable;
import io.lazuli.storage.chunk.replication.FanOut;
import io.lazuli.storage.chunk.replication.ReplicationSettings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings this node's chunks in line with the slot table. A pass surveys, and then repairs, releases and rebalances. It stores no
 * state, so the first pass after a crash finds what is left. It blocks, and is for one thread at a time.
 */
public final class SlotReconciler {

    private static final Logger LOG = LoggerFactory.getLogger(SlotReconciler.class);

    /** Each kind of moves may take so long in a pass, or so many times as long as the survey if that is more. */
    private static final long MIN_PHASE_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final int PHASE_FACTOR = 10;
    private static final long MAX_PHASE_NANOS = TimeUnit.MINUTES.toNanos(15);
    /** The same for the pause after a pass that has done all that it could. */
    private static final long MIN_PAUSE_MILLIS = 500;
    private static final int PAUSE_FACTOR = 4;
    private static final long MAX_PAUSE_MILLIS = 60_000;

    private final LocalSlots own;
    private final Supplier<List<SlotPeer>> reachable;
    private final ReplicationSettings settings;
    private final long timeoutMillis;
    private final Clock clock;
    private final RandomGenerator random;
    private final ChunkCopier repairer;
    private final ChunkCopier rebalancer;
    private final Backoff retries;
    private long tableVersion = DropFence.NO_TABLE;
    private long tableSinceMillis;
    private int stalledPasses;
    private long earliestNanos;
    private long dueNanos;

    /**
     * @param reachable the storage nodes that should answer now, this one included
     * @param timeoutMillis for their inventories
     */
    public SlotReconciler(LocalSlots own, Supplier<List<SlotPeer>> reachable, ReplicationSettings settings, long timeoutMillis,
            Clock clock, RandomGenerator random) {
        this.own = own;
        this.reachable = reachable;
        this.settings = settings;
        this.timeoutMillis = timeoutMillis;
        this.clock = clock;
        this.random = random;
        int inFlight = settings.fetchesInFlight();
        repairer = new ChunkCopier(own, Move.Kind.REPAIR, settings.fetchBytesPerSecond(), inFlight, clock);
        rebalancer = new ChunkCopier(own, Move.Kind.REBALANCE, settings.rebalanceBytesPerSecond(), inFlight, clock);
        retries = Backoff.exponential(MIN_PAUSE_MILLIS, settings.compareIntervalMillis());
    }

    /** Makes a pass if the table is new, if one was asked for, or if it is time. */
    public void runIfDue() {
        Optional<SlotTable> table = own.fence().table().filter(known -> !known.members().isEmpty());
        if (table.isPresent() && (table.get().version() != tableVersion || isDue(clock.nanos()))) {
            try {
                pass(table.get());
            } catch (InterruptedException e) {
                LOG.debug("the moves of chunks end");
                Thread.currentThread().interrupt();
            }
        }
    }

    private boolean isDue(long nowNanos) {
        return nowNanos - earliestNanos >= 0 && (own.takePassRequest() || nowNanos - dueNanos >= 0);
    }

    private void pass(SlotTable table) throws InterruptedException {
        if (table.version() != tableVersion) {
            tableVersion = table.version();
            tableSinceMillis = clock.epochMillis();
            stalledPasses = 0;
        }
        // This holds if the pass fails.
        schedule(retries.delayMillis(1), retries.delayMillis(++stalledPasses));
        repairer.drain();
        rebalancer.drain();
        MoveProgress progress = own.progress();
        MoveProgress.Survey began = new MoveProgress.Survey(tableVersion, progress.losses(), clock.epochMillis());
        long beganNanos = clock.nanos();
        Map<NodeId, SlotPeer> peers = new TreeMap<>();
        reachable.get().forEach(peer -> peers.put(peer.node(), peer));
        SortedMap<NodeId, Inventory> inventories = Blocking.await(FanOut.ask(peers.values(), SlotPeer::inventory, timeoutMillis));

        long surveyBeganNanos = clock.nanos();
        SlotSurvey survey = new SlotSurvey(own, table, peers, inventories, this::isInFlight, began.atMillis(), random.nextLong());
        survey.run();
        long surveyMillis = TimeUnit.NANOSECONDS.toMillis(clock.nanos() - surveyBeganNanos);
        publish(survey, began);

        long movedBefore = progress.movedChunks();
        long phaseNanos = Math.clamp(PHASE_FACTOR * (clock.nanos() - beganNanos), MIN_PHASE_NANOS, MAX_PHASE_NANOS);
        boolean unfinished = move(table, peers, survey, phaseNanos);
        scheduleAfter(survey, surveyMillis, unfinished, progress.movedChunks() > movedBefore);
    }

    private void scheduleAfter(SlotSurvey survey, long surveyMillis, boolean unfinished, boolean moved) {
        boolean pending = survey.foundWork() || !survey.isComplete();
        if (moved || !pending) {
            stalledPasses = 0;
        }
        long dueMillis = pending ? retries.delayMillis(stalledPasses) : settings.compareIntervalMillis();
        if (unfinished || moved && survey.isCapped()) {
            schedule(0, 0);
        } else {
            schedule(Math.clamp(PAUSE_FACTOR * surveyMillis, retries.delayMillis(1), MAX_PAUSE_MILLIS),
                    survey.skippedInFlight() ? Math.min(dueMillis, settings.settleMillis()) : dueMillis);
        }
    }

    private void publish(SlotSurvey survey, MoveProgress.Survey began) {
        if (!survey.isComplete()) {
            own.progress().invalidate();
        }
        for (Move.Kind kind : Move.Kind.values()) {
            own.progress().meter(kind).surveyed(survey.backlog(kind), clock.nanos());
        }
        if (survey.isComplete()) {
            own.progress().completed(began);
        }
    }

    /** Returns whether work is left that can be done at once. */
    private boolean move(SlotTable table, Map<NodeId, SlotPeer> peers, SlotSurvey survey, long phaseNanos)
            throws InterruptedException {
        MoveMeter repaired = own.progress().meter(Move.Kind.REPAIR);
        long repairedBefore = repaired.totalChunks();
        Backlog repairs = survey.backlog(Move.Kind.REPAIR);
        if (repairer.run(repairs.moves(), peers, phase(phaseNanos))
                || repairs.isCapped() && repaired.totalChunks() > repairedBefore) {
            return true;
        }
        boolean unfinished =
                new ChunkReleaser(own, table, peers, clock).run(survey.backlog(Move.Kind.RELEASE).moves(), phase(phaseNanos));
        long movedBefore = own.progress().movedChunks();
        List<Move> incoming = survey.backlog(Move.Kind.REBALANCE).moves();
        unfinished |= rebalancer.run(incoming, peers, phase(phaseNanos));
        if (own.progress().movedChunks() > movedBefore) {
            // Some of the sources can release their copies now.
            incoming.stream().flatMap(move -> move.peers().stream()).distinct().forEach(node -> peers.get(node).compareSoon());
        }
        return unfinished;
    }

    private BooleanSupplier phase(long phaseNanos) {
        long beganNanos = clock.nanos();
        return () -> clock.nanos() - beganNanos < phaseNanos && own.fence().version() == tableVersion
                && !Thread.currentThread().isInterrupted();
    }

    /** No writer brings what was begun before this node had its table. A run of the future was dated by a wrong clock. */
    private boolean isInFlight(ChunkId id) {
        return id.createdMillis() >= tableSinceMillis
                && Math.abs(clock.epochMillis() - id.createdMillis()) < settings.settleMillis();
    }

    private void schedule(long pauseMillis, long dueMillis) {
        earliestNanos = clock.nanos() + TimeUnit.MILLISECONDS.toNanos(pauseMillis);
        dueNanos = clock.nanos() + TimeUnit.MILLISECONDS.toNanos(dueMillis);
    }
}
