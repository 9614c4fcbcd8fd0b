package io.lazuli.storage.partition.blob;

import io.lazuli.kernel.wire.WireMessage;
import io.lazuli.storage.partition.properties.AccessTier;
import java.util.Map;

/**
 * What is said of a blob by whoever writes it whole.
 *
 * @param metadata in the case in which it was given; names compare without it
 * @param tags null if none were said
 * @param tier null for that of the blob that is overwritten, or else the account's default, which is Hot
 * @param immutability null if none was said
 */
public record BlobDraft(
        BlobHeaders headers, Map<String, String> metadata, Map<String, String> tags, AccessTier tier, ImmutabilityPolicy immutability,
        boolean legalHold) implements WireMessage {

    /** Whether a tier is asked for in which blobs can be read. Only such a copy may have an archived source. */
    public boolean namesOnlineTier() {
        return tier != null && tier != AccessTier.ARCHIVE;
    }

    /** Whether the blob is to be immutable from the beginning. */
    public boolean protects() {
        return immutability != null || legalHold;
    }
}
