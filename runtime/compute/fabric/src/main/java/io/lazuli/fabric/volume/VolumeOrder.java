package io.lazuli.fabric.volume;

import java.util.Optional;

/**
 * A person's request that waits for the volume's holder. It is done when a snapshot has its id.
 *
 * @param content to restore; empty to take a snapshot
 * @param note of the resulting snapshot
 */
public record VolumeOrder(String requestId, long atMillis, Optional<SnapshotRoot> content, String note) {}
