package io.lazuli.storage.partition.blob;

import java.util.List;

/**
 * An answer to a {@link ChangeQuery}.
 *
 * @param cursor stands behind these changes; text of the Base64 alphabet for URLs
 * @param more whether further changes are known already; the page may be empty all the same
 */
public record ChangePage(List<BlobChange> changes, String cursor, boolean more) {}
