package io.lazuli.storage.store.raft;

import io.lazuli.storage.store.raft.StoredLog.Position;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * What a replica's disk has at least, kept apart from its log and vote so that their loss can be noticed. Big-endian:
 *
 * <pre>
 * version(1)=1 sequence(8) incarnation(4) term(8) vote(4) synced:position committed:position crc32c(4)
 * position := term(8) index(8)
 * </pre>
 *
 * @param sequence grows with each change
 * @param vote the checksum of the name of the voter that was chosen in {@code term}, or {@link #NO_VOTE}
 * @param synced the last entry that the log has synced
 * @param committed the last entry that was applied. A leader may apply an entry before its own log has it
 */
public record LogMark(long sequence, int incarnation, long term, int vote, Position synced, Position committed) {

    static final int NO_VOTE = 0;
    static final Position NOTHING = new Position(0, 0);
    static final int BYTES = 1 + 6 * Long.BYTES + 3 * Integer.BYTES;
    private static final byte VERSION = 1;

    LogMark withVote(long newTerm, int newVote) {
        return new LogMark(sequence + 1, incarnation, newTerm, newVote, synced, committed);
    }

    LogMark withSynced(Position last) {
        return new LogMark(sequence + 1, incarnation, term, vote, last, committed);
    }

    /** Changes nothing if a later entry is known to be committed. */
    LogMark withCommitted(Position applied) {
        return applied.index() > committed.index() ? new LogMark(sequence + 1, incarnation, term, vote, synced, applied) : this;
    }

    byte[] encode() {
        ByteBuffer target = ByteBuffer.allocate(BYTES)
                .put(VERSION).putLong(sequence).putInt(incarnation).putLong(term).putInt(vote)
                .putLong(synced.term()).putLong(synced.index()).putLong(committed.term()).putLong(committed.index());
        return target.putInt(checksum(target.array(), 0)).array();
    }

    /** Empty if there is no whole mark at that offset. */
    static Optional<LogMark> decode(byte[] bytes, int offset) {
        if (bytes.length < offset + BYTES) {
            return Optional.empty();
        }
        ByteBuffer source = ByteBuffer.wrap(bytes, offset, BYTES);
        if (source.get() != VERSION || source.getInt(offset + BYTES - Integer.BYTES) != checksum(bytes, offset)) {
            return Optional.empty();
        }
        return Optional.of(new LogMark(source.getLong(), source.getInt(), source.getLong(), source.getInt(),
                new Position(source.getLong(), source.getLong()), new Position(source.getLong(), source.getLong())));
    }

    private static int checksum(byte[] bytes, int offset) {
        CRC32C checksum = new CRC32C();
        checksum.update(bytes, offset, BYTES - Integer.BYTES);
        return (int) checksum.getValue();
    }
}
