package io.lazuli.storage.store.disk;

/**
 * Why a node's disk counts as sick.
 *
 * @param what a clause, for example {@code writes take more than 2 seconds}
 * @param sinceMillis when that was noticed, by the machine's clock
 */
public record DiskTrouble(String what, long sinceMillis) {}
