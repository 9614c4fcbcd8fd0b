package io.lazuli.storage.partition.writer;

import io.lazuli.kernel.FormatLevel;
import io.lazuli.storage.store.Counters;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;

/**
 * Names what an owner has used in one hour, as one of the store's {@link Counters}. Durable format:
 *
 * <pre>
 * h hour(4) owner NUL meter NUL resource NUL variant
 * </pre>
 *
 * @param hour since 1970
 */
public record UsageCounter(int hour, String owner, String meter, String resource, String variant) {

    private static final byte TAG = 'h';
    private static final int HEAD_BYTES = 1 + Integer.BYTES;
    private static final String SEPARATOR = "\0";

    /** @param kind {@code write} or {@code delete} */
    public static UsageCounter ofTransactions(long epochMillis, String account, String resource, String kind) {
        return new UsageCounter(hourOf(epochMillis), "account/" + account, "transactions", resource, kind);
    }

    /** Whether the cloud counts usage: not before all its nodes can. */
    public static boolean isCounting(FormatLevel level) {
        return level.hasReached(Counters.FORMAT_LEVEL);
    }

    /** The cloud's own accounts are not metered. Only their names have a hyphen. */
    public static boolean isMetered(String account) {
        return account.indexOf('-') < 0;
    }

    public static int hourOf(long epochMillis) {
        return Math.clamp(TimeUnit.MILLISECONDS.toHours(epochMillis), 0, Integer.MAX_VALUE);
    }

    /** Before all keys of this hour, and behind those of earlier ones. */
    public static byte[] firstKey(int hour) {
        return ByteBuffer.allocate(HEAD_BYTES).put(TAG).putInt(hour).array();
    }

    public static UsageCounter ofKey(byte[] key) {
        String[] names = new String(key, HEAD_BYTES, key.length - HEAD_BYTES, StandardCharsets.UTF_8).split(SEPARATOR, -1);
        return new UsageCounter(ByteBuffer.wrap(key).getInt(1), names[0], names[1], names[2], names[3]);
    }

    public byte[] key() {
        byte[] names = String.join(SEPARATOR, owner, meter, resource, variant).getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(HEAD_BYTES + names.length).put(TAG).putInt(hour).put(names).array();
    }
}
