package io.lazuli.storage.partition.queue;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * A message's row as it is stored; fields are read from the bytes, so that a message in memory is one array.
 * Layout: version 1, flags 1, tag 8, nonce 8, insertedAt 8, expiresAt 8, text.
 * From format level 6 on a flag can say that an error and its length (4) follow the text. From level 7 on another one can say
 * that a pause (8) ends the row.
 *
 * @param value never changed
 */
record MessageRow(byte[] value) {

    /** "Never expires" as the protocol answers it: the last second of the year 9999. */
    static final long NEVER_EXPIRES_MILLIS = 253_402_300_799_000L;

    private static final int TEXT_AT = 34;
    private static final byte LEASED = 1;
    private static final byte WITH_ERROR = 2;
    private static final byte WITH_PAUSE = 4;

    MessageRow {
        QueueRows.checkVersion(value, TEXT_AT, "message");
    }

    /** @param leased true if the message has a row in the visibility index although it may stand behind the head */
    static MessageRow of(boolean leased, long tag, long nonce, long insertedAtMillis, long expiresAtMillis, byte[] text) {
        byte[] value = new byte[TEXT_AT + text.length];
        value[0] = QueueRows.VERSION;
        value[1] = leased ? LEASED : 0;
        QueueRows.putLong(value, 2, tag);
        QueueRows.putLong(value, 10, nonce);
        QueueRows.putLong(value, 18, insertedAtMillis);
        QueueRows.putLong(value, 26, expiresAtMillis);
        System.arraycopy(text, 0, value, TEXT_AT, text.length);
        return new MessageRow(value);
    }

    /** The same message, which now has a row in the visibility index. */
    MessageRow asLeased() {
        byte[] leased = value.clone();
        leased[1] |= LEASED;
        return new MessageRow(leased);
    }

    /** For a row that has neither an error nor a pause. An empty error changes nothing. */
    MessageRow withError(String error) {
        if (error.isEmpty()) {
            return this;
        }
        byte[] added = error.getBytes(StandardCharsets.UTF_8);
        byte[] longer = Arrays.copyOf(value, value.length + added.length + Integer.BYTES);
        longer[1] |= WITH_ERROR;
        System.arraycopy(added, 0, longer, value.length, added.length);
        QueueRows.putInt(longer, longer.length - Integer.BYTES, added.length);
        return new MessageRow(longer);
    }

    String error() {
        int from = textEnd();
        return from == errorEnd() ? "" : new String(value, from, errorEnd() - Integer.BYTES - from, StandardCharsets.UTF_8);
    }

    /** For a row that has none. */
    MessageRow withPause(long pausedMillis) {
        byte[] longer = Arrays.copyOf(value, value.length + Long.BYTES);
        longer[1] |= WITH_PAUSE;
        QueueRows.putLong(longer, value.length, pausedMillis);
        return new MessageRow(longer);
    }

    /** For how long since its insertion the message was in backups only. The order of time stood still meanwhile. */
    long pausedMillis() {
        return (value[1] & WITH_PAUSE) == 0 ? 0 : QueueRows.getLong(value, errorEnd());
    }

    private int errorEnd() {
        return (value[1] & WITH_PAUSE) == 0 ? value.length : value.length - Long.BYTES;
    }

    private int textEnd() {
        int lengthAt = errorEnd() - Integer.BYTES;
        return (value[1] & WITH_ERROR) == 0 ? errorEnd() : lengthAt - QueueRows.getInt(value, lengthAt);
    }

    boolean leased() {
        return (value[1] & LEASED) != 0;
    }

    long tag() {
        return QueueRows.getLong(value, 2);
    }

    /** Of the pop receipt that Put Message answered. */
    long nonce() {
        return QueueRows.getLong(value, 10);
    }

    long insertedAtMillis() {
        return QueueRows.getLong(value, 18);
    }

    long expiresAtMillis() {
        return QueueRows.getLong(value, 26);
    }

    byte[] text() {
        return Arrays.copyOfRange(value, TEXT_AT, textEnd());
    }

    int bytes() {
        return value.length;
    }

    boolean expired(QueueTime now) {
        return now.isOver(expiresAtMillis());
    }
}
