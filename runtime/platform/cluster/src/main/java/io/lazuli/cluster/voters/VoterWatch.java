package io.lazuli.cluster.voters;

import io.lazuli.cluster.directory.NodeDirectory;
import io.lazuli.kernel.NodeWarnings;
import io.lazuli.kernel.config.MovedAddresses;
import io.lazuli.kernel.files.VoterName;
import io.lazuli.storage.store.local.GroupVoters;
import io.lazuli.storage.store.local.StoreNode;
import io.lazuli.storage.store.raft.RaftGroup.RaftPeer;
import io.lazuli.storage.store.raft.RaftHost;
import io.lazuli.storage.store.raft.transport.Starts;
import java.time.Duration;
import java.util.Optional;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Tells why the replicas of this node find no leader: on the terminal, in the log and in the status. It also keeps the node's
 * {@link VoterName} up to date. {@link VoterStatus} decides both.
 */
public final class VoterWatch {

    private static final String CAUSE = "voters";
    private static final Duration LOOK_INTERVAL = Duration.ofSeconds(1);
    /** Nodes that are started together miss each other for a moment. */
    private static final int LOOKS_BEFORE_WARNING = 3;
    /** After a write that failed. */
    private static final int LOOKS_BETWEEN_WRITES = 60;

    /** The timer of the next poll. */
    enum Tick { NOW }

    private final NodeDirectory directory;
    private final VoterName own;
    private final MovedAddresses moved;
    private final StoreNode replicas;
    private final RaftHost raft;
    private final Starts starts;
    private volatile Optional<String> warning = Optional.empty();
    /** Only the actor changes these three. */
    private Optional<VoterName> kept;
    private int troubledLooks;
    private int looksUntilWrite;

    public VoterWatch(VoterName own, MovedAddresses moved, NodeDirectory directory, StoreNode replicas, RaftHost raft,
            Starts starts) {
        this.directory = directory;
        this.own = own;
        this.moved = moved;
        this.replicas = replicas;
        this.raft = raft;
        this.starts = starts;
        this.kept = directory.voterName();
    }

    /** Blocks. */
    public VoterStatus status() {
        return new VoterStatus(
                directory.id().value(), own, kept, moved, GroupVoters.of(replicas),
                voter -> raft.reaches(new RaftPeer(voter)), starts::hasMet);
    }

    /** As of the last look. Any thread may ask. */
    public Optional<String> warning() {
        return warning;
    }

    /** For the blocking dispatcher. */
    public Behavior<Tick> behavior(NodeWarnings warnings) {
        return Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay(Tick.NOW, Duration.ZERO, LOOK_INTERVAL);
            return Behaviors.receiveMessage(look -> {
                VoterStatus voterStatus = status();
                keepName(voterStatus);
                warn(voterStatus.warning(), warnings);
                return Behaviors.same();
            });
        });
    }

    private void keepName(VoterStatus voterStatus) {
        if (looksUntilWrite > 0) {
            looksUntilWrite--;
        } else if (voterStatus.isConfirmed() && !kept.equals(Optional.of(own))) {
            if (directory.remember(own)) {
                kept = Optional.of(own);
            } else {
                looksUntilWrite = LOOKS_BETWEEN_WRITES;
            }
        }
    }

    private void warn(Optional<String> found, NodeWarnings warnings) {
        troubledLooks = found.isEmpty() ? 0 : Math.min(troubledLooks + 1, LOOKS_BEFORE_WARNING);
        Optional<String> due = found.filter(text -> troubledLooks == LOOKS_BEFORE_WARNING);
        if (!due.equals(warning)) {
            warning = due;
            due.ifPresentOrElse(text -> warnings.raise(CAUSE, text), () -> warnings.clear(CAUSE));
            due.ifPresent(text -> System.err.println("lazuli node: " + text));
        }
    }
}
