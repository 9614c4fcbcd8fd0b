package io.lazuli.bench;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/** A load of clients that each send their next request when the last one is answered. It finds the highest rate. */
final class ClosedLoop {

    /** Of more requests than this, only the last ones count for the latency. */
    private static final int MAX_SAMPLES = 1 << 20;
    private static final int MAX_SHOWN_BYTES = 1_000;
    private static final double SECOND_NANOS = 1e9;
    private static final double MILLI_NANOS = 1e6;

    /** Makes the requests. Many clients call it at once. */
    interface Requests {

        /** @param path of the client's endpoint, which is the account */
        byte[] next(HttpConnection connection, String path);

        /** Those of one client, if a request depends on the one before. */
        default Requests ofOneClient() {
            return this;
        }

        /** Whether the next request has to be sent although the time is over. */
        default boolean isHalfDone() {
            return false;
        }
    }

    /** @param clientCores how many cores this process took. Near the number of all cores, it is the client that is measured */
    record Result(long answered, double perSecond, double p50Millis, double p99Millis, long failures, double clientCores) {}

    private final AtomicLong answered = new AtomicLong();
    private final AtomicLong failures = new AtomicLong();
    private final long[] latencyNanos = new long[MAX_SAMPLES];

    private ClosedLoop() {}

    /** The clients are spread over the endpoints. */
    static Result run(Requests requests, List<URI> endpoints, int clients, Duration time) throws InterruptedException {
        return run(requests, IntStream.range(0, clients)
                .mapToObj(i -> new HttpConnection(endpoints.get(i % endpoints.size()))).toList(), time);
    }

    /** Each connection is a client, and is closed at the end. */
    static Result run(Requests requests, List<HttpConnection> connections, Duration time) throws InterruptedException {
        ClosedLoop loop = new ClosedLoop();
        long startNanos = System.nanoTime();
        long startCpuNanos = cpuNanos(ProcessHandle.current());
        List<Thread> threads = new ArrayList<>();
        for (HttpConnection connection : connections) {
            Requests own = requests.ofOneClient();
            threads.add(Thread.ofPlatform().start(() -> loop.drive(own, connection, startNanos + time.toNanos())));
        }
        for (Thread thread : threads) {
            thread.join();
        }
        return loop.result(System.nanoTime() - startNanos, cpuNanos(ProcessHandle.current()) - startCpuNanos);
    }

    static long cpuNanos(ProcessHandle process) {
        return process.info().totalCpuDuration().orElseThrow().toNanos();
    }

    private void drive(Requests requests, HttpConnection connection, long deadlineNanos) {
        try (connection) {
            while (System.nanoTime() - deadlineNanos < 0 || requests.isHalfDone()) {
                send(connection, requests.next(connection, connection.path()));
            }
        } catch (IOException e) {
            failed(e.toString());
        }
    }

    private void send(HttpConnection connection, byte[] request) {
        long startNanos = System.nanoTime();
        try {
            int status = connection.exchange(request);
            if (status / 100 == 2) {
                latencyNanos[(int) (answered.getAndIncrement() % MAX_SAMPLES)] = System.nanoTime() - startNanos;
            } else {
                failed("status " + status + (connection.bodyBytes() < MAX_SHOWN_BYTES ? ": " + connection.body() : ""));
            }
        } catch (IOException e) {
            failed(e.toString());
        }
    }

    private void failed(String failure) {
        if (failures.getAndIncrement() == 0) {
            System.err.println("first failure: " + failure);
        }
    }

    private Result result(long elapsedNanos, long cpuNanos) {
        long[] sorted = Arrays.copyOf(latencyNanos, Math.clamp(answered.get(), 1, MAX_SAMPLES));
        Arrays.sort(sorted);
        return new Result(answered.get(), answered.get() * SECOND_NANOS / elapsedNanos, sorted[sorted.length / 2] / MILLI_NANOS,
                sorted[sorted.length * 99 / 100] / MILLI_NANOS, failures.get(), (double) cpuNanos / elapsedNanos);
    }
}
