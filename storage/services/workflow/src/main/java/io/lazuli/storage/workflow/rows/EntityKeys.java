package io.lazuli.storage.workflow.rows;

import java.nio.ByteBuffer;

/**
 * The keys of the rows of durable entities, among the other {@link HubRows}. A durable format. An entity that has operations for
 * a worker also has the row of an open episode.
 *
 * <pre>
 * E id                 EntityHead
 * L id NUL number(8)   QueuedLock
 * P id NUL number(8)   a QueuedOperation of the holder's queue
 * Q id NUL number(8)   a QueuedOperation of the inbox
 * S id                 the state, in UTF-8
 * </pre>
 */
public final class EntityKeys {

    public static final byte HEAD = 'E';
    public static final byte LOCK_REQUEST = 'L';
    public static final byte HOLDER_QUEUE = 'P';
    public static final byte INBOX = 'Q';
    public static final byte STATE = 'S';

    private EntityKeys() {}

    public static byte[] head(String id) {
        return HubRows.of(HEAD, id, 0).array();
    }

    /** Behind the heads of all ids that begin so. No text in UTF-8 has the last byte. */
    public static byte[] headsEnd(String prefix) {
        return HubRows.of(HEAD, prefix, 1).put((byte) -1).array();
    }

    public static byte[] state(String id) {
        return HubRows.of(STATE, id, 0).array();
    }

    public static byte[] lockRequest(String id, long number) {
        return numbered(LOCK_REQUEST, id, number);
    }

    /** Of the key of an operation or a lock request. */
    public static long numberOf(byte[] key) {
        return ByteBuffer.wrap(key).getLong(key.length - Long.BYTES);
    }

    /** Behind the key of an operation or a lock request, and behind all others of its queue. */
    public static byte[] queueEnd(byte[] key) {
        return numbered(key[0], HubRows.idOf(key), Long.MAX_VALUE);
    }

    static byte[] numbered(byte tag, String id, long number) {
        return HubRows.of(tag, id, 1 + Long.BYTES).put((byte) 0).putLong(number).array();
    }
}
