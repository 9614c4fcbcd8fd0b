package io.lazuli.admin.upload;

import io.lazuli.kernel.files.BulkInputStream;
import io.vertx.core.Context;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A request's body for one thread that may block. The network waits for the reader, so only a few buffers are in memory. */
public final class RequestStream extends BulkInputStream {

    private static final int MAX_BUFFERS = 64;
    private static final long MAX_SILENCE_SECONDS = 120;

    private sealed interface Event {}

    private record Bytes(Buffer buffer) implements Event {}

    private record End() implements Event {}

    private record Broken(Throwable cause) implements Event {}

    private final HttpServerRequest request;
    private final Context loop;
    /** Bounded by what is fetched. */
    private final BlockingQueue<Event> events = new LinkedBlockingQueue<>();
    private Event current = new Bytes(Buffer.buffer());
    private int position;
    private int taken;

    /** On the request's event loop, before any of the body was handled. */
    public RequestStream(HttpServerRequest request, Context loop) {
        this.request = request;
        this.loop = loop;
        request.pause();
        request.handler(buffer -> events.add(new Bytes(buffer)));
        request.endHandler(end -> events.add(new End()));
        request.exceptionHandler(cause -> events.add(new Broken(cause)));
        request.fetch(MAX_BUFFERS);
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        while (current instanceof Bytes(Buffer buffer) && position == buffer.length()) {
            current = next();
            position = 0;
        }
        return switch (current) {
            case End end -> -1;
            case Broken(Throwable cause) -> throw new IOException("the request broke off", cause);
            case Bytes(Buffer buffer) -> {
                int count = Math.min(length, buffer.length() - position);
                buffer.getBytes(position, position + count, target, offset);
                position += count;
                yield count;
            }
        };
    }

    private Event next() throws IOException {
        try {
            Event event = events.poll(MAX_SILENCE_SECONDS, TimeUnit.SECONDS);
            if (event == null) {
                throw new IOException("the request was silent for " + MAX_SILENCE_SECONDS + " s");
            }
            if (++taken % (MAX_BUFFERS / 2) == 0) {
                onLoop(() -> request.fetch(MAX_BUFFERS / 2));
            }
            return event;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }

    /** Drops the rest of the body, so that the client gets to read its answer. A reader then fails, and sees no early end. */
    @Override
    public void close() {
        onLoop(() -> {
            events.add(new Broken(new IOException("the rest of the body is dropped")));
            request.handler(null).resume();
        });
    }

    private void onLoop(Runnable action) {
        loop.runOnContext(now -> {
            if (!request.isEnded()) {
                action.run();
            }
        });
    }
}
