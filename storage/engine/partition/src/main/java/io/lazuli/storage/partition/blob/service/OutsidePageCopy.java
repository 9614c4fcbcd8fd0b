package io.lazuli.storage.partition.blob.service;

import io.lazuli.kernel.Failures;
import io.lazuli.storage.model.ChunkRun;
import io.lazuli.storage.model.StorageErrorCode;
import io.lazuli.storage.model.StorageException;
import io.lazuli.storage.partition.blob.CopyOrigin;
import io.lazuli.storage.partition.blob.NewContent;
import io.lazuli.storage.partition.blob.OutsideSources;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * A copy of a page blob from outside of this cloud, written in stretches. Stretches of zeroes take no space. After a break it
 * goes on as an {@link OutsideCopy} does. One call at a time.
 */
final class OutsidePageCopy implements CopyWork {

    private static final int STRETCH_BYTES = ChunkRun.CHUNK_BYTES;
    private static final CompletionStage<Void> DONE = CompletableFuture.completedStage(null);

    private final OutsideSources sources;
    private final CopyOrigin.Elsewhere origin;
    private final CopyTarget target;
    private volatile long writtenBytes;

    OutsidePageCopy(OutsideSources sources, CopyOrigin.Elsewhere origin, CopyTarget target) {
        this.sources = sources;
        this.origin = origin;
        this.target = target;
    }

    @Override
    public CompletionStage<Void> make() {
        CompletionStage<Void> read = writtenBytes == origin.lengthBytes()
                ? DONE
                : OutsideCopy.open(sources, origin, origin.etag() == null ? 0 : writtenBytes).thenCompose(this::read);
        return read.thenCompose(all -> target.end(List.of()));
    }

    @Override
    public long doneBytes() {
        return writtenBytes;
    }

    /** Ends only when no write is under way, also if the source breaks off. */
    private CompletionStage<Void> read(OutsideSources.Opened opened) {
        writtenBytes = opened.offset();
        Stretches stretches = new Stretches(opened.lengthBytes());
        return opened.pipeTo(stretches).handle((all, failure) -> failure).thenCompose(failure -> stretches.writes.thenRun(() -> {
            if (failure != null) {
                throw Failures.unchecked(failure);
            }
            if (writtenBytes != origin.lengthBytes()) {
                throw new StorageException(StorageErrorCode.CANNOT_VERIFY_COPY_SOURCE);
            }
        }));
    }

    /** Cuts one answer of the source into stretches, and writes one after the other. */
    private final class Stretches implements OutsideSources.Sink {

        private long missingBytes;
        private ByteBuffer filling = ByteBuffer.allocate(STRETCH_BYTES);
        private volatile CompletionStage<Void> writes = DONE;

        private Stretches(long lengthBytes) {
            this.missingBytes = lengthBytes;
        }

        @Override
        public CompletionStage<Void> write(ByteBuffer part) {
            CompletionStage<Void> all = writes;
            boolean mustWait = target.isReportDue();
            if (mustWait) {
                all = all.thenCompose(before -> target.report(writtenBytes));
            }
            while (part.hasRemaining()) {
                int bytes = Math.min(part.remaining(), filling.remaining());
                filling.put(part.slice(part.position(), bytes));
                part.position(part.position() + bytes);
                missingBytes -= bytes;
                if (!filling.hasRemaining() || missingBytes == 0) {
                    ByteBuffer full = filling.flip();
                    filling = ByteBuffer.allocate(STRETCH_BYTES);
                    all = all.thenCompose(before -> writeStretch(full));
                    mustWait = true;
                }
            }
            writes = all;
            return mustWait ? all : null;
        }
    }

    private CompletionStage<Void> writeStretch(ByteBuffer stretch) {
        long offset = writtenBytes;
        int bytes = stretch.remaining();
        CompletionStage<Void> written = DONE;
        if (!isZero(stretch)) {
            written = store(stretch).thenCompose(run -> target.writePages(offset, bytes, run));
        } else if (origin.etag() == null) {
            // A former attempt may have read other bytes here.
            written = target.writePages(offset, bytes, null);
        }
        return written.thenRun(() -> writtenBytes = offset + bytes);
    }

    private CompletionStage<ChunkRun> store(ByteBuffer stretch) {
        return target.upload(stretch.remaining()).thenCompose(upload -> {
            CompletionStage<Void> room = upload.write(stretch);
            return (room == null ? DONE : room).thenCompose(taken -> upload.end()).whenComplete((received, failure) -> {
                if (failure != null) {
                    upload.abandon();
                }
            });
        }).thenApply(received -> ((NewContent.Stored) received.content()).run());
    }

    private static boolean isZero(ByteBuffer stretch) {
        for (int i = 0; i < stretch.limit(); i++) {
            if (stretch.get(i) != 0) {
                return false;
            }
        }
        return true;
    }
}
