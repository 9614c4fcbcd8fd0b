package io.lazuli.bench;

import io.lazuli.api.monitor.StatusApi;
import io.lazuli.bench.role.Greeter;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;

/** Measures one cloud for {@link ShareBenchmark}. It prints each figure on standard error as soon as it is known. */
final class ShareTrial {

    private static final String SITE = "site";
    private static final String CONF = "roles.web { kind = web, class = %s, instances = 2, settings.version = one }";
    private static final String CATALOGS = "lazuli_gateway_catalogs_received_total";
    private static final String CATALOG_BYTES = "lazuli_gateway_catalog_received_bytes_total";
    /** Late copies and repeated messages arrive within this time. The controller repeats its own every 5 s. */
    private static final Duration DRAIN_TIME = Duration.ofSeconds(6);
    private static final double SECOND_NANOS = 1e9;
    private static final double MILLISECOND_NANOS = 1e6;

    private final Map<String, String> figures = new LinkedHashMap<>();
    private final long startNanos = System.nanoTime();
    private final LaunchedCloud cloud;
    private final Path directory;
    private final Plan plan;

    record Plan(int perSecond, int warmUpSeconds, int loadSeconds, int idleSeconds, int deploys) {}

    /** The CPU time of all nodes, and the time that has passed. */
    private record Usage(long cpuNanos, long wallNanos) {

        Usage since(Usage before) {
            return new Usage(cpuNanos - before.cpuNanos, wallNanos - before.wallNanos);
        }

        double cores() {
            return (double) cpuNanos / wallNanos;
        }
    }

    ShareTrial(LaunchedCloud cloud, Path directory, Plan plan) {
        this.cloud = cloud;
        this.directory = directory;
        this.plan = plan;
    }

    /** Starts the cloud, and returns the figures by their titles. */
    Map<String, String> run() throws IOException, InterruptedException, ExecutionException {
        log("starting in " + directory);
        cloud.up();
        log("waiting until the cloud has settled");
        CloudLayout layout = CloudLayout.awaitSettled(cloud);
        report("groups", Integer.toString(layout.groups().size()));
        report("leaders on each node", list(PerNode.of(cloud.nodes(), node -> layout.groupsLedBy("node-" + (node + 1)))));
        report("replicas on each node", list(PerNode.of(cloud.nodes(), node -> layout.replicasOn("node-" + (node + 1)))));
        measureDeploys();
        Usage busy = measureLoad();
        Usage idle = measureIdle();
        report("cores in use: under load, idle", format(busy.cores(), 2) + ", " + format(idle.cores(), 2));
        double requestNanos = (busy.cores() - idle.cores()) * busy.wallNanos() / plan.perSecond() / plan.loadSeconds();
        report("CPU time for one request, less idle time", format(requestNanos / MILLISECOND_NANOS, 2) + " ms");
        CloudLayout last = CloudLayout.of(cloud.adminClient().call(StatusApi.STATUS));
        report("replicas, leaders and slots stayed in place", last.equals(layout) ? "yes" : "no");
        if (!last.equals(layout)) {
            log(layout + " has become " + last);
        }
        return figures;
    }

    private void measureDeploys() throws IOException, InterruptedException {
        Path jar = RolePackages.extended(cloud.sample("cart"), List.of(Greeter.class),
                sample -> CONF.formatted(Greeter.class.getName()), directory.resolve("site.jar"));
        PerNode catalogs = PerNode.of(cloud.nodes(), node -> 0);
        PerNode bytes = catalogs;
        for (int deploy = 0; deploy < plan.deploys(); deploy++) {
            if (deploy > 0) {
                cloud.lazuli("rm", SITE);
                Thread.sleep(DRAIN_TIME);
            }
            NodeCounters before = NodeCounters.read(cloud);
            cloud.lazuli("deploy", jar.toString(), "--name", SITE);
            Thread.sleep(DRAIN_TIME);
            checkAllGatewaysServe();
            NodeCounters after = NodeCounters.read(cloud);
            log("bytes of catalogs at each gateway: " + list(after.growthSince(before, CATALOG_BYTES)));
            catalogs = catalogs.plus(after.growthSince(before, CATALOGS));
            bytes = bytes.plus(after.growthSince(before, CATALOG_BYTES));
        }
        reportMeanAndMax("catalogs that a gateway receives for one deploy", catalogs.dividedBy(plan.deploys()), 1);
        reportMeanAndMax("bytes of these catalogs", bytes.dividedBy(plan.deploys()), 0);
    }

