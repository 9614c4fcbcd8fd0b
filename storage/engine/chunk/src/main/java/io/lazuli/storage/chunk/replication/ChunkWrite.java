package io.lazuli.storage.chunk.replication;

import io.lazuli.kernel.Failures;
import io.lazuli.kernel.NodeId;
import io.lazuli.storage.chunk.ChunkId;
import io.lazuli.storage.chunk.NodeChunks;
import io.lazuli.storage.chunk.SharedBuffer;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings one chunk to the nodes of its {@link WritePlan}, all at once. The next candidate takes the place of a node that is down,
 * full or slow, or that fails, also after the acknowledgement. Until then, nodes that have failed are asked again.
 *
 * <pre>
 * open --enough copies, few bytes lag--> told --all have answered--> over
 * open --enough copies, many lag-------> waiting for the slowest --all have answered, or patience ends--> told
 * open --no room, or too late---------------------------------------------------------------------------> told
 * </pre>
 *
 * <p>Its own hold of the bytes ends when no node will be asked again; each node that is being asked holds them for itself, for as long as one
 * call takes at most. A node that missed the chunk is told to compare.
 */
final class ChunkWrite {

    private static final Logger LOG = LoggerFactory.getLogger(ChunkWrite.class);

    private static final long RETRY_MILLIS = 200;

    private final ReplicatedChunkStore store;
    private final ChunkId id;
    private final int[] checksums;
    private final SharedBuffer bytes;
    private final int lengthBytes;
    private final long beganNanos;
    private final CompletableFuture<Void> told = new CompletableFuture<>();
    private final WriteVotes votes = new WriteVotes();
    private final Map<NodeId, NodeChunks> nodes = new HashMap<>();
    private Future<?> deadline;
    /** Null unless nodes are being timed. */
    private Future<?> slowTimer;
    /** Negative until the first node has stored the chunk. */
    private long firstCopyMillis = -1;
    /** Nobody will be asked any more. */
    private boolean settled;
    /** What the caller is told is known. */
    private boolean decided;
    private boolean lagging;
    private boolean retryScheduled;
    private Throwable lastFailure;

    /** @param bytes given away */
    ChunkWrite(ReplicatedChunkStore store, ChunkId id, int[] checksums, SharedBuffer bytes) {
        this.store = store;
        this.id = id;
        this.checksums = checksums;
        this.bytes = bytes;
        this.lengthBytes = bytes.lengthBytes();
        this.beganNanos = store.clock().nanos();
    }

    CompletionStage<Void> start() {
        step(false, () -> {
            deadline = store.timer().after(store.settings().appendTimeoutMillis(), this::tooLate);
            place();
        });
        return told;
    }

    /**
     * Applies an event and decides under the lock. Calls to nodes and to the caller follow outside of it.
     *
     * @param retries whether nodes are asked that are down or have failed
     */
    private void step(boolean retries, Runnable event) {
        List<Runnable> effects = new ArrayList<>();
        synchronized (this) {
            event.run();
            if (!settled && votes.verdict() != WriteVotes.Verdict.NO_ROOM) {
                ask(retries && !decided, effects);
            }
            if (!decided) {
                decide(effects);
            }
            if (lagging) {
                followUp(effects);
            }
            timeAwaited();
        }
        effects.forEach(Runnable::run);
    }

    private void place() {
        store.writePlanOf(id).ifPresent(plan -> {
            store.peers().among(plan.candidates()).forEach(node -> nodes.put(node.node(), node));
            votes.place(plan);
        });
    }

    private List<NodeId> toAsk() {
        return votes.toAsk(this::isDown, store::isAvoided);
    }

    private boolean isDown(NodeId node) {
        return !nodes.containsKey(node) || nodes.get(node).down();
    }

    private void ask(boolean retries, List<Runnable> effects) {
        for (NodeId node : toAsk()) {
            NodeChunks peer = nodes.get(node);
            if (peer != null && (retries || !peer.down() && votes.mayAskAtOnce(node))) {
                votes.asked(node);
                bytes.retain();
                effects.add(() -> send(peer));
            }
        }
    }

