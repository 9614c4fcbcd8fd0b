package io.lazuli.gateway;

import io.lazuli.kernel.NameCache;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.dns.AddressResolverOptions;
import io.vertx.core.file.FileSystemOptions;
import io.vertx.core.internal.VertxInternal;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Makes the event loops of a gateway or a relay, with the epoll transport where the machine has it. */
public final class NativeLoops {

    private static final long CLOSE_TIMEOUT_SECONDS = 10;

    private NativeLoops() {}

    /** A loop gets its thread at its first use. */
    public static VertxInternal create(int eventLoops) {
        return (VertxInternal) Vertx.vertx(new VertxOptions()
                .setAddressResolverOptions(new AddressResolverOptions().setCacheMaxTimeToLive(NameCache.FOUND_SECONDS))
                .setPreferNativeTransport(true).setEventLoopPoolSize(eventLoops)
                .setWorkerPoolSize(1).setInternalBlockingPoolSize(1)
                .setFileSystemOptions(new FileSystemOptions().setClassPathResolvingEnabled(false).setFileCachingEnabled(false)));
    }

    /** Closes all connections and ends the threads. Waits for that, unless it is called on one of them. */
    public static void close(Vertx vertx) {
        CompletableFuture<Void> closed = vertx.close().toCompletionStage().toCompletableFuture();
        if (!Context.isOnVertxThread()) {
            closed.completeOnTimeout(null, CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
        }
    }
}
