package io.lazuli.backup;

/**
 * How far a run is. It is reported at most about once in a second, from any thread, one call at a time.
 *
 * @param activity for a person, such as {@code table shop/orders} or {@code taking a checkpoint}
 * @param totalBytes 0 if it is not known
 */
public record Progress(String activity, long doneBytes, long totalBytes) {}
