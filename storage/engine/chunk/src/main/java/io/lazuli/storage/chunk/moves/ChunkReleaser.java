package io.lazuli.storage.chunk.moves;

import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.NodeId;
import io.lazuli.storage.chunk.ChunkId;
import io.lazuli.storage.chunk.SlotPeer;
import io.lazuli.storage.chunk.placement.SlotTable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Drops this node's copies of chunks that their witnesses have confirmed. It blocks, and is used for one pass. */
final class ChunkReleaser {

    private static final Logger LOG = LoggerFactory.getLogger(ChunkReleaser.class);

    private static final long BUSY_PAUSE_MILLIS = 50;
    /** An older confirmation does not count. This also limits the wait for a busy witness. */
    private static final long MAX_CONFIRMATION_AGE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final LocalSlots own;
    private final SlotTable table;
    /** A node that fails is taken out, so that it costs one timeout. */
    private final Map<NodeId, SlotPeer> peers;
    private final Clock clock;

    ChunkReleaser(LocalSlots own, SlotTable table, Map<NodeId, SlotPeer> peers, Clock clock) {
        this.own = own;
        this.table = table;
        this.peers = new HashMap<>(peers);
        this.clock = clock;
    }

    /** Returns true if {@code goesOn} has ended it while there was work left. */
    boolean run(List<Move> moves, BooleanSupplier goesOn) throws InterruptedException {
        for (int from = 0; from < moves.size(); from += SlotPeer.MAX_CONFIRMED_IDS) {
            if (!goesOn.getAsBoolean()) {
                return true;
            }
            release(moves.subList(from, Math.min(moves.size(), from + SlotPeer.MAX_CONFIRMED_IDS)));
        }
        return false;
    }

    private void release(List<Move> batch) throws InterruptedException {
        long beganNanos = clock.nanos();
        BooleanSupplier valid =
                () -> clock.nanos() - beganNanos < MAX_CONFIRMATION_AGE_NANOS && own.fence().version() == table.version();
        List<Move> confirmed = new ArrayList<>(batch);
        confirmed.removeIf(move -> !peers.keySet().containsAll(move.peers()));
        for (NodeId witness : confirmed.stream().flatMap(move -> move.peers().stream()).distinct().toList()) {
            List<ChunkId> asked = confirmed.stream().filter(move -> move.peers().contains(witness)).map(Move::id).toList();
            List<ChunkId> sound = asked.isEmpty() ? asked : confirm(witness, asked, valid);
            confirmed.removeIf(move -> move.peers().contains(witness) && !sound.contains(move.id()));
        }
        for (Move move : confirmed) {
            if (valid.getAsBoolean() && Blocking.await(own.fence().drop(table.version(), move.id()))) {
                own.progress().meter(Move.Kind.RELEASE).done(move, move.estimatedBytes());
            }
        }
    }

    private List<ChunkId> confirm(NodeId witness, List<ChunkId> ids, BooleanSupplier valid) throws InterruptedException {
        while (valid.getAsBoolean()) {
            CompletionStage<List<ChunkId>> answer = peers.get(witness).confirm(table.cloudId(), table.version(), ids);
            try {
                return Blocking.await(answer);
            } catch (RuntimeException e) {
                if (!LocalSlots.isBusy(e)) {
                    LOG.info("node {} does not confirm its copies now: {}", witness, e.toString());
                    break;
                }
            }
            TimeUnit.MILLISECONDS.sleep(BUSY_PAUSE_MILLIS);
        }
        peers.remove(witness);
        return List.of();
    }
}
