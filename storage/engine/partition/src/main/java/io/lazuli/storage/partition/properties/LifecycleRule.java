package io.lazuli.storage.partition.properties;

import io.lazuli.kernel.wire.WireMessage;
import java.util.List;
import java.util.Map;

/**
 * What becomes of an account's blobs with age, without anybody asking. Source: "Configure a lifecycle management policy".
 *
 * @param prefixes beginnings of {@code container/blob}, one of which must match; none: all blobs
 * @param kinds of blobs that it is for
 * @param baseBlob, snapshot, version what becomes of current states, snapshots and former versions
 * @param tags that a state must have, all of them, with these values
 * @param baseBlobByCreation what becomes of current states, counted from their creation
 */
public record LifecycleRule(
        String name, boolean enabled, List<String> prefixes, List<BlobKind> kinds, Ages baseBlob, Ages snapshot, Ages version,
        Map<String, String> tags, Ages baseBlobByCreation) implements WireMessage {

    /** How many an account can have. */
    public static final int MAX_RULES = 100;
    public static final int MAX_PREFIXES = 10;
    public static final int MAX_NAME_CHARS = 256;

    public LifecycleRule {
        prefixes = List.copyOf(prefixes);
        kinds = List.copyOf(kinds);
        tags = Map.copyOf(tags);
        // Messages of older nodes lack it.
        baseBlobByCreation = baseBlobByCreation == null ? Ages.NEVER : baseBlobByCreation;
    }

    public LifecycleRule(
            String name, boolean enabled, List<String> prefixes, List<BlobKind> kinds, Ages baseBlob, Ages snapshot, Ages version) {
        this(name, enabled, prefixes, kinds, baseBlob, snapshot, version, Map.of(), Ages.NEVER);
    }

    /** Such a rule must not be set below {@code FormatLevel.UPDATES}: an older node would drop its tags and delete too much. */
    public boolean usesTagsOrCreation() {
        return !tags.isEmpty() || !baseBlobByCreation.equals(Ages.NEVER);
    }

    /** More than so many days after its last change (of a snapshot or version: after it was made); null: never. */
    public record Ages(Integer toCoolDays, Integer toColdDays, Integer toArchiveDays, Integer deleteDays) implements WireMessage {

        public static final Ages NEVER = new Ages(null, null, null, null);
    }
}
