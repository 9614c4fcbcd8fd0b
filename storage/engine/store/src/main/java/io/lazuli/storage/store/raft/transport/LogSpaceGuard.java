package io.lazuli.storage.store.raft.transport;

/**
 * Checks that the disk has space for log entries. A failed write stops the replica until it is reopened, so an entry that may
 * not fit is refused first. Votes, heartbeats and reads go on. It must be thread-safe, and must not block.
 */
@FunctionalInterface
public interface LogSpaceGuard {

    LogSpaceGuard UNLIMITED = entryBytes -> true;

    boolean hasRoomFor(long entryBytes);
}
