package io.lazuli.admin;

import io.lazuli.api.StreamedDownload;
import io.lazuli.kernel.files.UncheckedIo;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends a download while a thread of its own makes it. That thread waits for the client, so one piece is in memory. */
final class StreamedAnswer extends OutputStream {

    private static final Logger LOG = LoggerFactory.getLogger(StreamedAnswer.class);
    private static final int PIECE_BYTES = 256 << 10;
    private static final long MAX_STALL_MINUTES = 5;

    private final HttpServerResponse response;
    private final Context loop;
    private final StreamedDownload download;
    private Buffer piece = Buffer.buffer();

    /** On the request's event loop. */
    StreamedAnswer(RoutingContext context, StreamedDownload download) {
        this.response = context.response();
        this.loop = context.vertx().getOrCreateContext();
        this.download = download;
    }

    /** @param refuse answers a failure that comes before the first piece has left */
    void send(Consumer<Throwable> refuse) {
        Future.fromCompletionStage(CompletableFuture.runAsync(this::writeAll, Thread::startVirtualThread), loop)
                .onFailure(failure -> {
                    if (response.closed() || response.ended()) {
                        LOG.debug("the client of a download has gone", failure);
                    } else if (response.headWritten()) {
                        LOG.warn("a download is broken off", failure);
                        response.reset();
                    } else {
                        refuse.accept(failure);
                    }
                });
    }

    private void writeAll() {
        UncheckedIo.run(() -> {
            download.content().writeTo(this);
            sendPiece(response::end);
        });
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    /** The last bytes stay behind until the content has ended well. */
    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        if (length > 0 && piece.length() >= PIECE_BYTES) {
            sendPiece(response::write);
        }
        piece.appendBytes(bytes, offset, length);
    }

    private void sendPiece(Function<Buffer, Future<Void>> sender) throws IOException {
        Buffer full = piece;
        piece = Buffer.buffer();
        try {
            CompletableFuture.completedFuture(full).thenComposeAsync(bytes -> {
                putHeaders();
                return sender.apply(bytes).toCompletionStage();
            }, step -> loop.runOnContext(now -> step.run())).orTimeout(MAX_STALL_MINUTES, TimeUnit.MINUTES).join();
        } catch (CompletionException e) {
            throw new IOException("the client does not take the download", e);
        }
    }

    private void putHeaders() {
        if (response.headWritten()) {
            return;
        }
        String name = download.name().replaceAll("[\\p{C}/\\\\*]", "_");
        response.putHeader(HttpHeaders.CONTENT_TYPE, download.mediaType()).putHeader(HttpHeaders.CACHE_CONTROL, "no-store")
                .putHeader(HttpHeaders.CONTENT_DISPOSITION, "attachment; filename=\"" + name.replaceAll("[^A-Za-z0-9._-]", "_")
                        + "\"; filename*=UTF-8''" + URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20"));
        download.sizeBytes().ifPresentOrElse(
                size -> response.putHeader(HttpHeaders.CONTENT_LENGTH, Long.toString(size)), () -> response.setChunked(true));
    }
}
