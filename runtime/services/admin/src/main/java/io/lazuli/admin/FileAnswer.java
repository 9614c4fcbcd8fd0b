package io.lazuli.admin;

import io.lazuli.api.Download;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends a download piece by piece, as fast as its client reads, and closes it. The event loop does not wait for the disk. */
record FileAnswer(RoutingContext context, Download file) {

    private static final Logger LOG = LoggerFactory.getLogger(FileAnswer.class);
    private static final int PIECE_BYTES = 256 << 10;

    void send() {
        HttpServerResponse response = context.response();
        if (response.headWritten() || response.closed()) {
            close();
            return;
        }
        context.addEndHandler(end -> close());
        if (!file.cutOff().isEmpty()) {
            response.putHeader(Download.CUT_OFF_HEADER, file.cutOff());
        }
        response.putHeader(HttpHeaders.CONTENT_TYPE, file.mediaType()).putHeader(HttpHeaders.CACHE_CONTROL, "no-store")
                .putHeader(HttpHeaders.CONTENT_LENGTH, Long.toString(file.sizeBytes()))
                .putHeader(HttpHeaders.CONTENT_DISPOSITION,
                        "attachment; filename=\"" + file.name().replaceAll("[^A-Za-z0-9._-]", "_") + "\"");
        sendFrom(0);
    }

    private void sendFrom(long offset) {
        long end = Math.min(file.sizeBytes(), offset + PIECE_BYTES);
        Future<Buffer> piece = context.vertx().executeBlocking(() -> read(offset, end), false);
        Future<Void> sent = end == file.sizeBytes() ? piece.compose(context.response()::end)
                : piece.compose(context.response()::write).onSuccess(written -> sendFrom(end));
        sent.onFailure(failure -> {
            LOG.debug("the download {} is broken off", file.name(), failure);
            context.response().reset();
        });
    }

    private Buffer read(long offset, long end) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate((int) (end - offset));
        while (bytes.hasRemaining()) {
            if (file.content().read(bytes, offset + bytes.position()) < 0) {
                throw new EOFException(file.name() + " is shorter than it was");
            }
        }
        return Buffer.buffer(bytes.array());
    }

    private void close() {
        try {
            file.close();
        } catch (IOException e) {
            LOG.warn("cannot close the download {}", file.name(), e);
        }
    }
}
