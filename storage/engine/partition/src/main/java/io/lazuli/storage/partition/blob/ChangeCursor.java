package io.lazuli.storage.partition.blob;

import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * How far a client has read each log of a container. It names logs by id, because an anchor is a blob's name, which the client
 * may not be allowed to see. A log that it does not name is read from its first remaining entry.
 *
 * <pre>
 * version(1)=1 unnamedTrimmed(8) {id(8) sequence(8) checksum(4)}… CRC32C(4)       in Base64 for URLs
 * </pre>
 *
 * @param positions by the id of the log; the container's first log is always among them
 * @param unnamedTrimmed how many entries the logs had lost that are left out because they are empty. If unnamed logs have lost
 *     more later, the client has missed some
 */
public record ChangeCursor(Map<Long, LogPosition> positions, long unnamedTrimmed) {

    private static final byte VERSION = 1;
    private static final int FRAME_BYTES = 1 + Long.BYTES + Integer.BYTES;
    private static final int LOG_BYTES = 2 * Long.BYTES + Integer.BYTES;

    /** Behind all changes so far. */
    public static ChangeCursor atEndOf(List<LogHead> heads) {
        return of(heads, LogHead::last);
    }

    static ChangeCursor of(List<LogHead> heads, Function<LogHead, LogPosition> positionOf) {
        Map<Long, LogPosition> positions = new LinkedHashMap<>();
        long unnamedTrimmed = 0;
        for (LogHead head : heads) {
            if (head.hasEntries() || head.anchor().equals(ChangeRows.FIRST_ANCHOR)) {
                positions.put(head.id(), positionOf.apply(head));
            } else {
                unnamedTrimmed += head.trimmed().sequence();
            }
        }
        return new ChangeCursor(positions, unnamedTrimmed);
    }

    public LogPosition positionIn(LogHead log) {
        return positions.getOrDefault(log.id(), log.trimmed());
    }

    /**
     * Checks what the heads can tell. A position between two entries is checked when the next entry is read.
     *
     * @throws StorageException CursorOfOtherHistory, CursorExpired
     */
    public void check(List<LogHead> heads) {
        int named = 0;
        long trimmed = 0;
        boolean expired = false;
        for (LogHead head : heads) {
            LogPosition at = positions.get(head.id());
            if (at == null) {
                trimmed += head.trimmed().sequence();
                continue;
            }
            if (at.sequence() > head.last().sequence() || contradicts(at, head.last()) || contradicts(at, head.trimmed())) {
                throw new StorageException(StorageErrorCode.CURSOR_OF_OTHER_HISTORY);
            }
            named++;
            expired |= at.sequence() < head.trimmed().sequence();
        }
        if (named < positions.size() || trimmed < unnamedTrimmed) {
            throw new StorageException(StorageErrorCode.CURSOR_OF_OTHER_HISTORY);
        }
        if (expired || trimmed > unnamedTrimmed) {
            throw new StorageException(StorageErrorCode.CURSOR_EXPIRED);
        }
    }

    private static boolean contradicts(LogPosition one, LogPosition other) {
        return one.sequence() == other.sequence() && one.checksum() != other.checksum();
    }

    public String text() {
        ByteBuffer out = ByteBuffer.allocate(FRAME_BYTES + positions.size() * LOG_BYTES).put(VERSION).putLong(unnamedTrimmed);
        positions.forEach((id, at) -> out.putLong(id).putLong(at.sequence()).putInt(at.checksum()));
        return Base64.getUrlEncoder().withoutPadding().encodeToString(out.putInt(checksumOf(out.array())).array());
    }

    /** @throws StorageException InvalidCursor, also if the text was cut or altered by accident */
    public static ChangeCursor parse(String text) {
        byte[] bytes;
        try {
            bytes = Base64.getUrlDecoder().decode(text);
        } catch (IllegalArgumentException e) {
            throw new StorageException(StorageErrorCode.INVALID_CURSOR);
        }
        ByteBuffer in = ByteBuffer.wrap(bytes);
        if (bytes.length <= FRAME_BYTES || (bytes.length - FRAME_BYTES) % LOG_BYTES != 0 || in.get() != VERSION
                || in.getInt(bytes.length - Integer.BYTES) != checksumOf(bytes)) {
            throw new StorageException(StorageErrorCode.INVALID_CURSOR);
        }
        long unnamedTrimmed = in.getLong();
        Map<Long, LogPosition> positions = new LinkedHashMap<>();
        while (in.remaining() > Integer.BYTES) {
            positions.put(in.getLong(), new LogPosition(in.getLong(), in.getInt()));
        }
        return new ChangeCursor(positions, unnamedTrimmed);
    }

    private static int checksumOf(byte[] framed) {
        return LogEntry.checksumOf(Arrays.copyOf(framed, framed.length - Integer.BYTES));
    }
}
