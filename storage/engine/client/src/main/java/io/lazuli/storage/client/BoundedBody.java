package io.lazuli.storage.client;

import java.io.IOException;
import java.net.http.HttpResponse.BodySubscriber;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;

/** A response's body in memory, refused when it is longer than a limit. */
final class BoundedBody implements BodySubscriber<byte[]> {

    private final int maxBytes;
    private final List<ByteBuffer> received = new ArrayList<>();
    private final CompletableFuture<byte[]> body = new CompletableFuture<>();
    private Flow.Subscription subscription;
    private volatile long receivedBytes;

    BoundedBody(int maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** Any thread. */
    long receivedBytes() {
        return receivedBytes;
    }

    @Override
    public CompletionStage<byte[]> getBody() {
        return body;
    }

    @Override
    public void onSubscribe(Flow.Subscription subscription) {
        this.subscription = subscription;
        subscription.request(Long.MAX_VALUE);
    }

    @Override
    public void onNext(List<ByteBuffer> buffers) {
        received.addAll(buffers);
        receivedBytes = receivedBytes() + buffers.stream().mapToLong(ByteBuffer::remaining).sum();
        if (receivedBytes > maxBytes) {
            subscription.cancel();
            body.completeExceptionally(new IOException("the answer has more than " + maxBytes + " bytes"));
        }
    }

    @Override
    public void onError(Throwable failure) {
        body.completeExceptionally(failure);
    }

    @Override
    public void onComplete() {
        if (!body.isDone()) {
            ByteBuffer whole = ByteBuffer.allocate((int) receivedBytes);
            received.forEach(whole::put);
            body.complete(whole.array());
        }
    }
}
