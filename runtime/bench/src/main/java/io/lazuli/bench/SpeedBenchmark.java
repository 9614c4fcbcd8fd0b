package io.lazuli.bench;

import io.lazuli.bench.role.Asker;
import io.lazuli.kernel.files.DurableFiles;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures entities and the rest of the hot path beside storage and other products, and prints a table. Run by hand. */
@Command(name = "speed", mixinStandardHelpOptions = true, sortOptions = false, showDefaultValues = true)
public final class SpeedBenchmark implements Callable<Integer> {

    private static final String TABLE_READS = "table reads";
    private static final String QUEUE_PUTS = "queue puts";
    private static final String ASKER = "roles.cart.instances = %d%nroles.asker { kind = web, class = %s }%n";
    /** Blobs fill the disk quickly, and little Java code moves them. */
    private static final double SECOND_MILLIS = 1e3;
    private static final int STARTS_PER_ROUND = 5;

    enum Part {
        START, PEER, ENTITIES, QUEUE_ROLE, BLOBS, SWAP, GATEWAY, TLS, WORKFLOWS, SLEEPERS, SANDBOX, DECISION, DATABASE, TOKEN,
        SIGN_IN, RESTORE, ARCHIVE, CHANGES, STEP_COST, NETWORK, VOLUME, IMAGE, DURABLE_ENTITIES, WAITS, DURABLE_VOLUME
    }

    @Option(names = "--distribution", required = true, description = "The distribution to measure.")
    private Path distribution;

    @Option(names = "--beside", description = "Another distribution, with which START and WAITS are compared.")
    private Optional<Path> beside;

    @Option(names = "--postgres", description = "The directory of PostgreSQL's programs, for the peers.")
    private Optional<Path> postgres;

    @Option(names = "--temporal", description = "The program temporal, with whose development server workflows are compared.")
    private Optional<Path> temporal;

    @Option(names = "--azurite", description = "The program azurite-blob, with which blobs are compared.")
    private Optional<Path> azurite;

    @Option(names = "--rclone", description = "The program rclone, with which WAITS compares sync.")
    private Optional<Path> rclone;

    @Option(names = "--parts", split = ",",
            description = "What to measure. GATEWAY needs nginx and wrk, SANDBOX bubblewrap, DATABASE pgbench and haproxy."
                    + " ARCHIVE needs pgbench, NETWORK wrk, VOLUME python3, IMAGE buildah, DURABLE_ENTITIES node and npm."
                    + " DURABLE_VOLUME needs python3. TLS and the parts after it run only if named.")
    private Set<Part> parts = EnumSet.range(Part.START, Part.GATEWAY);

    @Option(names = "--waits", split = ",", description = "The trials of WAITS. Each has its own number of nodes.")
    private Set<Waits.Kind> waitKinds = EnumSet.allOf(Waits.Kind.class);

    @Option(names = "--documents", defaultValue = "18000", description = "How many WAITS gives to the team site.")
    private int documents;

    @Option(names = "--nodes", split = ",", defaultValue = "1,3", description = "The sizes of the clouds.")
    private List<Integer> sizes;

    @Option(names = "--connections", defaultValue = "64", description = "Each has one request under way.")
    private int connections;

    @Option(names = "--rounds", defaultValue = "3", description = "How often each figure is measured. The median counts.")
    private int roundCount;

    @Option(names = "--seconds", defaultValue = "3", description = "Of one measurement.")
    private int seconds;

    @Option(names = "--warm-up-seconds", defaultValue = "60",
            description = "For each node of a cloud with entities and of the three clouds of TLS. For each load of workflows.")
    private int warmUpSeconds;

    @Option(names = "--kills", defaultValue = "3", description = "Of the leader, with and without TLS. 0 leaves them out.")
    private int kills;

    @Option(names = "--megabytes", defaultValue = "1000", description = "Of the database of RESTORE; for VOLUME in MiB.")
    private int megabytes;

    @Option(names = "--minutes", defaultValue = "0",
            description = "DURABLE_VOLUME then writes for so long, and measures the space and a restore ten minutes later.")
    private int minutes;

    @Option(names = "--port-offset", defaultValue = "5000", description = "Of the clouds.")
    private int portOffset;

    @Option(names = "--data", defaultValue = "${sys:java.io.tmpdir}",
            description = "A directory on the disk to measure. The run needs about 20 GB there, and deletes them.")
    private Path data;

    private final SpeedTable table = new SpeedTable();
    private final List<LaunchedCloud> clouds = new CopyOnWriteArrayList<>();
    private final Map<Integer, ClosedLoop.Result> putsByNodes = new HashMap<>();
    private Rounds rounds;
    private Path directory;
    private Servers servers;
    private Waits waits;

