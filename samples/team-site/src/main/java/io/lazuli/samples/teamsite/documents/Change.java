package io.lazuli.samples.teamsite.documents;

import java.util.Optional;
import java.util.function.BooleanSupplier;

/** How a blob differs from what the catalog knows of it. */
enum Change {
    NONE,
    /** Only its metadata is another. */
    TOUCHED,
    ADDED,
    REWRITTEN,
    /** It has come back from the bin as it was. */
    RETURNED,
    DELETED;

    /** @param replaced whether a version shows that the known content was replaced; it is asked only if nothing else tells */
    static Change between(Optional<Document> known, Optional<Blob> now, BooleanSupplier replaced) {
        if (now.isEmpty()) {
            return known.filter(document -> !document.deleted()).isPresent() ? DELETED : NONE;
        }
        if (!now.get().isWhole()) {
            return NONE;
        }
        if (known.isEmpty()) {
            return ADDED;
        }
        boolean same = hasSameContent(known.get(), now.get(), replaced);
        if (known.get().deleted()) {
            return same ? RETURNED : ADDED;
        }
        return !same ? REWRITTEN : known.get().etag().equals(now.get().etag()) ? NONE : TOUCHED;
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
