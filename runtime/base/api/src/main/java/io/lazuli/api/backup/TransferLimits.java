package io.lazuli.api.backup;

import java.time.Duration;

/** Bounds of what travels between a cloud and a backup. */
public final class TransferLimits {

    /** Of the JSON of one item or entry. */
    public static final int MAX_ENTRY_BYTES = 8 << 20;
    public static final int MAX_CONTENTS_PER_ENTRY = 4096;
    /** A page or a batch ends with the entry that brings its JSON to about this size. */
    public static final int BATCH_BYTES = 1 << 20;
    public static final int MAX_BATCH_ENTRIES = 1000;
    /** Of one read of a content. */
    public static final int MAX_READ_BYTES = 1 << 20;
    /** A checkpoint that is not renewed for this long is given up. */
    public static final Duration CHECKPOINT_LEASE = Duration.ofMinutes(5);
    /** How long after its upload a content may be named by entries. A cloud that allows less says that the import is gone. */
    public static final Duration MAX_CONTENT_AGE = Duration.ofHours(6);

    private TransferLimits() {}
}
