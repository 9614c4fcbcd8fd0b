package io.lazuli.storage.partition.queue;

import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.store.Row;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.RowPage;
import io.lazuli.storage.store.RowRange;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The way of a queue to another group, step by step; pure: what is to be done comes out, what came of it goes in. Requests are
 * held back while the rows are copied, so only a short queue moves.
 *
 * <pre>
 * LOOKING --> MEASURING --> CLAIMING --> CONFIRMING --> SETTLING --> COPYING --> COMMITTING --> destroyed here, whole there
 *    |            |  requests are served                  requests are held back      |
 *    |            +--too large, refused before, any failure, too slow-----------------+-------> stays here
 *    +--failed--> asked again
 * </pre>
 *
 * <p>Only the source's own rows decide where the queue is. Either its header becomes DESTROYED, after the target has all rows;
 * or it writes down that it never goes to this target, and any request for it that arrives later is refused. So neither a
 * repeated request nor a former owner can make the queue go where nobody looks for it. Whoever moves the queue claims the target
 * first and then proves that it still owns the source: an owner that was cut off can therefore not change what its successor has
 * copied.
 *
 * <p>Bounded: by {@value #MAX_ROWS} rows and {@value #MAX_BYTES} bytes, beyond which a last page may reach.
 */
final class QueueMove {

    /** About 1,000 messages: one that was received has two. */
    static final int MAX_ROWS = 2_048;
    /** Beside a page that reaches beyond it, it fits into one batch. */
    static final int MAX_BYTES = 4 << 20;
    /** For so long requests may be held back. */
    static final long MAX_HOLD_MILLIS = 1_000;
    /** For so long all may take, with what is done before. */
    static final long MAX_MILLIS = 3_000;

    /** What is to be done next. */
    sealed interface Step {

        /** Read own row that says which targets were refused. */
        record ReadRefused() implements Step {}

        /** Read own rows. */
        record ReadPage(RowRange range) implements Step {}

        record ClaimTarget() implements Step {}

        /** Prove that the own partition has not been claimed anew. */
        record ConfirmSource() implements Step {}

        /** Decide no more requests, and go on when all that was decided is durable. */
        record Settle() implements Step {}

        record CommitToTarget(List<RowOp> ops) implements Step {}

        /** The target is whole: destroy what is here. */
        record Destroy() implements Step {}

        /** Never go to a target up to this number. */
        record Stay(long number) implements Step {}
    }

    /** What came of the last step. */
    sealed interface Result {

        record Refused(Optional<byte[]> row) implements Result {}

        record Page(RowPage page) implements Result {}

        /** It was done, and there is no more to tell. */
        enum Done implements Result {
            DONE
        }
    }

    private enum Phase { LOOKING, MEASURING, CLAIMING, CONFIRMING, SETTLING, COPYING, COMMITTING }

    private final long targetNumber;
    private final List<RowOp> copy = new ArrayList<>();
    private Phase phase = Phase.LOOKING;
    /** By the queue's owners, so far. */
    private long refusedNumber;
    private int rows;
    private long bytes;

    /** @param targetNumber {@link #numberOf} the target */
    QueueMove(long targetNumber) {
        this.targetNumber = targetNumber;
    }

    /** Of a queue's partition. Later ones of the same account have higher numbers. */
    static long numberOf(PartitionId queue) {
        return Long.parseLong(queue.name().substring(queue.name().lastIndexOf('-') + 1));
    }

    Step begin() {
        return new Step.ReadRefused();
    }

    /** Empty if it can only be asked for again, because it is not known yet what was refused. */
    Optional<Step.Stay> giveUp() {
        return phase == Phase.LOOKING ? Optional.empty() : Optional.of(stay());
    }

    /** Whether no request may be decided now. */
    boolean holds() {
        return phase.compareTo(Phase.SETTLING) >= 0;
    }

    boolean isSettling() {
        return phase == Phase.SETTLING;
    }

    Step next(Result result) {
        return switch (phase) {
            case LOOKING -> looked(((Result.Refused) result).row());
            case MEASURING -> measured(((Result.Page) result).page());
            case CLAIMING -> to(Phase.CONFIRMING, new Step.ConfirmSource());
            case CONFIRMING -> to(Phase.SETTLING, new Step.Settle());
            case SETTLING -> to(Phase.COPYING, readAll());
            case COPYING -> copied(((Result.Page) result).page());
            case COMMITTING -> new Step.Destroy();
        };
    }

    private Step looked(Optional<byte[]> refused) {
        refusedNumber = refused.map(QueueRows::refusedOf).orElse(0L);
        phase = Phase.MEASURING;
        return refusedNumber >= targetNumber ? stay() : readAll();
    }

    private Step.Stay stay() {
        return new Step.Stay(Math.max(refusedNumber, targetNumber));
    }

    private Step measured(RowPage page) {
        if (!fits(page)) {
            return stay();
        }
        if (page.more()) {
            return read(behind(page));
        }
        rows = 0;
        bytes = 0;
        return to(Phase.CLAIMING, new Step.ClaimTarget());
    }

    private Step copied(RowPage page) {
        if (!fits(page)) {
            return stay();
        }
        for (Row row : page.rows()) {
            if (!Arrays.equals(row.key(), QueueRows.headerKey())) {
                copy.add(new RowOp.Put(row.key(), row.value()));
            }
        }
        if (page.more()) {
            return read(behind(page));
        }
        List<RowOp> ops = new ArrayList<>(copy.size() + 2);
        ops.add(QueueRows.removalOfAll());
        ops.addAll(copy);
        ops.add(new RowOp.Put(QueueRows.headerKey(), QueueHeader.IMPORTING.value()));
        return to(Phase.COMMITTING, new Step.CommitToTarget(ops));
    }

    private boolean fits(RowPage page) {
        rows += page.rows().size();
        bytes += page.rows().stream().mapToLong(row -> row.key().length + row.value().length).sum();
        return rows <= MAX_ROWS && bytes <= MAX_BYTES;
    }

    private static Step readAll() {
        return read(QueueRows.removalOfAll().fromInclusive());
    }

    private static Step read(byte[] from) {
        return new Step.ReadPage(RowRange.ascending(from, QueueRows.removalOfAll().toExclusive(), MAX_ROWS));
    }

    private static byte[] behind(RowPage page) {
        byte[] last = page.rows().getLast().key();
        return Arrays.copyOf(last, last.length + 1);
    }

    private Step to(Phase next, Step step) {
        phase = next;
        return step;
    }
}
