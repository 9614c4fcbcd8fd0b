package io.lazuli.fabric.volume;

/**
 * The content of a snapshot. Several snapshots may have the same.
 *
 * @param reference says where the tree is in the volume's packs
 * @param entries files, directories and links, without the top
 * @param lengthBytes the sum of the files' lengths
 */
public record SnapshotRoot(String reference, long entries, long lengthBytes) {}
