package io.lazuli.storage.partition.range;

import io.lazuli.kernel.Bounceable;
import io.lazuli.kernel.wire.WireMessage;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.partition.writer.DataGrowth;
import io.lazuli.storage.partition.writer.PartitionRequest;
import io.lazuli.storage.partition.writer.Transaction;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * What the front ends ({@link Write} of tables, {@link Change} of blobs) and the account's directory (all others) ask of a
 * range. {@code entityId} is the text of its partition id. What the directory asks is idempotent, because it asks again after a
 * crash. An empty key is the table's start as {@code low} and its end as {@code high}.
 */
public sealed interface RangeRequest extends RangeCommand, WireMessage, Bounceable, DataGrowth, PartitionRequest {

    ActorRef<RangeReply> replyTo();

    @Override
    default void bounce() {
        replyTo().tell(new RangeReply.Refused(StorageErrorCode.SERVER_BUSY, true));
    }

    /** 1 to 100 changes of one partition key, all or none. Answers Written, Failed, Refused, Moved. */
    record Write(String entityId, List<RangeChange> writes, ActorRef<RangeReply> replyTo, long call) implements RangeRequest {

        public Write(String entityId, List<RangeChange> writes, ActorRef<RangeReply> replyTo) {
            this(entityId, writes, replyTo, 0);
        }
    }

    /**
     * A change of one blob. Answers Changed, Refused, Moved.
     *
     * @param unmetered no client asked for it, or another change counts for the request
     */
    record Change(String entityId, RangeChange command, ActorRef<RangeReply> replyTo, long call, boolean unmetered)
            implements RangeRequest {

        public Change(String entityId, RangeChange command, ActorRef<RangeReply> replyTo, long call) {
            this(entityId, command, replyTo, call, false);
        }

        public Change(String entityId, RangeChange command, ActorRef<RangeReply> replyTo) {
            this(entityId, command, replyTo, 0);
        }
    }

    /**
     * Puts rows as they are, all or none, which may be repeated. Answers Done, Refused, Moved; Moved also once a client has
     * changed a row of the range. From format level 7 on.
     *
     * @param rows at least one
     * @param latestTicks the range gives only larger numbers afterwards
     */
    record Import(String entityId, List<ImportedRow> rows, long latestTicks, ActorRef<RangeReply> replyTo)
            implements RangeRequest {}

    /** @param key with its tag */
    record ImportedRow(byte[] key, byte[] value) {}

    /** Begins to serve {@code [low, high)}, of which it has no rows yet. Answers Done. */
    record Initialize(String entityId, byte[] low, byte[] high, ActorRef<RangeReply> replyTo) implements RangeRequest {}

    /** Where to split so that both halves weigh about the same. Answers SplitKey, empty if it holds one partition key only. */
    record FindSplitKey(String entityId, ActorRef<RangeReply> replyTo) implements RangeRequest {}

    /**
     * Gives {@code [at, high)} to {@code upper}, a new range of the same group that serves from then on, in one commit. Answers
     * Done, also if that was done before.
     */
    record Split(String entityId, byte[] at, String upper, ActorRef<RangeReply> replyTo) implements RangeRequest {}

    /** Ceases to serve for good, keeping the rows for its neighbour, which is about to {@link Extend}. Answers Done. */
    record Retire(String entityId, ActorRef<RangeReply> replyTo) implements RangeRequest {}

    /** Serves {@code [low, high)} from now on, what its retired upper neighbour {@code absorbed} held included. Answers Done. */
    record Extend(String entityId, byte[] high, String absorbed, ActorRef<RangeReply> replyTo) implements RangeRequest {}

    /**
     * Copies its rows to {@code target}, a new range of another group, while it goes on serving; then ceases to serve for good
     * and lets the target serve. Answers Done at the end, also if that was done before. Answers Failed if it has given up: it
     * serves on, and the target will never serve, a later move needs another one. After any other answer, and after none,
     * nobody knows: ask again, and leave the target alone until then. For a moment at the end neither of them serves: look up
     * the way anew until one does.
     */
    record Move(String entityId, String target, ActorRef<RangeReply> replyTo) implements RangeRequest {}

    /** Removes its rows and ceases to serve for good; also after Move, of what it has left behind. Answers Done. */
    record Destroy(String entityId, ActorRef<RangeReply> replyTo) implements RangeRequest {}

    /** Ceases to serve until {@link Reopen}, keeping its rows. Answers Done, also if that was done before. */
    record Close(String entityId, ActorRef<RangeReply> replyTo) implements RangeRequest {}

    /** Serves again. Answers Done, also if that was done before. */
    record Reopen(String entityId, ActorRef<RangeReply> replyTo) implements RangeRequest {}

    /**
     * Answers Done when the range is no longer as its sender has read it, after any commit, or after {@link #MAX_WAIT}. From
     * format level 17 on.
     *
     * @param latestTicks see {@link RangeSize#latestTicks}
     */
    record AwaitChange(String entityId, byte[] high, long latestTicks, ActorRef<RangeReply> replyTo) implements RangeRequest {

        public static final Duration MAX_WAIT = Duration.ofSeconds(20);

        @Override
        public boolean waits() {
            return true;
        }
    }

    /** Answers Described. */
    record Describe(String entityId, ActorRef<RangeReply> replyTo) implements RangeRequest {}

    /** What the directory asks changes nothing the second time. */
    @Override
    default boolean repeatable() {
        return call() != 0 || !(this instanceof Write || this instanceof Change);
    }

    @Override
    default boolean grows() {
        return switch (this) {
            case Write write -> write.writes().stream().anyMatch(RangeChange::grows);
            case Change change -> change.command().grows();
            case Import rows -> true;
            // The target's group is asked when it begins.
            case Move move -> false;
            case Initialize initialize -> false;
            case FindSplitKey find -> false;
            case Split split -> false;
            case Retire retire -> false;
            case Extend extend -> false;
            case Destroy destroy -> false;
            case Close close -> false;
            case Reopen reopen -> false;
            case Describe describe -> false;
            case AwaitChange await -> false;
        };
    }

    @Override
    default Transaction transaction() {
        return switch (this) {
            case Write write -> write.writes().stream().allMatch(one -> one.transaction() == Transaction.DELETE)
                    ? Transaction.DELETE : Transaction.WRITE;
            case Change change when !change.unmetered() -> change.command().transaction();
            default -> Transaction.NONE;
        };
    }
}
