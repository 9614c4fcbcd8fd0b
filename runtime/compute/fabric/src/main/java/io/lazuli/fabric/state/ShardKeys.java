package io.lazuli.fabric.state;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/**
 * The rows of a shard's partition. Numbers are big-endian and texts UTF-8. Part of the stored format.
 *
 * <pre>
 * 'g'                                 the role generation that has served last
 * 'k' length(2) key ...               a key's journal
 * 'n' length(2) key name              a reminder
 * 't' dueMillis(8) length(2) key name the same reminder in the order of time, without a value
 * </pre>
 */
public final class ShardKeys {

    /** Names a reminder, and when it is due. */
    public record Due(long millis, String key, String name) {}

    private ShardKeys() {}

    public static byte[] generation() {
        return new byte[] {'g'};
    }

    public static byte[] journal(String key) {
        return named(new byte[] {'k'}, key, "");
    }

    public static byte[] reminder(String key, String name) {
        return named(new byte[] {'n'}, key, name);
    }

    public static byte[] time(Due due) {
        return named(time(due.millis()), due.key(), due.name());
    }

    static byte[] time(long millis) {
        return ByteBuffer.allocate(1 + Long.BYTES).put((byte) 't').putLong(millis).array();
    }

    static Due due(byte[] row) {
        ByteBuffer in = ByteBuffer.wrap(row).position(1);
        long millis = in.getLong();
        byte[] key = new byte[in.getShort()];
        in.get(key);
        return new Due(millis, new String(key, StandardCharsets.UTF_8), StandardCharsets.UTF_8.decode(in).toString());
    }

    /** A row's key in its parts. @param rest a key of the journal, or the name of the reminder */
    record Parsed(boolean ofJournal, String key, byte[] rest) {}

    /** Empty unless it is of a key's journal, or a reminder by its name. */
    static Optional<Parsed> parse(byte[] row) {
        if (row[0] != 'k' && row[0] != 'n') {
            return Optional.empty();
        }
        ByteBuffer in = ByteBuffer.wrap(row).position(1);
        byte[] key = new byte[in.getShort()];
        in.get(key);
        return Optional.of(new Parsed(
                row[0] == 'k', new String(key, StandardCharsets.UTF_8), Arrays.copyOfRange(row, in.position(), row.length)));
    }

    static byte[] inJournal(String key, byte[] journalKey) {
        byte[] prefix = journal(key);
        return ByteBuffer.allocate(prefix.length + journalKey.length).put(prefix).put(journalKey).array();
    }

    /** Every value begins with its version. */
    public static ByteBuffer value(int bytes) {
        return ByteBuffer.allocate(1 + bytes).put((byte) 1);
    }

    public static ByteBuffer read(byte[] value) {
        if (value[0] != 1) {
            throw new IllegalStateException("a shard's row is stored in version " + value[0] + ", and this node knows 1");
        }
        return ByteBuffer.wrap(value).position(1);
    }

    private static byte[] named(byte[] start, String key, String name) {
        byte[] keyBytes = key.getBytes(StandardCharsets.UTF_8);
        byte[] nameBytes = name.getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(start.length + Short.BYTES + keyBytes.length + nameBytes.length)
                .put(start).putShort((short) keyBytes.length).put(keyBytes).put(nameBytes).array();
    }
}
