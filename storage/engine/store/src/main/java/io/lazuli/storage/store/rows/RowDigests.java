package io.lazuli.storage.store.rows;

import io.lazuli.storage.model.PartitionId;
import io.lazuli.storage.model.PartitionKind;
import io.lazuli.storage.store.Row;
import io.lazuli.storage.store.RowPage;
import io.lazuli.storage.store.format.PartitionPrefix;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.LongConsumer;

/**
 * The digest of all rows of one replica, as of an entry that claims the reserved {@link #partition}. Only the newest is kept, in
 * memory. Any thread may use it.
 */
public final class RowDigests {

    /** The answer while the entry is not applied yet, or its digest is being computed. */
    public static final String PENDING = "pending";
    /** The answer of a replica that will never have this digest. */
    public static final String NONE = "none";
    static final PartitionPrefix PREFIX = PartitionPrefix.of(partition(0));

    private static final String QUESTION = "digest ";
    private static final byte[] END = {(byte) 0xFF};
    private static final int PAGE_ROWS = 4096;
    private static final int PAGE_BYTES = 1 << 20;

    private record Round(long index, String digest) {}

    private final RowDatabase database;
    private volatile Round newest = new Round(0, NONE);

    RowDigests(RowDatabase database) {
        this.database = database;
    }

    public static PartitionId partition(int group) {
        return new PartitionId(group, PartitionKind.MAP, "digests");
    }

    public static String question(long index) {
        return QUESTION + index;
    }

    /** Whether an answer is a digest. */
    public static boolean isDigest(String answer) {
        return answer.matches("[0-9a-f]{64}");
    }

    /** To be called when the database has exactly the entries up to that index. */
    synchronized void begin(long index) {
        database.keepForDigest(index);
        newest = new Round(index, PENDING);
    }

    /** 0 before the first. */
    public long newestIndex() {
        return newest.index();
    }

    String answer(String question, long appliedIndex) {
        long index = question.startsWith(QUESTION) ? Long.parseLong(question.substring(QUESTION.length())) : -1;
        Round round = newest;
        // The entry counts as applied a moment before its round begins.
        return index == round.index() ? round.digest() : index >= appliedIndex ? PENDING : NONE;
    }

    /**
     * Reads all rows; blocks.
     *
     * @return empty if the rows of that index are kept no more
     */
    public Optional<String> compute(long index, LongConsumer pace) {
        Optional<String> digest = Optional.empty();
        try {
            digest = hash(index, pace);
            return digest;
        } finally {
            finish(new Round(index, digest.orElse(NONE)));
        }
    }

    private synchronized void finish(Round round) {
        if (newest.index() == round.index()) {
            database.releaseDigest(round.index());
            newest = round;
        }
    }

    private Optional<String> hash(long index, LongConsumer pace) {
        MessageDigest digest = sha256();
        for (byte[] from = new byte[0]; from != null; ) {
            Optional<RowPage> page = database.scanForDigest(index, from, END, PAGE_ROWS, PAGE_BYTES);
            if (page.isEmpty()) {
                return Optional.empty();
            }
            long bytes = 0;
            for (Row row : page.get().rows()) {
                digest.update(ByteBuffer.allocate(2 * Integer.BYTES).putInt(row.key().length).putInt(row.value().length).flip());
                digest.update(row.key());
                digest.update(row.value());
                bytes += row.key().length + row.value().length;
            }
            pace.accept(bytes);
            from = page.get().next();
        }
        return Optional.of(HexFormat.of().formatHex(digest.digest()));
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("each JDK has SHA-256", e);
        }
    }
}
