package io.lazuli.storage.partition.transfer;

import io.lazuli.kernel.Blocking;
import io.lazuli.storage.chunk.ChunkBuffer;
import io.lazuli.storage.chunk.ChunkStore;
import io.lazuli.storage.model.ChunkRun;
import io.lazuli.storage.partition.blob.NewContent;
import io.lazuli.storage.partition.blob.service.ContentUpload;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletionStage;

/**
 * Reads and writes runs that belong to no request of a client, within the chunk store's memory and time limits. All methods
 * block, and fail as {@link ChunkStore} does.
 */
public final class RunStreams {

    private static final int PART_BYTES = 64 << 10;

    private RunStreams() {}

    /** The bytes from {@code offset} to the end of its chunk. */
    public static byte[] read(ChunkStore chunks, ChunkRun run, long offset) {
        if (offset < 0 || offset >= run.lengthBytes()) {
            throw new IllegalArgumentException("offset " + offset + " in a run of " + run.lengthBytes() + " bytes");
        }
        int wanted = (int) Math.min(run.lengthBytes() - offset, ChunkRun.CHUNK_BYTES - offset % ChunkRun.CHUNK_BYTES);
        ChunkBuffer buffer = Blocking.await(chunks.read(run, offset, wanted));
        try {
            if (buffer.bytes().remaining() != wanted) {
                throw new IllegalStateException(wanted + " bytes at " + offset + " of " + run + " were "
                        + buffer.bytes().remaining());
            }
            byte[] bytes = new byte[wanted];
            buffer.bytes().get(bytes);
            return bytes;
        } finally {
            buffer.release();
        }
    }

    /**
     * A new run of the next {@code lengthBytes} of the stream, 1 or more. It is on disk on a majority of the group.
     *
     * @throws EOFException if the stream ends before
     */
    static ChunkRun write(ChunkStore chunks, int group, long lengthBytes, InputStream bytes) throws IOException {
        if (lengthBytes < 1) {
            throw new IllegalArgumentException("a run of " + lengthBytes + " bytes");
        }
        ContentUpload upload = new ContentUpload(chunks, group, lengthBytes, false, false, Runnable::run);
        boolean ended = false;
        try {
            byte[] part = new byte[(int) Math.min(PART_BYTES, lengthBytes)];
            long left = lengthBytes;
            while (left > 0) {
                int read = bytes.readNBytes(part, 0, (int) Math.min(part.length, left));
                if (read == 0) {
                    throw new EOFException("a content of " + lengthBytes + " bytes ends after " + (lengthBytes - left));
                }
                CompletionStage<Void> room = upload.write(ByteBuffer.wrap(part, 0, read));
                if (room != null) {
                    Blocking.await(room);
                }
                left -= read;
            }
            ChunkRun run = ((NewContent.Stored) Blocking.await(upload.end()).content()).run();
            ended = true;
            return run;
        } finally {
            if (!ended) {
                upload.abandon();
            }
        }
    }
}
