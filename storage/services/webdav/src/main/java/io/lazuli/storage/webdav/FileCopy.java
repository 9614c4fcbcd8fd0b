package io.lazuli.storage.webdav;

import static io.lazuli.kernel.Blocking.await;

import io.lazuli.kernel.Blocking;
import io.lazuli.kernel.pacing.Backoff;
import io.lazuli.storage.chunk.ChunkBuffer;
import io.lazuli.storage.partition.blob.BlobConditions;
import io.lazuli.storage.partition.blob.BlobDraft;
import io.lazuli.storage.partition.blob.BlobLimits;
import io.lazuli.storage.partition.blob.BlobService;
import io.lazuli.storage.partition.blob.BlobService.OpenBlob;
import io.lazuli.storage.partition.blob.BlobService.Received;
import io.lazuli.storage.partition.blob.BlobSource;
import io.lazuli.storage.partition.blob.BlobState;
import io.lazuli.storage.partition.blob.BlobTarget;
import io.lazuli.storage.protocol.http.Progress;
import java.time.Duration;
import java.util.concurrent.CompletionStage;

/**
 * Copies one blob inside the cloud, as it was seen. It blocks.
 *
 * @param move whether the copy takes the place of the source
 */
record FileCopy(Drive drive, DavPath from, BlobState source, DavPath to, boolean move, Progress progress) {

    private static final Backoff POLLS = Backoff.exponential(20, 1_000);
    /** Longer than it takes another node to take up a copy. */
    private static final int MAX_POLLS_WITHOUT_PROGRESS = 600;
    /** What one look at a pending copy counts for the pace that a lasting request must keep. */
    private static final int POLL_BYTES = 64 << 10;

    /**
     * A copy by the storage service shares chunks where it can and keeps blocks, but it empties its destination first. So it is
     * used only where there is nothing to lose. Returns the finished copy.
     */
    BlobState make(BlobConditions conditions) {
        return conditions.ifMatch() == null ? toNewBlob(conditions) : overExistingBlob(conditions);
    }

    /** Only owners may read and write tags. So they stay with a file, and do not spread. */
    private BlobDraft draft() {
        return new BlobDraft(source.headers(), source.metadata(), move && from.sharesContainerWith(to) ? source.tags() : null,
                move && !source.tierInferred() ? source.tier() : null, null, false);
    }

    private BlobState toNewBlob(BlobConditions absent) {
        // Whoever may read the destination sees this address, so that of a move leaves out the former name.
        String address = (move ? from.withName("") : from).href(false);
        BlobState state = await(drive.blobs().beginCopy(to.account(), to.container(), to.name(), draft(),
                new BlobSource(from.account(), from.container(), new BlobTarget(from.name()), source.etag()), address,
                absent, drive.rules(to))).state();
        String id = state.copy().id();
        int polls = 0;
        while (state.copy().status() == BlobState.CopyStatus.PENDING) {
            if (++polls > MAX_POLLS_WITHOUT_PROGRESS) {
                throw DavException.busy("The copy of " + from.name() + " does not get on.");
            }
            Blocking.sleep(Duration.ofMillis(POLLS.delayMillis(polls)));
            progress.moved(POLL_BYTES);
            long copiedBytes = state.copy().copiedBytes();
            state = await(drive.find(to)).filter(now -> now.copy() != null && now.copy().id().equals(id))
                    .orElseThrow(() -> new DavException(409, "The copy of " + from.name() + " was overwritten or deleted."));
            polls = state.copy().copiedBytes() > copiedBytes ? 0 : polls;
        }
        if (state.copy().status() != BlobState.CopyStatus.SUCCESS) {
            drive.delete(to, state, null);
            throw new DavException(409, "The copy of " + from.name() + " has failed, perhaps because that was changed.");
        }
        return state;
    }

    private BlobState overExistingBlob(BlobConditions unchanged) {
        long lengthBytes = source.lengthBytes();
        if (lengthBytes > BlobLimits.MAX_PUT_BLOB_BYTES) {
            throw new DavException(403, "The file " + from.name() + " is too large to replace another. Delete that one first.");
        }
        OpenBlob open = await(drive.blobs().open(from.account(), from.container(), new BlobTarget(from.name())))
                .map(found -> lengthBytes == 0 ? found : await(found.begin(0, lengthBytes)))
                .filter(found -> found.state().etag().equals(source.etag()))
                .orElseThrow(() -> new DavException(409, "The file " + from.name() + " was changed meanwhile."));
        Received received = drive.receive(to, lengthBytes, upload -> {
            if (lengthBytes > 0) {
                pump(open.download(0, lengthBytes), upload);
            }
        });
        return drive.put(to, draft(), received.content(), unchanged);
    }

    private void pump(BlobService.Download download, BlobService.Upload upload) {
        try {
            for (ChunkBuffer part = await(download.next()); part != null; part = await(download.next())) {
                CompletionStage<Void> taken;
                try {
                    progress.moved(part.bytes().remaining());
                    taken = upload.write(part.bytes().duplicate());
                } finally {
                    part.release();
                }
                if (taken != null) {
                    await(taken);
                }
            }
        } finally {
            download.close();
        }
    }
}