    private void send(NodeChunks peer) {
        long sentNanos = store.clock().nanos();
        peer.append(id, checksums, bytes).whenComplete((stored, failure) -> {
            if (failure == null && !store.isOwn(peer)) {
                store.hedgeDelay().observe(millisSince(sentNanos));
            }
            step(false, () -> answered(peer.node(), failure));
        });
        bytes.release();
    }

    private long millisSince(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(store.clock().nanos() - nanos);
    }

    private void answered(NodeId node, Throwable failure) {
        if (failure == null) {
            votes.stored(node);
            if (firstCopyMillis < 0) {
                firstCopyMillis = millisSince(beganNanos);
            }
        } else if (Failures.cause(failure) instanceof StorageException refused
                && refused.error() == StorageErrorCode.INSUFFICIENT_STORAGE) {
            votes.noRoom(node);
            store.avoid(node);
        } else {
            LOG.debug("chunk {} is not on node {} yet: {}", id, node, failure.toString());
            lastFailure = failure;
            votes.failed(node);
        }
    }

    private void decide(List<Runnable> effects) {
        switch (votes.verdict()) {
            case STORED -> {
                decided = true;
                lagging = true;
                boolean patient = store.lags(lengthBytes) > store.settings().maxLaggingBytes();
                effects.add(() -> acknowledge(patient));
            }
            case NO_ROOM -> effects.add(refuse(StorageErrorCode.INSUFFICIENT_STORAGE));
            case OPEN -> {
                if (store.isClosed() && votes.allAnswered()) {
                    effects.add(refuse(StorageErrorCode.SERVER_BUSY));
                } else {
                    retryLater();
                }
            }
        }
    }

    /** Runs from the moment when there are enough copies until all nodes have answered. */
    private void followUp(List<Runnable> effects) {
        boolean complete = votes.allAnswered() || votes.hasAllCopies();
        if (complete || !votes.hasSpare()) {
            settle();
        }
        if (complete) {
            effects.add(() -> told.complete(null));
        }
        if (votes.allAnswered()) {
            lagging = false;
            store.lags(-lengthBytes);
            store.peers().among(votes.lacking()).forEach(node -> effects.add(() -> store.lacks(node)));
        }
    }

    private void acknowledge(boolean patient) {
        if (patient) {
            Future<?> patience = store.timer().after(store.settings().lagPatienceMillis(), () -> told.complete(null));
            told.whenComplete((done, failure) -> patience.cancel(false));
        } else {
            told.complete(null);
        }
    }

    private void timeAwaited() {
        if (settled || slowTimer != null || firstCopyMillis < 0 || !votes.hasSpare() || votes.awaited().isEmpty()) {
            return;
        }
        List<NodeId> awaited = votes.awaited();
        slowTimer = store.timer().after(store.hedgeDelay().millis(firstCopyMillis), () -> step(false, () -> {
            slowTimer = null;
            awaited.stream().filter(votes::markOverdue).forEach(store::avoid);
        }));
    }

    private void retryLater() {
        if (!retryScheduled && (votes.allAnswered() || !toAsk().isEmpty())) {
            retryScheduled = true;
            store.timer().after(RETRY_MILLIS, () -> step(true, () -> {
                retryScheduled = false;
                place();
            }));
        }
    }

    private void tooLate() {
        Runnable refusal;
        synchronized (this) {
            if (decided) {
                settle();
                return;
            }
            LOG.warn("chunk {} got too few copies in time: {}", id, String.valueOf(lastFailure));
            refusal = refuse(StorageErrorCode.SERVER_BUSY);
        }
        refusal.run();
    }

    private Runnable refuse(StorageErrorCode error) {
        decided = true;
        settle();
        return () -> told.completeExceptionally(new StorageException(error));
    }

    private void settle() {
        if (!settled) {
            settled = true;
            deadline.cancel(false);
            if (slowTimer != null) {
                slowTimer.cancel(false);
            }
            bytes.release();
        }
    }
}
