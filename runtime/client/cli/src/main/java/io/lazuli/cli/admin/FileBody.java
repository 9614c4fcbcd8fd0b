package io.lazuli.cli.admin;

import io.lazuli.cli.terminal.CliException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Flow;
import java.util.concurrent.Future;
import java.util.function.LongConsumer;

/** A file or stream as a request's body, read as fast as the connection takes it. It may take long, but not stand still long. */
final class FileBody implements BodyPublisher {

    private static final Duration MIN_SILENCE = Duration.ofSeconds(120);
    /** After the last byte the node checks the file and stores it on a majority, at least so fast. */
    private static final long MIN_STORED_BYTES_PER_SECOND = 4 << 20;

    private final BodyPublisher file;
    private final LongConsumer progress;
    private final StallWatch watch = new StallWatch();

    /** @param progress is told the bytes sent so far, from 0 again for each attempt */
    FileBody(Path path, LongConsumer progress) throws FileNotFoundException {
        this(BodyPublishers.ofFile(path), progress);
    }

    FileBody(BodyPublisher file, LongConsumer progress) {
        this.file = file;
        this.progress = progress;
    }

    /** Waits for the answer to a request that has just been begun with this body. */
    <T> T await(Future<T> answer) throws IOException, InterruptedException {
        Duration silence = MIN_SILENCE.plusSeconds(contentLength() / MIN_STORED_BYTES_PER_SECOND);
        try {
            return watch.await(answer, silence, "the upload made no progress");
        } catch (ExecutionException e) {
            for (Throwable cause = e; cause != null; cause = cause.getCause()) {
                if (cause instanceof CliException ofSource) {
                    throw ofSource;
                }
            }
            throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
        }
    }

    @Override
    public long contentLength() {
        return file.contentLength();
    }

    @Override
    public void subscribe(Flow.Subscriber<? super ByteBuffer> connection) {
        file.subscribe(new Flow.Subscriber<ByteBuffer>() {
            private long sentBytes;

            @Override
            public void onSubscribe(Flow.Subscription subscription) {
                connection.onSubscribe(subscription);
            }

            @Override
            public void onNext(ByteBuffer part) {
                sentBytes += part.remaining();
                watch.moved();
                progress.accept(sentBytes);
                connection.onNext(part);
            }

            @Override
            public void onError(Throwable failure) {
                connection.onError(failure);
            }

            @Override
            public void onComplete() {
                connection.onComplete();
            }
        });
    }
}
