package io.lazuli.storage.partition.blob;

/**
 * One change of a blob's current state. Tags, tiers, leases, snapshots and uncommitted blocks are no such changes.
 *
 * @param etag after the change, in quotation marks; empty if the blob was deleted
 * @param lengthBytes after the change; 0 if the blob was deleted
 * @param dateMillis when it was made, by the cloud's clock
 * @param attribution null if the change has none
 */
public record BlobChange(String name, Kind kind, String etag, long lengthBytes, long dateMillis, Attribution attribution) {

    public BlobChange(String name, Kind kind, String etag, long lengthBytes, long dateMillis) {
        this(name, kind, etag, lengthBytes, dateMillis, null);
    }

    public enum Kind {
        /** The blob is new, or has other bytes. */
        WRITTEN,
        /** Only its metadata, headers or seal have changed. */
        PROPERTIES,
        /** It is the destination of a copy that is pending or has failed, so its bytes are not usable. */
        INCOMPLETE,
        DELETED
    }
}
