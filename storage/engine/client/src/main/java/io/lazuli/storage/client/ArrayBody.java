package io.lazuli.storage.client;

import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.ByteBuffer;
import java.util.concurrent.Flow;

/** The first bytes of an array as a request's body. A blocking client writes them without a subscription. */
record ArrayBody(byte[] bytes, int lengthBytes) implements BodyPublisher {

    static final ArrayBody EMPTY = new ArrayBody(new byte[0], 0);

    @Override
    public long contentLength() {
        return lengthBytes;
    }

    @Override
    public void subscribe(Flow.Subscriber<? super ByteBuffer> subscriber) {
        BodyPublishers.ofByteArray(bytes, 0, lengthBytes).subscribe(subscriber);
    }
}
