package io.lazuli.systemtest.upgrades;

import io.lazuli.testing.Await;
import io.lazuli.testing.Cloud;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Chooses nodes as a load balancer does: it asks each for {@code /ready} all the time, and uses only those that said 200. */
final class LoadBalancer implements AutoCloseable {

    private static final Duration CHECK_INTERVAL = Duration.ofMillis(250);
    private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(10);

    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final ScheduledExecutorService checks;
    private final Set<String> ready = new ConcurrentSkipListSet<>();
    /** By node, how many checks in a row have had the same result. */
    private final Map<String, Integer> steadyChecks = new ConcurrentHashMap<>();

    LoadBalancer(Cloud cloud) {
        checks = Executors.newScheduledThreadPool(cloud.nodeIds().size());
        for (String node : cloud.nodeIds()) {
            HttpRequest request =
                    HttpRequest.newBuilder(URI.create(cloud.adminEndpoint(node) + "/ready")).timeout(CHECK_TIMEOUT).build();
            var unused = checks.scheduleWithFixedDelay(
                    () -> check(node, request), 0, CHECK_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    private void check(String node, HttpRequest request) {
        boolean isReady = http.sendAsync(request, BodyHandlers.discarding())
                .handle((answer, failure) -> failure == null && answer.statusCode() == 200).join();
        synchronized (this) {
            boolean changed = isReady ? ready.add(node) : ready.remove(node);
            steadyChecks.merge(node, 1, (before, one) -> changed ? one : before + one);
        }
    }

    /** The node for the request of this number. While none is ready that is {@code node-1}, where the request may fail. */
    String choose(int number) {
        List<String> nodes = List.copyOf(ready);
        return nodes.isEmpty() ? "node-1" : nodes.get(number % nodes.size());
    }

    /** Returns when so many checks of the node in a row have had this result. */
    void await(String node, boolean isReady, int times) {
        Await.until("/ready of " + node + " says " + isReady, () -> hasSaid(node, isReady, times));
    }

    private synchronized boolean hasSaid(String node, boolean isReady, int times) {
        return ready.contains(node) == isReady && steadyChecks.getOrDefault(node, 0) >= times;
    }

    @Override
    public void close() {
        checks.close();
        http.close();
    }
}
