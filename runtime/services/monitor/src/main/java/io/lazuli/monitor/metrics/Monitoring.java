package io.lazuli.monitor.metrics;

import com.typesafe.config.Config;
import io.lazuli.admin.MetricsEndpoint;
import io.lazuli.admin.settings.AdminPort;
import io.lazuli.gateway.RequestObserver;
import io.lazuli.kernel.Asking;
import io.lazuli.kernel.Clock;
import io.lazuli.kernel.Failures;
import io.lazuli.kernel.NodeId;
import io.lazuli.kernel.NodeWarnings;
import io.lazuli.kernel.SettingsException;
import io.lazuli.kernel.files.AdminToken;
import io.lazuli.monitor.load.LoadCounters;
import io.lazuli.monitor.load.RoleTally;
import io.lazuli.net.listen.PortSecurity;
import io.lazuli.service.Hooks;
import io.lazuli.spec.agent.NodeAgentProtocol;
import io.lazuli.storage.chunk.node.ChunkNode;
import io.lazuli.storage.protocol.http.RequestListener;
import io.lazuli.storage.store.RowStore;
import io.lazuli.storage.store.local.StoreNode;
import io.micrometer.core.instrument.Timer;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.vertx.core.Vertx;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A node's metrics, traces and log of slow requests. Nothing of it runs between requests and scrapes, unless tracing is on. */
public final class Monitoring implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Monitoring.class);

    /**
     * From the cluster port to the default port of a node that is no edge. Its unused admin port will not do: an edge node on
     * the same machine may have the same one. No other default port ends in the same two digits.
     */
    static final int PORT_DISTANCE = 2009;
    private static final Duration SOURCE_TIMEOUT = Duration.ofSeconds(5);

    private final MonitoringSettings settings;
    private final String scheme;
    private final Clock clock;
    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final JvmMeters jvm = new JvmMeters(registry);
    private final NodeLoad load = new NodeLoad();
    private final Tracing tracing;
    private final StorageRequests storage;
    private final GatewayRequests gateway;
    private final Scraper scraper;
    private final Supplier<List<String>> tokens;
    private final MetricsEndpoint endpoint;

    /** Throws a {@link SettingsException} if a setting is wrong. */
    public Monitoring(Config config, String cloudName, NodeId node, Clock clock) {
        this(config, cloudName, node, PortSecurity.plain(config), clock, () -> config.getString(AdminToken.SETTING));
    }

    /** The same for metrics that may have TLS, and an admin token that may be replaced. That is empty if there is none. */
    public Monitoring(
            Config config, String cloudName, NodeId node, PortSecurity security, Clock clock, Supplier<String> adminToken) {
        this.scheme = security.mode().scheme();
        this.clock = clock;
        settings = MonitoringSettings.of(config);
        tokens = () -> settings.tokensWith(adminToken.get());
        tracing = settings.otlp().map(otlp -> OtlpTracing.start(otlp, cloudName, node)).orElse(Tracing.OFF);
        storage = new StorageRequests(
                registry, settings.maxNames(), new RequestLogger("storage", settings, clock), tracing, load.storage);
        gateway = new GatewayRequests(
                registry, settings.maxNames(), new RequestLogger("gateway", settings, clock), tracing, load.web);
        scraper = new Scraper(clock, SOURCE_TIMEOUT, () -> {
            jvm.bind();
            String text = registry.scrape();
            storage.rank(clock.nanos());
            gateway.rank(clock.nanos());
            return text;
        });
        scraper.add("node", samples -> samples.gauge(
                "lazuli.node.info", "Names the node", 1, "cloud", cloudName, "node", node.value()));
        endpoint = new MetricsEndpoint(tokens, AdminPort.of(config, security), clock, scraper::scrape);
    }

    public RequestListener storageRequests() {
        return storage;
    }

    public RequestObserver gatewayRequests() {
        return gateway;
    }

    public MetricsEndpoint endpoint() {
        return endpoint;
    }

    /** What {@code /metrics} answers. */
    public CompletionStage<String> scrape() {
        return scraper.scrape();
    }

    /** Blocks, because it looks at the disk of the directory. */
    public LoadCounters load(Path data) {
        return load.read(data);
    }

    /** The requests of the roles that have had some lately through this node's gateway. */
    public List<RoleTally> roleRequests() {
        return gateway.tallies(clock.nanos());
    }

    void watch(Hooks.MetricSource source) {
        scraper.add(source.name(), source.reader());
    }

    public void watchCluster(ActorSystem<?> system, NodeWarnings warnings) {
        scraper.add("cluster", samples -> ClusterSamples.members(samples, system, warnings));
    }

    /** For a storage node. The one that leads group 0 also reports the queues of the whole cloud. */
    public void watchStorage(ActorSystem<?> system, StoreNode replicas, ChunkNode chunks, RowStore rows) {
        Map<Integer, Timer> commits = new ConcurrentHashMap<>();
        replicas.onCommit((group, durationNanos) -> commits.computeIfAbsent(group, number -> Histograms
                        .of("lazuli.raft.commit.duration", "From proposing an entry until its leader has applied it")
                        .tag("group", number.toString()).register(registry))
                .record(durationNanos, TimeUnit.NANOSECONDS));
        scraper.add("store", samples -> StorageSamples.store(samples, replicas));
        scraper.add("chunks", samples -> StorageSamples.chunks(samples, chunks.status().toCompletableFuture().join()));
        scraper.add("partitions", samples -> ClusterSamples.partitions(samples, system, SOURCE_TIMEOUT));
        scraper.add("queues", new QueueSamples(rows, () -> replicas.leads(0), settings.maxNames(), clock));
    }

    public void watchInstances(ActorSystem<?> system, ActorRef<NodeAgentProtocol.Command> agent) {
        InstanceSamples instances = new InstanceSamples(settings.maxNames());
        scraper.add("instances", samples -> instances.add(
                samples, Asking.ask(agent, NodeAgentProtocol.Report::new, SOURCE_TIMEOUT, system).join().instances(),
                Asking.ask(agent, NodeAgentProtocol.ReadUse::new, SOURCE_TIMEOUT, system).join()));
    }

    /**
     * Opens the port of the metrics, if they need one. Fails only if that port was configured.
     *
     * @param adminPort empty if this node serves no management API
     */
    public CompletionStage<?> listen(Vertx vertx, String bindHost, OptionalInt adminPort, int clusterPort) {
        boolean configured = settings.port() != 0;
        if (adminPort.isPresent() && (!configured || settings.port() == adminPort.getAsInt())) {
            return CompletableFuture.completedStage(null);
        }
        InetAddress address = new InetSocketAddress(bindHost, 0).getAddress();
        boolean guarded = !tokens.get().isEmpty() || (address != null && address.isLoopbackAddress());
        if (configured && !guarded) {
            throw new SettingsException("lazuli.metrics.token",
                    "must be set, since lazuli.ports.metrics is bound to '" + bindHost + "', which other machines can reach");
        }
        String host = guarded ? bindHost : InetAddress.getLoopbackAddress().getHostAddress();
        int port = configured ? settings.port() : Math.min(clusterPort + PORT_DISTANCE, MonitoringSettings.MAX_PORT);
        CompletionStage<Void> open = endpoint.listen(vertx, host, port)
                .thenRun(() -> LOG.info("metrics are at {}://{}:{}/metrics", scheme, host, port));
        return configured ? open : open.exceptionally(failure -> {
            LOG.warn("no metrics at port {}: {}; set lazuli.ports.metrics", port, Failures.cause(failure).getMessage());
            return null;
        });
    }

    @Override
    public void close() {
        scraper.close();
        tracing.close();
        jvm.close();
        registry.close();
    }
}
