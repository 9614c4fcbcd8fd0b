package io.lazuli.samples.teamsite.documents;

import java.util.function.BooleanSupplier;

/** How a document's file differs from what the catalog knows of it. */
enum Change {
    NONE,
    /** It has the same bytes, and other metadata or another id. */
    TOUCHED,
    REWRITTEN;

    /** @param replaced whether a version shows that the known content was replaced; it is asked only if nothing else tells */
    static Change between(Document known, Blob now, BooleanSupplier replaced) {
        if (!now.isWhole()) {
            return NONE;
        }
        if (!hasSameContent(known, now, replaced)) {
            return REWRITTEN;
        }
        return known.etag().equals(now.etag()) && now.isFileOf(known) ? NONE : TOUCHED;
    }

    private static boolean hasSameContent(Document known, Blob now, BooleanSupplier replaced) {
        if (known.etag().equals(now.etag())) {
            return true;
        }
        if (known.size() != now.size()) {
            return false;
        }
        if (!known.md5().isEmpty() && !now.md5().isEmpty()) {
            return known.md5().equals(now.md5());
        }
        // A blob is older than the catalog's entry after a restore.
        return !now.writtenAt().isBefore(known.writtenAt().toInstant()) && !replaced.getAsBoolean();
    }
}
