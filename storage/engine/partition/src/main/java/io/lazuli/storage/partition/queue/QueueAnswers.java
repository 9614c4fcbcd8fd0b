package io.lazuli.storage.partition.queue;

import io.lazuli.storage.partition.queue.QueueService.EnqueuedMessage;
import io.lazuli.storage.partition.queue.QueueService.UpdatedMessage;
import io.lazuli.storage.partition.writer.Calls;
import io.lazuli.storage.partition.writer.KeptErrors;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * How a queue keeps the answers of calls. Durable format: golden-file tests hold it.
 *
 * <pre>
 * Done      1
 * Enqueued  2 sequence tag visibleAt nonce insertedAt expiresAt nextVisibleAt      8 bytes each: id, receipt, times
 * Updated   3 visibleAt nonce nextVisibleAt
 * Messages  4
 * Refused   5 error                                                                {@link KeptErrors}
 * </pre>
 *
 * <p>Received messages themselves are not kept, because that would write their texts once more. Only their writer knows them for
 * a while ({@link LastReceived}). After that, the answer to a repeated receive is that there are none: to receive others would
 * hide them, too, perhaps for nobody.
 */
final class QueueAnswers implements Calls.Format<QueueReply> {

    private static final byte DONE = 1;
    private static final byte ENQUEUED = 2;
    private static final byte UPDATED = 3;
    private static final byte MESSAGES = 4;
    private static final byte REFUSED = 5;

    @Override
    public byte[] encode(QueueReply answer) {
        return switch (answer) {
            case QueueReply.Done done -> new byte[] {DONE};
            case QueueReply.Enqueued enqueued -> {
                EnqueuedMessage message = enqueued.message();
                MessageId id = MessageId.parse(message.messageId()).orElseThrow();
                PopReceipt receipt = PopReceipt.parse(message.popReceipt()).orElseThrow();
                yield encode(ENQUEUED, id.sequence(), id.tag(), receipt.visibleAtMillis(), receipt.nonce(),
                        message.insertedAtMillis(), message.expiresAtMillis(), message.nextVisibleAtMillis());
            }
            case QueueReply.Updated updated -> {
                PopReceipt receipt = PopReceipt.parse(updated.message().popReceipt()).orElseThrow();
                yield encode(UPDATED, receipt.visibleAtMillis(), receipt.nonce(), updated.message().nextVisibleAtMillis());
            }
            case QueueReply.Messages messages -> new byte[] {MESSAGES};
            // Nothing was decided, and the call will come again.
            case QueueReply.Refused refused when refused.askAgain() -> null;
            case QueueReply.Refused refused -> {
                byte[] error = KeptErrors.encode(refused.error());
                yield ByteBuffer.allocate(1 + error.length).put(REFUSED).put(error).array();
            }
            case QueueReply.Counted counted -> null;
            case QueueReply.Stays stays -> null;
            case QueueReply.Moved moved -> null;
        };
    }

    @Override
    public QueueReply decode(byte[] kept) {
        ByteBuffer in = ByteBuffer.wrap(kept);
        byte kind = in.get();
        return switch (kind) {
            case DONE -> new QueueReply.Done();
            case ENQUEUED -> new QueueReply.Enqueued(new EnqueuedMessage(
                    new MessageId(in.getLong(), in.getLong()).text(), new PopReceipt(in.getLong(), in.getLong()).text(),
                    in.getLong(), in.getLong(), in.getLong()));
            case UPDATED -> new QueueReply.Updated(new UpdatedMessage(
                    new PopReceipt(in.getLong(), in.getLong()).text(), in.getLong()));
            case MESSAGES -> new QueueReply.Messages(List.of());
            case REFUSED -> new QueueReply.Refused(KeptErrors.decode(kept, 1));
            default -> throw new IllegalStateException("an answer of kind " + kind);
        };
    }

    private static byte[] encode(byte kind, long... numbers) {
        ByteBuffer out = ByteBuffer.allocate(1 + numbers.length * Long.BYTES).put(kind);
        for (long number : numbers) {
            out.putLong(number);
        }
        return out.array();
    }
}