    public static void main(String[] args) {
        System.exit(new CommandLine(new SpeedBenchmark()).setCaseInsensitiveEnumValuesAllowed(true).execute(args));
    }

    @Override
    public Integer call() throws IOException, InterruptedException, ExecutionException {
        if (Stream.concat(sizes.stream(), Stream.of(connections, roundCount, seconds, warmUpSeconds)).anyMatch(one -> one < 1)) {
            System.err.println("nodes, connections, rounds and seconds must be at least 1");
            return CommandLine.ExitCode.USAGE;
        }
        rounds = new Rounds(Duration.ofSeconds(warmUpSeconds), roundCount, Duration.ofSeconds(seconds));
        directory = Files.createTempDirectory(data.toAbsolutePath(), "speed");
        servers = new Servers(directory);
        waits = new Waits(Stream.concat(Stream.of(distribution), beside.stream()).map(Path::toAbsolutePath).toList(), directory,
                portOffset, new WaitSide.Options(rounds, connections, megabytes, documents, azurite.map(Path::toAbsolutePath),
                        rclone.map(Path::toAbsolutePath)));
        // Nodes outlive the process that started them, also after Ctrl-C.
        Runtime.getRuntime().addShutdownHook(new Thread(this::cleanUp));
        for (int nodes : sizes) {
            if (parts.contains(Part.START)) {
                measureStarts(nodes);
            }
            Map<String, ClosedLoop.Result> peer = parts.contains(Part.PEER) && postgres.isPresent() ? peer(nodes) : Map.of();
            if (Stream.of(Part.ENTITIES, Part.QUEUE_ROLE, Part.BLOBS, Part.SWAP).anyMatch(parts::contains)) {
                measureCloud(cloud(distribution, nodes), peer);
            }
            if (parts.contains(Part.TLS)) {
                measureTls(nodes);
            }
            if (parts.contains(Part.WORKFLOWS)) {
                measureWorkflows(nodes);
            }
            if (parts.contains(Part.DURABLE_ENTITIES)) {
                new DurableEntityLoad(cloud(distribution, nodes), directory, servers).measure(rounds, connections, table);
            }
            if (parts.contains(Part.SIGN_IN)) {
                new SignInLoad(cloud(distribution, nodes), directory, connections).measure(rounds, table);
            }
            if (parts.contains(Part.SLEEPERS)) {
                new WorkflowLoad(cloud(distribution, nodes), directory, table).measureSleepers(connections);
            }
            if (parts.contains(Part.STEP_COST) && nodes == 1) {
                new StepCostLoad(cloud(distribution, nodes), directory).measure(roundCount, table);
            }
            if (parts.contains(Part.SANDBOX)) {
                new SandboxLoad(cloud(distribution, nodes), directory).measure(STARTS_PER_ROUND * roundCount, table);
            }
            if (parts.contains(Part.NETWORK) && nodes == 1) {
                new NetworkLoad(cloud(distribution, nodes), directory, connections, table)
                        .measure(rounds, STARTS_PER_ROUND * roundCount);
            }
            if (parts.contains(Part.IMAGE) && nodes == 1) {
                new ImageLoad(cloud(distribution, nodes), directory).measure(STARTS_PER_ROUND * roundCount, table);
            }
            if (parts.contains(Part.VOLUME)) {
                new VolumeLoad(cloud(distribution, nodes), table, roundCount).measure(directory, megabytes);
            }
            if (parts.contains(Part.DURABLE_VOLUME)) {
                new DurableVolumeLoad(cloud(distribution, nodes), table).measure(directory, Duration.ofMinutes(minutes));
            }
            if (parts.contains(Part.DATABASE)) {
                new DatabaseLoad(cloud(distribution, nodes), directory, servers, table).measure(rounds);
            }
            if (parts.contains(Part.RESTORE)) {
                new ArchiveLoad(directory, servers, table).measureRestores(cloud(distribution, nodes), megabytes, roundCount);
            }
            if (parts.contains(Part.ARCHIVE)) {
                new ArchiveLoad(directory, servers, table)
                        .measureCost(cloud(distribution, nodes), cloud(distribution, nodes), rounds);
            }
            if (parts.contains(Part.TOKEN)) {
                new TokenLoad(cloud(distribution, nodes), table).measure(rounds);
            }
            if (parts.contains(Part.CHANGES)) {
                new ChangeLoad(cloud(distribution, nodes), table, connections).measure(rounds);
            }
            if (parts.contains(Part.DECISION)) {
                new DecisionLoad(cloud(distribution, nodes), table).measure(Duration.ofSeconds((long) roundCount * seconds));
            }
        }
        if (!parts.equals(Set.of(Part.WAITS))) {
            System.out.println(table + "\n");
        }
        if (parts.contains(Part.WAITS) && !waits.measure(waitKinds)) {
            return CommandLine.ExitCode.SOFTWARE;
        }
        return parts.contains(Part.GATEWAY) ? new CommandLine(new GatewayBenchmark()).execute("--warm-up", "25") : 0;
    }