    private void checkAllGatewaysServe() throws IOException {
        for (URI gateway : cloud.gateways(SITE, "/")) {
            try (HttpConnection connection = new HttpConnection(gateway)) {
                if (connection.exchange(connection.request("GET", "/", "", "")) != HttpURLConnection.HTTP_OK) {
                    throw new IOException(gateway + " does not serve the web role: " + connection.body());
                }
            }
        }
    }

    private Usage measureLoad() throws IOException, InterruptedException, ExecutionException {
        AccountsLoad load = new AccountsLoad(cloud);
        load.createAccounts();
        log("warming up");
        int failedInWarmUp = load.run(plan.perSecond(), plan.warmUpSeconds()).failedRequests();
        NodeCounters before = NodeCounters.read(cloud);
        Usage start = usage();
        AccountsLoad.Result result = load.run(plan.perSecond(), plan.loadSeconds());
        Usage used = usage().since(start);
        NodeCounters after = NodeCounters.read(cloud);
        report("failed requests", result.failedRequests() + " of " + result.requests());
        report("failed requests in the warm-up", Integer.toString(failedInWarmUp));
        report("longest wait", format(result.longestWaitNanos() / SECOND_NANOS, 2) + " s");
        PerNode changes = after.growthSince(before, "lazuli_raft_committed_changes_total");
        report("changes for one request", format(changes.mean() * cloud.nodes() / result.requests(), 2));
        reportShare("changes", changes);
        reportShare("Raft entries", after.growthSince(before, "lazuli_raft_commit_duration_seconds_count"));
        PerNode logBytes = after.logBytesSince(before);
        PerNode extentBytes = after.growthSince(before, "lazuli_chunks_disk_bytes");
        reportShare("bytes in Raft logs and extents", logBytes.plus(extentBytes));
        reportShare("bytes in Raft logs", logBytes);
        reportShare("bytes in extents", extentBytes);
        return used;
    }

    /** A scrape costs CPU time and messages between nodes, so both scrapes are outside of the measured period. */
    private Usage measureIdle() throws IOException, InterruptedException {
        NodeCounters counters = NodeCounters.read(cloud);
        Thread.sleep(DRAIN_TIME);
        try (Servers commands = new Servers(directory)) {
            PeerTraffic before = PeerTraffic.read(cloud, commands);
            Usage start = usage();
            Thread.sleep(Duration.ofSeconds(plan.idleSeconds()));
            PeerTraffic after = PeerTraffic.read(cloud, commands);
            Usage used = usage().since(start);
            reportMeanAndMax("catalogs that an idle gateway receives",
                    NodeCounters.read(cloud).growthSince(counters, CATALOGS), 1);
            reportMeanAndMax("bytes a second that an idle node receives",
                    after.bytesSince(before).dividedBy(used.wallNanos() / SECOND_NANOS), 0);
            report("connections that closed meanwhile", Long.toString(after.connectionsClosedSince(before)));
            return used;
        }
    }

    private Usage usage() throws IOException {
        return new Usage(cloud.cpuNanos(), System.nanoTime());
    }

    private void reportShare(String what, PerNode amounts) {
        log(what + " at each node: " + list(amounts));
        report("the busiest node's share of the " + what + ", times N", format(amounts.max() / amounts.mean(), 2));
    }

    private void reportMeanAndMax(String what, PerNode amounts, int decimals) {
        report(what + ": mean, most", format(amounts.mean(), decimals) + ", " + format(amounts.max(), decimals));
    }

    private void report(String title, String figure) {
        figures.put(title, figure);
        log(title + ": " + figure);
    }

    private void log(String message) {
        System.err.printf(Locale.ROOT, "%d nodes %4.0f s  %s%n",
                cloud.nodes(), (System.nanoTime() - startNanos) / SECOND_NANOS, message);
    }

    private static String list(PerNode amounts) {
        return amounts.values().stream().map(value -> format(value, 0)).collect(Collectors.joining(" "));
    }

    private static String format(double value, int decimals) {
        return Double.isNaN(value) ? "n/a" : String.format(Locale.ROOT, "%." + decimals + "f", value);
    }
}
