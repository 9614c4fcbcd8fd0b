package io.lazuli.volume.snapshot;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the {@link ExtendedAttributes} of one tree in a file, so that the heap has only a {@link Ref} for each inode. The file is
 * made at the first use and has no name, so it ends with the spool or the process. One thread at a time may use it.
 */
final class AttributeSpool implements AutoCloseable {

    /** The digest and the place of one inode's attributes. It takes 40 bytes. */
    static final class Ref {

        static final Ref NONE = new Ref(0, 0, 0, 0);

        private final long hashHigh;
        private final long hashLow;
        private final int lengthBytes;
        private int offset;
        /** Why the spool lacks the attributes; null if it has them. */
        private String problem;

        private Ref(long hashHigh, long hashLow, int lengthBytes, int offset) {
            this.hashHigh = hashHigh;
            this.hashLow = hashLow;
            this.lengthBytes = lengthBytes;
            this.offset = offset;
        }

        /** Stands for attributes that no snapshot can have now. It matches none. */
        static Ref missing(String problem) {
            Ref ref = new Ref(0, 0, 0, 0);
            // A million inodes may have the same problem.
            ref.problem = problem.intern();
            return ref;
        }

        boolean isEmpty() {
            return this == NONE;
        }

        boolean isMissing() {
            return problem != null;
        }

        String problem() {
            return problem;
        }

        /** Of the stored form; 0 if it is missing. */
        int lengthBytes() {
            return isMissing() ? 0 : lengthBytes;
        }

        boolean matches(ExtendedAttributes attributes) {
            if (isEmpty() || attributes.isEmpty()) {
                return isEmpty() && attributes.isEmpty();
            }
            return lengthBytes() == attributes.storedBytes() && hasDigestOf(attributes.storedForm());
        }

        private boolean hasDigestOf(byte[] bytes) {
            Chunk digest = Chunk.of(0, bytes, 0, bytes.length);
            return digest.hashHigh() == hashHigh && digest.hashLow() == hashLow;
        }
    }

    /** Replaced values may take this much of the file, and half as much as the live ones on top. */
    static final int TOLERATED_GARBAGE_BYTES = 1 << 20;

    private static final Logger LOG = LoggerFactory.getLogger(AttributeSpool.class);
    /** It leaves room for {@link Limits#MAX_ALL_ATTRIBUTES_BYTES} and the garbage. */
    private static final int CAPACITY_BYTES = Integer.MAX_VALUE;
    private static final String UNREADABLE = "the node cannot read its copy of a file's extended attributes";

    private final Path directory;
    /** Null until the first use. */
    private RandomAccessFile file;
    private int endOffset;
    /** As of the last {@link #compact}. */
    private long liveBytes;

    /** @param directory on whose file system the file lies */
    AttributeSpool(Path directory) {
        this.directory = directory;
    }

    /** @throws Limits.ExceededException if the spool is full */
    Ref put(ExtendedAttributes attributes) throws IOException {
        if (attributes.isEmpty()) {
            return Ref.NONE;
        }
        byte[] bytes = attributes.storedForm();
        if (bytes.length > CAPACITY_BYTES - endOffset) {
            throw Limits.tooManyAttributes();
        }
        Chunk digest = Chunk.of(0, bytes, 0, bytes.length);
        return new Ref(digest.hashHigh(), digest.hashLow(), bytes.length, append(bytes));
    }

    /** After a failure the reference is missing, so that the next capture reads the inode again. */
    ExtendedAttributes get(Ref ref) throws IOException {
        if (ref.isEmpty()) {
            return ExtendedAttributes.NONE;
        }
        if (ref.isMissing()) {
            throw new IOException(ref.problem);
        }
        try {
            byte[] bytes = new byte[ref.lengthBytes];
            file.seek(ref.offset);
            file.readFully(bytes);
            if (!ref.hasDigestOf(bytes)) {
                throw new IOException("a checksum is wrong");
            }
            return ExtendedAttributes.ofStoredForm(bytes);
        } catch (IOException e) {
            ref.problem = UNREADABLE;
            throw new IOException(UNREADABLE + ": " + e.getMessage(), e);
        }
    }

    /** Whether it has grown so much since the last {@link #compact} that another may be worth its cost. */
    boolean mayHaveMuchGarbage() {
        return endOffset > liveBytes + liveBytes / 2 + TOLERATED_GARBAGE_BYTES;
    }

    /**
     * Shrinks the file in place if it has much garbage. What it cannot move is missing afterwards.
     *
     * @param live all references that are still in use, each once
     */
    void compact(List<Ref> live) {
        liveBytes = live.stream().mapToLong(Ref::lengthBytes).sum();
        if (!mayHaveMuchGarbage()) {
            return;
        }
        List<Ref> ordered = live.stream().filter(ref -> ref.lengthBytes() > 0)
                .sorted(Comparator.comparingInt(ref -> ref.offset)).toList();
        endOffset = 0;
        int moved = 0;
        try {
            for (Ref ref : ordered) {
                ref.offset = append(get(ref).storedForm());
                moved++;
            }
            file.setLength(endOffset);
        } catch (IOException e) {
            LOG.warn("Extended attributes are read again, because their spool in {} has failed: {}", directory, e.toString());
            ordered.subList(moved, ordered.size()).forEach(ref -> ref.problem = UNREADABLE);
        }
    }

    long lengthBytes() throws IOException {
        return file == null ? 0 : file.length();
    }

    /** Returns the offset. */
    private int append(byte[] bytes) throws IOException {
        if (file == null) {
            Path path = Files.createTempFile(directory, "attributes-", ".spool");
            try {
                // An interrupt would close a channel.
                file = new RandomAccessFile(path.toFile(), "rw");
            } finally {
                Files.delete(path);
            }
        }
        file.seek(endOffset);
        file.write(bytes);
        endOffset += bytes.length;
        return endOffset - bytes.length;
    }

    @Override
    public void close() {
        try {
            if (file != null) {
                file.close();
            }
        } catch (IOException e) {
            LOG.warn("The spool of extended attributes in {} cannot be closed: {}", directory, e.toString());
        }
    }
}