    private Optional<Postgres> database() {
        return postgres.map(programs -> new Postgres(programs.toAbsolutePath(), directory, servers));
    }

    private LaunchedCloud cloud(Path of, int nodes) {
        clouds.add(new LaunchedCloud(of.toAbsolutePath(), directory.resolve("cloud-" + clouds.size()), nodes, portOffset));
        return clouds.getLast();
    }

    /** The clouds run side by side, so that they can take turns. */
    private void measureTls(int nodes) throws IOException, InterruptedException {
        Map<TlsLoad.Side, LaunchedCloud> sides = new EnumMap<>(TlsLoad.Side.class);
        int offset = portOffset;
        for (TlsLoad.Side side : TlsLoad.Side.values()) {
            clouds.add(new LaunchedCloud(
                    distribution.toAbsolutePath(), directory.resolve("cloud-" + clouds.size()), nodes, offset, side.engine()));
            sides.put(side, clouds.getLast());
            offset = clouds.getLast().nextPortOffset();
        }
        new TlsLoad(sides, connections, table).measure(rounds, kills, directory);
    }

    /** The peers keep one copy, so they run only beside one node. */
    private void measureWorkflows(int nodes) throws IOException, InterruptedException {
        Map<String, WorkflowPeer> peers = new LinkedHashMap<>();
        try {
            if (nodes == 1 && postgres.isPresent()) {
                peers.put("DBOS", new DbosPeer(database().orElseThrow().start("postgres-dbos")));
            }
            if (nodes == 1 && temporal.isPresent()) {
                peers.put("Temporal", new TemporalPeer(temporal.get().toAbsolutePath(), servers));
            }
            new WorkflowLoad(cloud(distribution, nodes), directory, table).measure(rounds, connections, peers);
        } finally {
            peers.values().forEach(WorkflowPeer::close);
            servers.close();
        }
    }

    /** The first start of an installation does not count: it records the archives for fast starts. */
    private void measureStarts(int nodes) throws IOException, InterruptedException {
        List<Path> sides = Stream.concat(Stream.of(distribution), beside.stream()).toList();
        Map<String, List<Duration>> times = new HashMap<>();
        for (int round = nodes == sizes.getFirst() ? 0 : 1; round <= roundCount; round++) {
            for (Path side : round % 2 == 0 ? sides : sides.reversed()) {
                LaunchedCloud cloud = cloud(side, nodes);
                Duration up = cloud.up();
                Duration down = cloud.down();
                System.err.println(side + ": up took " + up.toMillis() + " ms, down " + down.toMillis() + " ms");
                if (round > 0) {
                    times.computeIfAbsent("up" + side, first -> new ArrayList<>()).add(up);
                    times.computeIfAbsent("down" + side, first -> new ArrayList<>()).add(down);
                }
                cloud.remove();
            }
        }
        for (String command : List.of("up", "down")) {
            double own = medianSeconds(times.get(command + distribution));
            table.seconds("`lazuli " + command + "`", nodes, own, beside.map(
                    other -> SpeedTable.ratio(own, medianSeconds(times.get(command + other)), "the other version")).orElse(""));
        }
    }

    private static double medianSeconds(List<Duration> times) {
        return times.stream().sorted().toList().get(times.size() / 2).toMillis() / SECOND_MILLIS;
    }

    private Map<String, ClosedLoop.Result> peer(int nodes) throws IOException, InterruptedException {
        List<URI> carts = new PekkoPeer(database().orElseThrow(), servers).start(nodes);
        Map<String, Rounds.Load> loads = new LinkedHashMap<>();
        for (CartLoad load : CartLoad.values()) {
            loads.put(load.title, closedLoop(load, carts));
        }
        Map<String, ClosedLoop.Result> results = rounds.withWarmUp(rounds.warmUp().multipliedBy(nodes)).medians(loads);
        results.forEach((title, result) -> table.rate("Pekko on PostgreSQL: " + title, nodes, result));
        servers.close();
        return results;
    }

