package io.lazuli.storage.store.raft.transport;

/**
 * Whether the disk has room for entries. A log that cannot be written stops its replica until that is opened again, so
 * an entry that may not fit is refused before; votes, heartbeats and reads go on. Any thread may ask; it must not
 * block.
 */
@FunctionalInterface
public interface LogSpaceGuard {

    LogSpaceGuard UNLIMITED = entryBytes -> true;

    boolean hasRoomFor(long entryBytes);
}
