package io.lazuli.storage.partition.writer;

import io.lazuli.storage.partition.writer.Calls.Kept;
import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.RowsWanted;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The rows in which a partition keeps the answers of its last turns ({@link Calls}): a ring, each turn overwrites the
 * eldest. Durable format: golden-file tests hold it; numbers are big-endian.
 *
 * <pre>
 * prefix slot(1)    version(1)=1 number(8) { call(8) length(2) answer }*      number counts the turns, slot is its remainder
 * </pre>
 */
public final class CallRows {

    /**
     * For partitions that answer many calls in a turn: more than are under way together, since answers may be lost on their
     * way, too.
     */
    public static final int OF_TURNS = 16;
    /** For those that commit each call by itself. */
    public static final int OF_SINGLE_CALLS = 128;
    /**
     * A turn is full when its answers need so much; the last may reach beyond it. That is room for 1,024 messages put, and
     * little enough to fit beside the largest batch, and all rows into one read.
     */
    static final int FULL_ROW_BYTES = 72 << 10;

    private static final byte VERSION = 1;
    private static final int HEAD_BYTES = 1 + Long.BYTES;
    private static final int ENTRY_HEAD_BYTES = Long.BYTES + Short.BYTES;

    /** @param answers eldest first */
    public record Found(long nextRow, List<Kept> answers) {

        public static final Found NOTHING = new Found(0, List.of());
    }

    private record Turn(long number, List<Kept> answers) {}

    private final int slots;
    private final byte[] prefix;

    /**
     * @param slots how many rows there are, at most 255
     * @param prefix of the rows' keys; no other row of the row space begins so
     */
    public CallRows(int slots, byte... prefix) {
        this.slots = slots;
        this.prefix = prefix.clone();
    }

    /** Removes them all: of a partition that ends. */
    public RowOp.DeleteRange removal() {
        return new RowOp.DeleteRange(key(0), key(slots));
    }

    RowsWanted all() {
        return new RowsWanted(Optional.empty(), IntStream.range(0, slots).mapToObj(this::key).toList());
    }

    RowOp put(long number, List<Kept> answers) {
        int bytes = HEAD_BYTES + answers.stream().mapToInt(CallRows::bytesOf).sum();
        ByteBuffer value = ByteBuffer.allocate(bytes).put(VERSION).putLong(number);
        answers.forEach(kept -> value.putLong(kept.call()).putShort((short) kept.answer().length).put(kept.answer()));
        return new RowOp.Put(key((int) (number % slots)), value.array());
    }

    static int bytesOf(Kept kept) {
        return ENTRY_HEAD_BYTES + kept.answer().length;
    }

    static Found decode(List<Optional<byte[]>> rows) {
        List<Turn> turns = rows.stream().flatMap(Optional::stream).map(CallRows::turn)
                .sorted(Comparator.comparingLong(Turn::number)).toList();
        return turns.isEmpty()
                ? Found.NOTHING
                : new Found(turns.getLast().number + 1, turns.stream().flatMap(turn -> turn.answers.stream()).toList());
    }

    private static Turn turn(byte[] row) {
        ByteBuffer value = ByteBuffer.wrap(row);
        byte version = value.get();
        if (version != VERSION) {
            throw new IllegalStateException("answers of calls in a row of version " + version);
        }
        long number = value.getLong();
        List<Kept> answers = new ArrayList<>();
        while (value.hasRemaining()) {
            long call = value.getLong();
            byte[] answer = new byte[value.getShort()];
            value.get(answer);
            answers.add(new Kept(call, answer));
        }
        return new Turn(number, answers);
    }

    private byte[] key(int slot) {
        return ByteBuffer.allocate(prefix.length + 1).put(prefix).put((byte) slot).array();
    }
}
