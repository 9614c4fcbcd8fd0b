package io.lazuli.storage.workflow.directory;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lazuli.storage.store.RowOp;
import io.lazuli.storage.store.RowRange;
import io.lazuli.storage.store.StoreLimits;
import io.lazuli.storage.workflow.proto.HubEntry;
import io.lazuli.storage.workflow.rows.HubRows;

/**
 * The lifecycle state of a hub's directory entry. An entry only moves to a later state. Its row is a durable format:
 *
 * <pre>
 * s name      HubEntry
 * h name      HubEntry
 * d number    HubEntry; the number is in digits
 * </pre>
 */
public enum HubLifecycle {
    /** A restore fills its partition, and no client sees it. */
    STAGED('s'),
    LIVE('h'),
    /** Its rows may be left. */
    DELETED('d');

    private final char tag;

    HubLifecycle(char tag) {
        this.tag = tag;
    }

    public RowOp put(HubEntry entry) {
        return new RowOp.Put(keyOf(entry), entry.toByteArray());
    }

    public RowOp delete(HubEntry entry) {
        return new RowOp.Delete(keyOf(entry));
    }

    /** All entries of one state fit into this page. */
    public RowRange all() {
        return RowRange.ascending(HubRows.first((byte) tag), HubRows.end((byte) tag), StoreLimits.MAX_PAGE_ROWS);
    }

    byte[] key(String name) {
        return (tag + name).getBytes(UTF_8);
    }

    private byte[] keyOf(HubEntry entry) {
        return key(this == DELETED ? Long.toString(entry.getNumber()) : entry.getName());
    }
}
