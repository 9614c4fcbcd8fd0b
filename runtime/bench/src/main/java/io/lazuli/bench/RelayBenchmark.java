package io.lazuli.bench;

import io.lazuli.bench.role.Greeter;
import io.lazuli.kernel.files.DurableFiles;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Measures answers of 1 KiB through the relay, on three nodes. The role has one instance, and only the gateways of other nodes
 * get requests. Clients make their handshakes before the clock starts. Run by hand.
 */
@Command(name = "relay-benchmark", mixinStandardHelpOptions = true, sortOptions = false, showDefaultValues = true)
public final class RelayBenchmark implements Callable<Integer> {

    private static final String CONF = "roles.web { kind = web, class = %s, instances = 1, settings.version = %s }";
    private static final int NODES = 3;
    private static final int ANSWER_BYTES = 1 << 10;
    private static final Optional<String> TLS = Optional.of("native");
    private static final Duration ROUND = Duration.ofSeconds(6);
    private static final int ROUND_CONNECTIONS = 64;
    private static final Duration FIRST_SECONDS = Duration.ofSeconds(5);
    private static final int FIRST_CONNECTIONS = 32;

    enum Part { PAUSES, FIRST }

    @Parameters(description = "PAUSES: rounds of 6 s with TLS and without, in turns. FIRST: a new gateway's first five seconds.")
    private Part part;

    @Option(names = "--distribution", required = true, description = "The distribution to measure. The last one counts.")
    private Path distribution;

    @Option(names = "--beside", description = "Another distribution, with which FIRST is compared.")
    private Optional<Path> beside;

    @Option(names = "--rounds", defaultValue = "3", description = "Of PAUSES. The median counts.")
    private int roundCount;

    @Option(names = "--warm-up-seconds", defaultValue = "170", description = "Of both clouds of PAUSES together.")
    private int warmUpSeconds;

    @Option(names = "--starts", defaultValue = "2",
            description = "Of each distribution in FIRST. The best counts, because the client is new in the first too.")
    private int starts;

    @Option(names = "--instance-warm-up-seconds", defaultValue = "15",
            description = "Before FIRST, through the gateway of the instance's own node. With 0 the instance is new too.")
    private int instanceWarmUpSeconds;

    @Option(names = "--port-offset", defaultValue = "5000", description = "Of the clouds.")
    private int portOffset;

    private final SpeedTable table = new SpeedTable();
    private final List<LaunchedCloud> clouds = new CopyOnWriteArrayList<>();
    private Path directory;

    public static void main(String[] args) {
        System.exit(new CommandLine(new RelayBenchmark()).setCaseInsensitiveEnumValuesAllowed(true)
                .setOverwrittenOptionsAllowed(true).execute(args));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (roundCount < 1 || starts < 1 || warmUpSeconds < 1) {
            System.err.println("rounds, starts and seconds must be at least 1");
            return CommandLine.ExitCode.USAGE;
        }
        directory = Files.createTempDirectory("relay");
        // Nodes outlive the process that started them, also after Ctrl-C.
        Runtime.getRuntime().addShutdownHook(new Thread(this::cleanUp));
        switch (part) {
            case PAUSES -> measurePauses();
            case FIRST -> measureFirstSeconds();
        }
        System.out.println(table);
        return 0;
    }

    /** The round of one cloud is the pause of the other. */
    private void measurePauses() throws IOException, InterruptedException {
        LaunchedCloud plain = start(distribution, portOffset, Optional.empty());
        LaunchedCloud secure = start(distribution, plain.nextPortOffset(), TLS);
        Map<String, Rounds.Load> loads = new LinkedHashMap<>();
        loads.put("plain", time -> run(plain, remoteGateways(plain), ROUND_CONNECTIONS, time));
        loads.put("TLS", time -> run(secure, remoteGateways(secure), ROUND_CONNECTIONS, time));
        Map<String, ClosedLoop.Result> results = new Rounds(Duration.ofSeconds(warmUpSeconds), roundCount, ROUND).medians(loads);
        table.rate("to another node, plain", NODES, results.get("plain"));
        table.rate("through the relay, TLS", NODES, results.get("TLS"),
                SpeedTable.ratio(results.get("TLS"), results.get("plain"), "plain"));
    }

    private void measureFirstSeconds() throws IOException, InterruptedException {
        Map<Path, List<ClosedLoop.Result>> results = new LinkedHashMap<>();
        for (int start = 0; start < starts; start++) {
            for (Path side : Stream.concat(Stream.of(distribution), beside.stream()).toList()) {
                LaunchedCloud cloud = start(side, portOffset, TLS);
                List<URI> own = new ArrayList<>(cloud.gateways("site", "/"));
                own.removeAll(remoteGateways(cloud));
                run(cloud, own, FIRST_CONNECTIONS, Duration.ofSeconds(instanceWarmUpSeconds));
                ClosedLoop.Result result = run(cloud, remoteGateways(cloud).subList(0, 1), FIRST_CONNECTIONS, FIRST_SECONDS);
                cloud.kill();
                System.err.println(side + ": " + result);
                results.computeIfAbsent(side, first -> new ArrayList<>()).add(result);
            }
        }
        Path base = beside.orElse(distribution);
        results.forEach((side, all) -> table.rate("first five seconds, " + side, NODES, best(all),
                SpeedTable.ratio(best(all), best(results.get(base)), base.toString()),
                all.stream().mapToLong(ClosedLoop.Result::failures).sum() + " failed"));
    }

    private static ClosedLoop.Result best(List<ClosedLoop.Result> results) {
        return Collections.max(results, Comparator.comparing(ClosedLoop.Result::perSecond));
    }

    private LaunchedCloud start(Path of, int offset, Optional<String> engine) throws IOException, InterruptedException {
        String name = "cloud-" + clouds.size();
        LaunchedCloud cloud = new LaunchedCloud(of.toAbsolutePath(), directory.resolve(name), NODES, offset, engine);
        clouds.add(cloud);
        Path site = RolePackages.extended(cloud.sample("cart"), List.of(Greeter.class),
                sample -> CONF.formatted(Greeter.class.getName(), "a".repeat(ANSWER_BYTES)), directory.resolve(name + ".jar"));
        cloud.up();
        cloud.lazuli("deploy", site.toString(), "--name", "site");
        return cloud;
    }

    private static List<URI> remoteGateways(LaunchedCloud cloud) {
        String node = cloud.adminClient().get("/instances").at("/instances/0/node").asText();
        List<URI> gateways = new ArrayList<>(cloud.gateways("site", "/"));
        gateways.remove(Integer.parseInt(node.substring("node-".length())) - 1);
        return gateways;
    }

    private static ClosedLoop.Result run(LaunchedCloud cloud, List<URI> gateways, int connections, Duration time)
            throws IOException, InterruptedException {
        Optional<SSLContext> tls = cloud.clientTls();
        List<HttpConnection> open = new ArrayList<>();
        for (int i = 0; i < connections; i++) {
            open.add(new HttpConnection(gateways.get(i % gateways.size()), tls));
            open.getLast().connect();
        }
        return ClosedLoop.run((connection, path) -> connection.request("GET", path, "", ""), open, time);
    }

    private void cleanUp() {
        try {
            for (LaunchedCloud cloud : clouds) {
                cloud.kill();
            }
            DurableFiles.deleteTree(directory);
        } catch (IOException e) {
            System.err.println(directory + " is left: " + e);
        }
    }
}
