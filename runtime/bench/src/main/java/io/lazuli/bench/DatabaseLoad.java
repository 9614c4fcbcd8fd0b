package io.lazuli.bench;

import io.lazuli.api.database.DatabaseApi;
import io.lazuli.api.monitor.StatusApi;
import io.lazuli.kernel.HostPort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Runs pgbench on one primary in four ways, all without TLS: directly, through HAProxy, through the address that the nodes of a
 * machine share, and through the last node's own port. That port has one proxy, as a machine with a single node has.
 */
record DatabaseLoad(LaunchedCloud cloud, Path directory, Servers servers, SpeedTable table) {

    static final String NAME = "bench";

    private static final int CLIENTS = 8;
    /** More branches than clients, so that writers seldom wait for a row. */
    private static final int SCALE = 10;
    private static final int WARM_UP_PART = 4;
    private static final int READY_TRIES = 6_000;
    private static final long READY_POLL_MILLIS = 100;
    private static final double KIB_PER_MIB = 1_024;
    private static final Pattern RATE = Pattern.compile("tps = ([\\d.]+)");
    private static final Pattern PSS_KIB = Pattern.compile("(?m)^Pss:\\s+(\\d+)");
    private static final String HAPROXY = """
            listen database
              mode tcp
              timeout connect 5s
              timeout client 1m
              timeout server 1m
              bind %1$s:%2$d
              server primary %1$s:%3$d
            """;

    private enum Way { DIRECT, ADDRESS, ONE_NODE, HAPROXY }

    void measure(Rounds rounds) throws IOException, InterruptedException {
        cloud.up();
        long startNanos = System.nanoTime();
        cloud.lazuli("database", "create", NAME);
        table.seconds("`lazuli database create`", cloud.nodes(), (System.nanoTime() - startNanos) / 1e9);
        DatabaseApi.Database database = awaitAllCopies(cloud, NAME);
        for (DatabaseApi.Copy copy : database.copies()) {
            table.text("memory (PSS) of an idle " + copy.role(), cloud.nodes(), Math.round(pssMib(copy.pid())) + " MiB");
        }
        Map<Way, String> targets = targets(database);
        initialize(targets.get(Way.ADDRESS));
        for (String script : List.of("select-only", "tpcb-like")) {
            compare(script, targets, rounds);
        }
        servers.close();
        cloud.remove();
    }

    /** The rate of one run that writes through the address, in a cloud that ends afterwards. */
    ClosedLoop.Result writes(Duration warmUp, Duration time) throws IOException, InterruptedException {
        cloud.up();
        cloud.lazuli("database", "create", NAME);
        String target = targetWithoutPort() + awaitAllCopies(cloud, NAME).address().port();
        initialize(target);
        pgbench("tpcb-like", target, warmUp);
        double rate = pgbench("tpcb-like", target, time);
        cloud.remove();
        return new ClosedLoop.Result(0, rate, 0, 0, 0, 0);
    }

    private void initialize(String target) throws IOException, InterruptedException {
        servers.run("pgbench", List.of("pgbench", "--initialize", "--quiet", "--scale=" + SCALE, target));
    }

    static DatabaseApi.Database awaitAllCopies(LaunchedCloud cloud, String name) throws IOException, InterruptedException {
        for (int tries = 0; tries < READY_TRIES; tries++) {
            DatabaseApi.Database database = cloud.adminClient().call(DatabaseApi.SHOW, new DatabaseApi.OfDatabase(name));
            if (database.state().equals("ready")) {
                return database;
            }
            Thread.sleep(READY_POLL_MILLIS);
        }
        throw new IOException("the database has not got all its copies");
    }

    static DatabaseApi.Copy primaryOf(DatabaseApi.Database database) {
        return database.copies().stream().filter(copy -> copy.node().equals(database.primary())).findAny().orElseThrow();
    }

    /** Starts HAProxy, and gives a connection string for each way. */
    private Map<Way, String> targets(DatabaseApi.Database database) throws IOException, InterruptedException {
        int direct = primaryOf(database).port();
        int haproxy = Servers.freePort();
        Path conf = directory.resolve("haproxy.cfg");
        Files.writeString(conf, HAPROXY.formatted(GatewayProcess.LOOPBACK, haproxy, direct));
        servers.start("haproxy", haproxy, List.of("haproxy", "-db", "-f", conf.toString()));
        String target = targetWithoutPort();
        String ofLastNode = cloud.adminClient().call(StatusApi.STATUS).nodes().getLast().endpoints().get("database");
        return Map.of(Way.DIRECT, target + direct, Way.ADDRESS, target + database.address().port(),
                Way.ONE_NODE, target + HostPort.parse(ofLastNode).port(), Way.HAPROXY, target + haproxy);
    }

