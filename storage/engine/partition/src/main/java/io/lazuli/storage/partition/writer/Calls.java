package io.lazuli.storage.partition.writer;

import io.lazuli.kernel.FormatLevel;
import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.store.ReadPoint;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.RowStore;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The calls that a partition's writer works on, and the answers that it gave last. Whoever asked and heard nothing, because
 * an answer was lost or the writer's node died, sends the same call again and gets the first answer; nothing is done twice.
 *
 * <pre>
 * new --{@link #begin}--> under way --{@link #answer}--> unknown again
 *                                \--its turn is durable, its answer is kept--> answered --too old, too many--> unknown again
 * </pre>
 *
 * <p>A successor must know them, too. So each turn's batch writes the answers of that turn into one of a few rows, which the
 * next writer reads ({@link CallRows}). A batch that was not applied leaves no answer, and its calls are done anew.
 *
 * <p>Bounded: calls under way by the partition's pending requests, own answers by {@value #MAX_ANSWERS} and
 * {@value #MAX_ANSWERS_BYTES} bytes, those of former writers by their rows, all by {@value #MAX_AGE_MILLIS} ms, each by
 * {@value #MAX_ANSWER_BYTES} bytes. Owned by one actor.
 *
 * @param <R> answers
 */
public final class Calls<R> {

    /** From this level on, all nodes know the rows, and calls get names. */
    public static final int FORMAT_LEVEL = FormatLevel.SELF_HEALING;

    /** Longer than any front end asks again. */
    static final long MAX_AGE_MILLIS = 30_000;
    static final int MAX_ANSWERS = 32_768;
    /** Of all own answers, as {@link CallRows} count them. */
    static final int MAX_ANSWERS_BYTES = 4 << 20;
    /** Room for all that a blob's state can hold. A larger answer is not kept: its call is done anew. */
    static final int MAX_ANSWER_BYTES = 24 << 10;

    /** How answers are kept. Durable format: golden-file tests hold it. */
    public interface Format<R> {

        /** Null if it is not to be kept: nothing was changed, or it would be too large. */
        byte[] encode(R answer);

        R decode(byte[] kept);
    }

    /** An answer that is kept. */
    public record Kept(long call, byte[] answer) {}

    private record Answered(Kept kept, long atNanos) {}

    private final Format<R> format;
    private final CallRows rows;
    private final LongSupplier nanos;
    private final Map<Long, ActorRef<R>> underWay = new HashMap<>();
    /** Apart, so that no busy successor forgets them before they are asked for. */
    private final Map<Long, byte[]> formerWriters = new HashMap<>();
    private final long openedAtNanos;
    private final LinkedHashMap<Long, Answered> answered = new LinkedHashMap<>();
    private int answeredBytes;
    private long nextRow;

    /**
     * @param found what the former writers have left
     * @param nanos a clock that never goes back
     */
    public Calls(Format<R> format, CallRows rows, CallRows.Found found, LongSupplier nanos) {
        this.format = format;
        this.rows = rows;
        this.nanos = nanos;
        this.nextRow = found.nextRow();
        this.openedAtNanos = nanos.getAsLong();
        found.answers().forEach(kept -> formerWriters.put(kept.call, kept.answer));
    }

    /** Reads what the former writers have left, as of {@code at}. */
    public static CompletionStage<CallRows.Found> read(RowStore store, PartitionId partition, CallRows rows, ReadPoint at) {
        return store.read(partition, rows.all(), at).thenApply(read -> CallRows.decode(read.values()));
    }

    /** True if the request needs no more: it was answered just now, or will be. */
    public boolean isRepeated(long call, ActorRef<R> replyTo) {
        if (isUnderWay(call, replyTo)) {
            return true;
        }
        Optional<R> first = firstAnswer(call);
        first.ifPresent(replyTo::tell);
        return first.isPresent();
    }

    /** True if the call is under way: its answer will go to {@code replyTo}. */
    public boolean isUnderWay(long call, ActorRef<R> replyTo) {
        return call != 0 && underWay.replace(call, replyTo) != null;
    }

    /** Empty if the call is not known. */
    public Optional<R> firstAnswer(long call) {
        if (call == 0) {
            return Optional.empty();
        }
        Answered own = answered.get(call);
        return Optional.ofNullable(own == null ? formerWriters.get(call) : own.kept.answer).map(format::decode);
    }

    /** The request is accepted; {@link #answer} ends it. */
    public void begin(long call, ActorRef<R> replyTo) {
        if (call != 0) {
            underWay.put(call, replyTo);
        }
    }

    /** Answers a call, to whoever sent it last; or a request that is none, then {@code call} is 0. */
    public void answer(long call, ActorRef<R> replyTo, R answer) {
        ActorRef<R> last = call == 0 ? null : underWay.remove(call);
        (last == null ? replyTo : last).tell(answer);
    }

    /** Null if the answer is not kept. */
    public Kept keep(long call, R answer) {
        byte[] kept = call == 0 ? null : format.encode(answer);
        return kept == null || kept.length > MAX_ANSWER_BYTES ? null : new Kept(call, kept);
    }

    /**
     * The batch, and the answers in the same commit. They come first, so that a batch that ends the partition removes them.
     * Only named calls have answers, and a name proves that the cloud has reached {@link #FORMAT_LEVEL}.
     */
    public List<RowOp> with(List<RowOp> batch, List<Kept> answers) {
        if (answers.isEmpty()) {
            return batch;
        }
        List<RowOp> ops = new ArrayList<>(batch.size() + 1);
        ops.add(rows.put(nextRow++, answers));
        ops.addAll(batch);
        return ops;
    }

    /** These are durable. */
    public void settled(List<Kept> answers) {
        long now = nanos.getAsLong();
        for (Kept kept : answers) {
            Answered before = answered.put(kept.call, new Answered(kept, now));
            answeredBytes += CallRows.bytesOf(kept) - (before == null ? 0 : CallRows.bytesOf(before.kept));
        }
        Iterator<Answered> eldest = answered.values().iterator();
        while (eldest.hasNext()) {
            Answered next = eldest.next();
            if (!isOld(next.atNanos, now) && answered.size() <= MAX_ANSWERS && answeredBytes <= MAX_ANSWERS_BYTES) {
                break;
            }
            eldest.remove();
            answeredBytes -= CallRows.bytesOf(next.kept);
        }
        if (!formerWriters.isEmpty() && isOld(openedAtNanos, now)) {
            formerWriters.clear();
        }
    }

    private static boolean isOld(long atNanos, long now) {
        return now - atNanos > TimeUnit.MILLISECONDS.toNanos(MAX_AGE_MILLIS);
    }
}
