package io.lazuli.gateway;

import io.netty.channel.Channel;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** A client's connection with either version of HTTP, as its event loop sees it. */
sealed interface HttpConnection permits ClientConnection, ClientSession {

    /** Closing with unread bytes resets a connection, and the client could lose its answer. So they are read for so long. */
    long LINGER_NANOS = TimeUnit.SECONDS.toNanos(10);

    Channel channel();

    /** Acts on the time that has passed, and on changes of instances. */
    void review(long nowNanos);

    /** Ends what would not end by itself; with {@code force} everything. */
    void stop(boolean force);

    /** Whether the client has been sent all that it will get. */
    boolean lingers();

    /** Hands over each part that can be cut alone. */
    void forEachBuffered(Consumer<BufferedConnection> action);
}
