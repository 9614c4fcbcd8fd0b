package io.lazuli.cli.admin;

import java.io.BufferedInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** Limits how long a read of an answer may wait. The HTTP client has no such limit. */
final class WatchedDownload extends FilterInputStream {

    private static final Duration MAX_SILENCE = Duration.ofSeconds(120);
    private static final int BUFFER_BYTES = 256 << 10;

    private WatchedDownload(InputStream in) {
        super(in);
    }

    static InputStream of(InputStream answer) {
        return new BufferedInputStream(new WatchedDownload(answer), BUFFER_BYTES);
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        FutureTask<Integer> read = new FutureTask<>(() -> in.read(into, offset, length));
        Thread.startVirtualThread(read);
        try {
            return new StallWatch().await(read, MAX_SILENCE, "the download made no progress");
        } catch (ExecutionException e) {
            throw new IOException("the download has broken off; the node's log may say why", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }
}