    private String targetWithoutPort() throws IOException {
        DatabaseApi.Login login = cloud.adminClient().call(DatabaseApi.PASSWORD, new DatabaseApi.OfDatabase(NAME));
        Path passwords = Files.writeString(Files.createTempFile(directory, "pgpass", ""), "*:*:*:*:" + login.password() + "\n");
        return "host=%s dbname=%s user=%s passfile=%s sslmode=disable port="
                .formatted(GatewayProcess.LOOPBACK, NAME, login.user(), passwords.getFileName());
    }

    /** Each round begins with another way. A ratio is the median of the rounds' ratios, so a drift of the machine cancels out. */
    private void compare(String script, Map<Way, String> targets, Rounds rounds) throws IOException, InterruptedException {
        pgbench(script, targets.get(Way.ADDRESS), rounds.warmUp().dividedBy(WARM_UP_PART));
        List<Way> order = new ArrayList<>(List.of(Way.values()));
        List<Map<Way, Double>> results = new ArrayList<>();
        for (int round = 1; round <= rounds.count(); round++) {
            Map<Way, Double> rates = new EnumMap<>(Way.class);
            for (Way way : order) {
                rates.put(way, pgbench(script, targets.get(way), rounds.time()));
            }
            System.err.println("round " + round + ": " + script + ": " + rates);
            results.add(rates);
            Collections.rotate(order, 1);
        }
        String title = "pgbench " + script + ", " + CLIENTS + " clients, ";
        table.rate(title + "direct", cloud.nodes(), rate(results, Way.DIRECT));
        table.rate(title + "through HAProxy", cloud.nodes(), rate(results, Way.HAPROXY),
                ratio(results, Way.HAPROXY, Way.DIRECT, "direct"));
        for (Way way : List.of(Way.ADDRESS, Way.ONE_NODE)) {
            table.rate(title + (way == Way.ADDRESS ? "through the address" : "through one node"), cloud.nodes(),
                    rate(results, way), ratio(results, way, Way.DIRECT, "direct"), ratio(results, way, Way.HAPROXY, "HAProxy"));
        }
    }

    private static ClosedLoop.Result rate(List<Map<Way, Double>> results, Way way) {
        return new ClosedLoop.Result(0, median(results.stream().map(rates -> rates.get(way))), 0, 0, 0, 0);
    }

    private static String ratio(List<Map<Way, Double>> results, Way way, Way base, String nameOfBase) {
        return SpeedTable.ratio(median(results.stream().map(rates -> rates.get(way) / rates.get(base))), 1, nameOfBase);
    }

    static double median(Stream<Double> values) {
        List<Double> sorted = values.sorted().toList();
        return sorted.get(sorted.size() / 2);
    }

    private double pgbench(String script, String target, Duration time) throws IOException, InterruptedException {
        return number(RATE, servers.run("pgbench", List.of("pgbench", "--no-vacuum", "--builtin=" + script, "--client=" + CLIENTS,
                "--time=" + Math.max(1, time.toSeconds()), target)));
    }

    private static double pssMib(long postmasterPid) throws IOException {
        ProcessHandle postmaster = ProcessHandle.of(postmasterPid).orElseThrow();
        double sumKib = 0;
        for (ProcessHandle process : Stream.concat(Stream.of(postmaster), postmaster.descendants()).toList()) {
            try {
                sumKib += number(PSS_KIB, Files.readString(Path.of("/proc/" + process.pid() + "/smaps_rollup")));
            } catch (IOException e) {
                System.err.println("the memory of a process is not counted: " + e);
            }
        }
        return sumKib / KIB_PER_MIB;
    }

    private static double number(Pattern pattern, String text) throws IOException {
        return pattern.matcher(text).results().findFirst().map(found -> Double.valueOf(found.group(1)))
                .orElseThrow(() -> new IOException("no " + pattern + " in:\n" + text));
    }
}
