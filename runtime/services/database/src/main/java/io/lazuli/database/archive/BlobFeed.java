package io.lazuli.database.archive;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.LongConsumer;

/** The contents of an archive's blobs, one after the other. The next ones are fetched and unpacked ahead. One thread reads. */
final class BlobFeed extends InputStream {

    private static final int READ_AHEAD_BLOBS = 3;

    private final ArchiveContext archiveContext;
    private final String archive;
    private final Iterator<String> names;
    private final LongConsumer progress;
    private final Deque<Future<byte[]>> ahead = new ArrayDeque<>();
    private ByteBuffer present = ByteBuffer.allocate(0);

    /** @param progress is told the unpacked length of each blob */
    BlobFeed(ArchiveContext archiveContext, String archive, List<String> names, LongConsumer progress) {
        this.archiveContext = archiveContext;
        this.archive = archive;
        this.names = names.iterator();
        this.progress = progress;
    }

    /** The next blob as a whole. It is empty after the last. */
    Optional<byte[]> next() throws IOException {
        while (ahead.size() < READ_AHEAD_BLOBS && names.hasNext()) {
            String name = names.next();
            ahead.add(archiveContext.threads().submit(() -> archiveContext.store().get(archive, name)));
        }
        try {
            Optional<byte[]> bytes = ahead.isEmpty() ? Optional.empty() : Optional.of(ahead.remove().get());
            bytes.ifPresent(blob -> progress.accept(blob.length));
            return bytes;
        } catch (ExecutionException e) {
            throw new IOException(ArchiveContext.words(e), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the restore was stopped");
        }
    }

    @Override
    public int read() throws IOException {
        return fill() ? Byte.toUnsignedInt(present.get()) : -1;
    }

    @Override
    public int read(byte[] target, int offset, int maxLength) throws IOException {
        if (maxLength > 0 && !fill()) {
            return -1;
        }
        int length = Math.min(maxLength, present.remaining());
        present.get(target, offset, length);
        return length;
    }

    @Override
    public void close() {
        ahead.forEach(fetch -> fetch.cancel(true));
    }

    private boolean fill() throws IOException {
        if (!present.hasRemaining()) {
            present = next().map(ByteBuffer::wrap).orElse(present);
        }
        return present.hasRemaining();
    }
}
