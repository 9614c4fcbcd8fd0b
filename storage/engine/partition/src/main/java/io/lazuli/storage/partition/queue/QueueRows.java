package io.lazuli.storage.partition.queue;

import io.lazuli.storage.partition.writer.CallRows;
import io.lazuli.storage.store.RowOp;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * How a queue's rows are keyed. Durable format: golden-file tests hold it; numbers are big-endian, so that byte order is
 * number order.
 *
 * <pre>
 * h                      the header: is the queue live or destroyed                  {@link QueueHeader}
 * m sequence             one message: its text and what never changes                {@link MessageRow}
 * s                      progress, written with every batch                          {@link Progress}
 * v visibleAt sequence   visibility index: one row per message that was received     {@link Lease}
 *                        or put with a delay; messages never received have none
 * a slot                 the answers of the last turns                               {@link CallRows}, {@link QueueAnswers}
 * r                      to no partition up to this number the queue is handed over  {@link QueueMove}
 * </pre>
 *
 * <p>So a put writes one row and the first receive one, and a delete removes two. With a visibility row for every
 * message it would be half as many again.
 */
final class QueueRows {

    static final byte VERSION = 1;
    /** The first of all keys begins so, as the last does with {@link #LEASE}. */
    private static final byte CALLS_PREFIX = 'a';
    static final CallRows CALLS = new CallRows(CallRows.OF_TURNS, CALLS_PREFIX);

    private static final byte MESSAGE = 'm';
    private static final byte LEASE = 'v';
    private static final int NUMBER_BYTES = 8;

    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
    private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);

    private QueueRows() {}

    static byte[] headerKey() {
        return new byte[] {'h'};
    }

    static byte[] progressKey() {
        return new byte[] {'s'};
    }

    static byte[] refusedKey() {
        return new byte[] {'r'};
    }

    static byte[] refusedValue(long number) {
        byte[] value = new byte[1 + NUMBER_BYTES];
        value[0] = VERSION;
        putLong(value, 1, number);
        return value;
    }

    static long refusedOf(byte[] value) {
        return getLong(checkVersion(value, 1 + NUMBER_BYTES, "refused hand-over"), 1);
    }

    /** Removes whatever a partition has. */
    static RowOp.DeleteRange removalOfAll() {
        return new RowOp.DeleteRange(new byte[] {CALLS_PREFIX}, leasesEnd());
    }

    static byte[] messageKey(long sequence) {
        byte[] key = new byte[1 + NUMBER_BYTES];
        key[0] = MESSAGE;
        putLong(key, 1, sequence);
        return key;
    }

    static boolean isMessageKey(byte[] key) {
        return key[0] == MESSAGE;
    }

    static long sequenceOfMessageKey(byte[] key) {
        return getLong(key, 1);
    }

    static byte[] leaseKey(long visibleAtMillis, long sequence) {
        byte[] key = new byte[1 + 2 * NUMBER_BYTES];
        key[0] = LEASE;
        putLong(key, 1, visibleAtMillis);
        putLong(key, 1 + NUMBER_BYTES, sequence);
        return key;
    }

    static long visibleAtOfLeaseKey(byte[] key) {
        return getLong(key, 1);
    }

    static long sequenceOfLeaseKey(byte[] key) {
        return getLong(key, 1 + NUMBER_BYTES);
    }

    /** The key behind the last one of the visibility index. */
    static byte[] leasesEnd() {
        return new byte[] {LEASE + 1};
    }

    static byte[] checkVersion(byte[] value, int minBytes, String what) {
        if (value.length < minBytes || value[0] != VERSION) {
            throw new IllegalStateException("a " + what + " row of an unknown version or cut short: "
                    + Arrays.toString(Arrays.copyOf(value, Math.min(value.length, minBytes))));
        }
        return value;
    }

    static void putLong(byte[] bytes, int at, long value) {
        LONG.set(bytes, at, value);
    }

    static long getLong(byte[] bytes, int at) {
        return (long) LONG.get(bytes, at);
    }

    static void putInt(byte[] bytes, int at, int value) {
        INT.set(bytes, at, value);
    }

    static int getInt(byte[] bytes, int at) {
        return (int) INT.get(bytes, at);
    }
}