    private void measureCloud(LaunchedCloud cloud, Map<String, ClosedLoop.Result> peer)
            throws IOException, InterruptedException, ExecutionException {
        cloud.up();
        for (Workload workload : Workload.STANDARD) {
            workload.prepare(cloud.endpoints(workload.service).getFirst());
        }
        if (parts.contains(Part.ENTITIES)) {
            measureEntities(cloud, peer);
        }
        if (parts.contains(Part.QUEUE_ROLE) && cloud.nodes() == sizes.getFirst()) {
            new QueueRoleLoad(cloud, connections).measure(rounds, directory, table);
        }
        if (parts.contains(Part.SWAP) && cloud.nodes() == sizes.getLast()) {
            new SwapLoad(cloud, directory).measure(rounds.warmUp().dividedBy(3), table);
        }
        if (parts.contains(Part.BLOBS)) {
            measureBlobs(cloud);
        }
        cloud.remove();
    }

    private void measureEntities(LaunchedCloud cloud, Map<String, ClosedLoop.Result> peer)
            throws IOException, InterruptedException {
        int nodes = cloud.nodes();
        Path jar = RolePackages.extended(cloud.sample("cart"), List.of(Asker.class),
                sample -> sample + ASKER.formatted(nodes, Asker.class.getName()), directory.resolve("cart.jar"));
        cloud.lazuli("deploy", jar.toString(), "--name", "shop");
        Map<String, Rounds.Load> loads = new LinkedHashMap<>();
        loads.put(TABLE_READS, closedLoop(Workload.TABLE_READ, cloud.endpoints(Workload.Service.TABLE)));
        loads.put(QUEUE_PUTS, closedLoop(Workload.QUEUE_PUT, cloud.endpoints(Workload.Service.QUEUE)));
        URI asker = cloud.gateways("asker-shop", "").getFirst();
        for (CartLoad load : CartLoad.values()) {
            loads.put(load.title, closedLoop(load, cloud.gateways("shop", "/cart")));
            loads.put(load.title + ", from a role", time -> load.fromRole(asker, connections, time));
        }
        Map<String, ClosedLoop.Result> results = rounds.withWarmUp(rounds.warmUp().multipliedBy(nodes)).medians(loads);
        ClosedLoop.Result puts = results.get(QUEUE_PUTS);
        putsByNodes.put(nodes, puts);
        table.rate(TABLE_READS, nodes, results.get(TABLE_READS));
        table.rate(QUEUE_PUTS, nodes, puts,
                nodes > 1 && putsByNodes.containsKey(1) ? SpeedTable.ratio(puts, putsByNodes.get(1), "one node") : "");
        for (CartLoad load : CartLoad.values()) {
            String base = load == CartLoad.READS ? TABLE_READS : QUEUE_PUTS;
            for (String title : List.of(load.title, load.title + ", from a role")) {
                ClosedLoop.Result result = results.get(title);
                table.rate("entity " + title, nodes, result, Stream.concat(
                        Stream.of(SpeedTable.ratio(result, results.get(base), base)),
                        Stream.ofNullable(peer.get(title)).map(other -> SpeedTable.ratio(result, other, "the peer")))
                        .toArray(String[]::new));
            }
        }
        cloud.lazuli("stop", "shop");
    }

    private void measureBlobs(LaunchedCloud cloud) throws IOException, InterruptedException {
        ClosedLoop.Requests puts = new BlobPuts();
        Map<String, Rounds.Load> loads = new LinkedHashMap<>();
        loads.put("blobs", closedLoop(puts, cloud.endpoints(Workload.Service.BLOB)));
        if (azurite.isPresent()) {
            URI endpoint = BlobPuts.startAzurite(azurite.get(), servers, "azurite-" + cloud.nodes());
            loads.put("Azurite", closedLoop(puts, List.of(endpoint)));
        }
        Map<String, ClosedLoop.Result> results =
                rounds.withWarmUp(BlobPuts.WARM_UP.multipliedBy(loads.size())).medians(loads);
        table.rate("blob puts of 1 MiB", cloud.nodes(), results.get("blobs"),
                azurite.isPresent() ? SpeedTable.ratio(results.get("blobs"), results.get("Azurite"), "Azurite") : "");
        servers.close();
    }

    private Rounds.Load closedLoop(ClosedLoop.Requests requests, List<URI> endpoints) {
        return time -> ClosedLoop.run(requests, endpoints, connections, time);
    }

    private void cleanUp() {
        try {
            waits.end();
            servers.close();
            for (LaunchedCloud cloud : clouds) {
                cloud.end();
            }
            DurableFiles.deleteTree(directory);
        } catch (IOException | InterruptedException e) {
            System.err.println("nodes may still run in " + directory + ": " + e);
        }
    }
}
