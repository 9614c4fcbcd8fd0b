package io.lazuli.bench;

import java.io.IOException;
import java.net.URI;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/** Sends requests by a fixed schedule. Latency counts from when a request was due, so a stall shows in all that it delays. */
final class ConstantRate {

    private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Sends the request that has this number in the schedule, and reads its answer. */
    interface Exchange {

        void run(HttpConnection connection, int number) throws IOException;
    }

    private ConstantRate() {}

    /** Sorted. One more second at the start makes the connections, and is not counted. */
    static long[] latenciesNanos(URI url, int connections, int perSecond, int seconds)
            throws InterruptedException, ExecutionException {
        long[] latencies = run(Collections.nCopies(connections, url), perSecond, seconds + 1, (connection, number) -> {
            int status = connection.exchange(connection.request("GET", url.getPath(), "", ""));
            if (status != 200) {
                throw new IOException(url + " answered " + status);
            }
        });
        return Arrays.stream(latencies).skip(perSecond).sorted().toArray();
    }

    /** Returns the latency of each request in nanoseconds. Each endpoint gets one connection, and these take turns. */
    static long[] run(List<URI> endpoints, int perSecond, int seconds, Exchange exchange)
            throws InterruptedException, ExecutionException {
        return run(endpoints, perSecond, seconds, () -> false, exchange);
    }

    /** @param done ends it early. The requests that were not sent have a latency of 0 */
    static long[] run(List<URI> endpoints, int perSecond, int seconds, BooleanSupplier done, Exchange exchange)
            throws InterruptedException, ExecutionException {
        int connections = endpoints.size();
        long[] latencies = new long[perSecond * seconds];
        long startNanos = System.nanoTime();
        List<Callable<Void>> clients = IntStream.range(0, connections).<Callable<Void>>mapToObj(first -> () -> {
            try (HttpConnection connection = new HttpConnection(endpoints.get(first))) {
                for (int i = first; i < latencies.length && !done.getAsBoolean(); i += connections) {
                    long dueNanos = startNanos + i * SECOND_NANOS / perSecond;
                    while (dueNanos - System.nanoTime() > 0) {
                        LockSupport.parkNanos(dueNanos - System.nanoTime());
                    }
                    exchange.run(connection, i);
                    latencies[i] = System.nanoTime() - dueNanos;
                }
            }
            return null;
        }).toList();
        try (ExecutorService threads = Executors.newFixedThreadPool(connections)) {
            for (Future<Void> client : threads.invokeAll(clients)) {
                client.get();
            }
        }
        return latencies;
    }
}
