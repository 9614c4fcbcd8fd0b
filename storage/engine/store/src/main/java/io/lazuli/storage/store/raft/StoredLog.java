package io.lazuli.storage.store.raft;

import java.nio.ByteBuffer;

/** What the readers of a stored log have in common. */
public final class StoredLog {

    /** Of an entry; ordered as an election orders logs. */
    public record Position(long term, long index) implements Comparable<Position> {

        @Override
        public int compareTo(Position other) {
            return term == other.term ? Long.compare(index, other.index) : Long.compare(term, other.term);
        }
    }

    /** Is given the entries that are for the state machine. */
    public interface EntryReader {
        void entry(long index, ByteBuffer data);
    }

    private StoredLog() {}
}
