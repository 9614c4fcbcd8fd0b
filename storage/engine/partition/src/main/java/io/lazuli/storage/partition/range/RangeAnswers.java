package io.lazuli.storage.partition.range;

import io.lazuli.storage.partition.writer.Calls;
import io.lazuli.storage.partition.writer.KeptErrors;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * How a range keeps the answers of calls. Durable format: golden-file tests hold it.
 *
 * <pre>
 * Written  1 ticks(8)*
 * Changed  2 result      as the range's {@link RangeLogic} writes it
 * Failed   3 index(4) error      {@link KeptErrors}
 * </pre>
 */
final class RangeAnswers implements Calls.Format<RangeReply> {

    private static final byte WRITTEN = 1;
    private static final byte CHANGED = 2;
    private static final byte FAILED = 3;

    private final RangeLogic<?> logic;

    RangeAnswers(RangeLogic<?> logic) {
        this.logic = logic;
    }

    @Override
    public byte[] encode(RangeReply answer) {
        return switch (answer) {
            case RangeReply.Written written -> {
                ByteBuffer out = ByteBuffer.allocate(1 + written.ticks().size() * Long.BYTES).put(WRITTEN);
                written.ticks().forEach(out::putLong);
                yield out.array();
            }
            case RangeReply.Changed changed -> {
                byte[] result = logic.keep(changed.reply());
                yield result == null ? null : ByteBuffer.allocate(1 + result.length).put(CHANGED).put(result).array();
            }
            case RangeReply.Failed failed -> {
                byte[] error = KeptErrors.encode(failed.error());
                yield ByteBuffer.allocate(1 + Integer.BYTES + error.length).put(FAILED).putInt(failed.index()).put(error).array();
            }
            case RangeReply.Done done -> null;
            case RangeReply.SplitKey key -> null;
            case RangeReply.Described described -> null;
            case RangeReply.Refused refused -> null;
            case RangeReply.Moved moved -> null;
        };
    }

    @Override
    public RangeReply decode(byte[] kept) {
        ByteBuffer in = ByteBuffer.wrap(kept);
        byte kind = in.get();
        return switch (kind) {
            case WRITTEN -> {
                List<Long> ticks = new ArrayList<>();
                while (in.hasRemaining()) {
                    ticks.add(in.getLong());
                }
                yield new RangeReply.Written(ticks);
            }
            case CHANGED -> {
                byte[] result = new byte[in.remaining()];
                in.get(result);
                yield new RangeReply.Changed(logic.kept(result));
            }
            case FAILED -> new RangeReply.Failed(in.getInt(), KeptErrors.decode(kept, 1 + Integer.BYTES));
            default -> throw new IllegalStateException("an answer of kind " + kind);
        };
    }
}
