package io.lazuli.api.backup;

/**
 * Bulk bytes that an entry names. The same id means the same bytes for ever, in all clouds.
 *
 * @param id 1 to 100 characters of {@code a-z}, {@code 0-9} and {@code -}
 * @param lengthBytes 1 or more
 */
public record Content(String id, long lengthBytes) {}
