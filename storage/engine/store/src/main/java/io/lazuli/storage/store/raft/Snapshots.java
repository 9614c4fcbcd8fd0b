package io.lazuli.storage.store.raft;

import com.alipay.sofa.jraft.core.NodeImpl;
import io.lazuli.storage.store.raft.transport.LogSpaceGuard;
import io.lazuli.storage.store.raft.transport.RaftSettings;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes the snapshots of a replica, behind which the library cuts its log. Any thread. */
final class Snapshots {

    private static final Logger log = LoggerFactory.getLogger(Snapshots.class);
    private static final long PAUSE_AFTER_FAILURE_NANOS = TimeUnit.SECONDS.toNanos(30);
    /** What a snapshot writes besides links to files that are there: if that fails, the library fails the replica. */
    private static final int OWN_BYTES = 4 << 10;
    /** {@link LogSpaceGuard} asks for about so many times the bytes of an entry. */
    private static final int ENTRY_ROOM_FACTOR = 32;

    private final int group;
    private final NodeImpl node;
    private final GroupMachine machine;
    private final RaftStateMachine state;
    private final VerifiedSnapshots stored;
    private final LongSupplier leastNextIndex;
    private final RaftSettings settings;
    private final LogSpaceGuard spaceGuard;
    private final AtomicBoolean underWay = new AtomicBoolean();
    private volatile long lastNanos = System.nanoTime();
    private volatile long notBeforeNanos = System.nanoTime();

    /** @param leastNextIndex the first entry that a follower of this replica needs; {@link Long#MAX_VALUE} without one */
    Snapshots(
            int group, NodeImpl node, GroupMachine machine, RaftStateMachine state, VerifiedSnapshots stored,
            LongSupplier leastNextIndex, RaftSettings settings, LogSpaceGuard spaceGuard) {
        this.group = group;
        this.node = node;
        this.machine = machine;
        this.state = state;
        this.stored = stored;
        this.leastNextIndex = leastNextIndex;
        this.settings = settings;
        this.spaceGuard = spaceGuard;
    }

    /** See {@link RaftGroup#snapshot}. */
    CompletionStage<Void> take() {
        if (!spaceGuard.hasRoomFor(OWN_BYTES)) {
            return CompletableFuture.failedFuture(new RaftException("group " + group + ": the disk has no room for a snapshot"));
        }
        if (state.isDamaged()) {
            return CompletableFuture.failedFuture(new RaftException("group " + group + ": no snapshot is taken of damaged rows"));
        }
        CompletableFuture<Void> taken = new CompletableFuture<>();
        node.snapshot(status -> {
            if (status.isOk()) {
                lastNanos = System.nanoTime();
                taken.complete(null);
            } else {
                taken.completeExceptionally(new RaftException("group " + group + ": no snapshot: " + status));
            }
        });
        return taken;
    }

    /** Takes a snapshot if enough has been applied since the last one; called every now and then. */
    void takeIfDue() {
        long bytes = machine.bytesSinceSnapshot();
        boolean due = bytes >= settings.snapshotAfterLogBytes()
                || bytes > 0 && System.nanoTime() - lastNanos >= TimeUnit.MILLISECONDS.toNanos(settings.snapshotAfterMillis());
        if (stored.lacksNewest() || due && !isLogNeeded(bytes)) {
            takeSoon();
        }
    }

    /** Whether a new snapshot is under way now. The library takes none unless something was applied since the last one. */
    boolean takeSoon() {
        if (state.isDamaged() || System.nanoTime() - notBeforeNanos < 0 || appliedIndex() <= stored.getLastSnapshotIndex()) {
            return false;
        }
        if (underWay.compareAndSet(false, true)) {
            take().whenComplete((taken, problem) -> {
                if (problem != null) {
                    notBeforeNanos = System.nanoTime() + PAUSE_AFTER_FAILURE_NANOS;
                    log.warn("{}; trying again later", problem.getMessage());
                }
                underWay.set(false);
            });
        }
        return true;
    }

    /**
     * Whether a follower is being sent the last snapshot, or is still before it. The next one would cut the log there, and the
     * follower would have to begin anew. The log may grow meanwhile, as long as the disk has room for as much again.
     */
    private boolean isLogNeeded(long retainedBytes) {
        long lastIndex = stored.getLastSnapshotIndex();
        return lastIndex > 0 && leastNextIndex.getAsLong() <= lastIndex + 1
                && retainedBytes < settings.maxRetainedLogBytes() && spaceGuard.hasRoomFor(retainedBytes / ENTRY_ROOM_FACTOR);
    }

    /** 0 if the replica has stopped. */
    private long appliedIndex() {
        try {
            return node.getLastAppliedLogIndex();
        } catch (IllegalStateException stopped) {
            log.debug("group {} takes no snapshot: {}", group, stopped.getMessage());
            return 0;
        }
    }
}
