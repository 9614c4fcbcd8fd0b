package io.lazuli.bench;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import javax.net.ssl.SSLContext;

/** Kills the node that leads most groups of the store, while the others get queue puts at a constant rate. */
final class LeaderKill {

    /** To each node that lives on. */
    private static final int REQUESTS_PER_SECOND = 50;
    /** To each node. They are open beforehand, and are enough for a stall of two seconds. */
    private static final int CONNECTIONS = 2 * REQUESTS_PER_SECOND;
    private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final Duration BEFORE_KILL = Duration.ofSeconds(3);
    private static final Duration AFTER_KILL = Duration.ofSeconds(8);

    private final AtomicInteger failures = new AtomicInteger();
    private final List<Thread> clients = new ArrayList<>();
    private final long startNanos = System.nanoTime();
    private final long endNanos = startNanos + BEFORE_KILL.plus(AFTER_KILL).toNanos();

    private LeaderKill() {}

    /** The longest time after the kill in which one of the other nodes acknowledged nothing. */
    static double longestGapSeconds(LaunchedCloud cloud) throws IOException, InterruptedException {
        List<String> leaders = cloud.status().path("groups").valueStream().map(group -> group.path("leader").asText()).toList();
        String leader = Collections.max(leaders, Comparator.comparingInt(node -> Collections.frequency(leaders, node)));
        int number = Integer.parseInt(leader.substring("node-".length()));
        List<URI> others = new ArrayList<>(cloud.endpoints(Workload.Service.QUEUE));
        others.remove(number - 1);
        List<List<HttpConnection>> connections = new ArrayList<>();
        for (URI other : others) {
            connections.add(connect(other, cloud.clientTls()));
        }
        LeaderKill load = new LeaderKill();
        List<List<Long>> successes = connections.stream().map(load::start).toList();
        Thread.sleep(BEFORE_KILL);
        long killNanos = System.nanoTime();
        cloud.process(number).destroyForcibly();
        for (Thread client : load.clients) {
            client.join();
        }
        double seconds = (double) successes.stream().mapToLong(times -> load.longestGapNanos(times, killNanos)).max()
                .orElseThrow() / SECOND_NANOS;
        System.err.printf(Locale.ROOT, "%s: killed %s of the leaders %s: gap of %.2f s, %d failed%n",
                others.getFirst().getScheme(), leader, leaders, seconds, load.failures.get());
        return seconds;
    }

    private static List<HttpConnection> connect(URI endpoint, Optional<SSLContext> tls) throws IOException {
        List<HttpConnection> connections = new ArrayList<>();
        for (int i = 0; i < CONNECTIONS; i++) {
            connections.add(new HttpConnection(endpoint, tls));
            connections.getLast().connect();
        }
        return connections;
    }

    /** Returns the list that gets the times of the node's acknowledgements. */
    private List<Long> start(List<HttpConnection> connections) {
        List<Long> successes = Collections.synchronizedList(new ArrayList<>());
        for (int i = 0; i < CONNECTIONS; i++) {
            HttpConnection connection = connections.get(i);
            long firstNanos = startNanos + i * SECOND_NANOS / REQUESTS_PER_SECOND;
            clients.add(Thread.ofPlatform().start(() -> drive(connection, firstNanos, successes)));
        }
        return successes;
    }

    private void drive(HttpConnection connection, long firstNanos, List<Long> successes) {
        try (connection) {
            for (long due = firstNanos; endNanos - due > 0; due += CONNECTIONS * SECOND_NANOS / REQUESTS_PER_SECOND) {
                while (due - System.nanoTime() > 0) {
                    LockSupport.parkNanos(due - System.nanoTime());
                }
                if (put(connection)) {
                    successes.add(System.nanoTime());
                } else {
                    failures.incrementAndGet();
                }
            }
        } catch (IOException e) {
            System.err.println("a connection did not close: " + e);
        }
    }

    private static boolean put(HttpConnection connection) {
        try {
            return connection.exchange(Workload.QUEUE_PUT.next(connection, connection.path())) == HttpURLConnection.HTTP_CREATED;
        } catch (IOException e) {
            return false;
        }
    }

    private long longestGapNanos(List<Long> successes, long killNanos) {
        long lastNanos = killNanos;
        long longestNanos = 0;
        for (long nanos : successes.stream().filter(time -> time - killNanos > 0).sorted().toList()) {
            longestNanos = Math.max(longestNanos, nanos - lastNanos);
            lastNanos = nanos;
        }
        return Math.max(longestNanos, endNanos - lastNanos);
    }
}
