package io.lazuli.bench;

import io.lazuli.bench.role.Greeter;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Compares sandboxes with their own network to sandboxes on the shared one, on one node. */
record NetworkLoad(LaunchedCloud cloud, Path directory, int connections, SpeedTable table) {

    private static final String CONF = """
            roles.web { kind = web, class = %s, instances = 0, settings.version = %s }
            roles.program { kind = worker, command = [sleep, "3600"], instances = 0 }
            roles.reader { kind = job, command = [wrk, "-t1", "-c%d"] }
            """;
    private static final List<String> SIDES = List.of("shared", "own");
    private static final int KIB = 1_024;
    private static final List<Integer> BLOB_KIB = List.of(1, 100, 4_096);
    private static final int IDLE_INSTANCES = 30;
    private static final Pattern RATE = Pattern.compile("Requests/sec: +([0-9.]+)");

    void measure(Rounds rounds, int starts) throws IOException, InterruptedException {
        cloud.up();
        Path jar = RolePackages.extended(cloud.sample("cart"), List.of(Greeter.class),
                sample -> CONF.formatted(Greeter.class.getName(), "x".repeat(KIB), connections), directory.resolve("roles.jar"));
        for (String side : SIDES) {
            cloud.lazuli("project", "create", side, "--no-network");
            if (side.equals("own")) {
                // Unlike create, this fails where the node cannot do it.
                cloud.lazuli("project", "set", side, "--network");
            }
            cloud.lazuli("deploy", jar.toString(), "--name", side, "--project", side);
        }
        measureMemory();
        new SandboxLoad(cloud, directory).compareStarts(SIDES, List.of("web", "program"), "with its own network", starts, table);
        for (String side : SIDES) {
            scale(side, "web", 1);
        }
        compare("gateway, 1 KiB", rounds, side -> time -> ClosedLoop.run(
                (connection, path) -> connection.request("GET", path, "", ""), cloud.gateways(side, "/"), connections, time));
        measureBlobs(rounds);
        cloud.remove();
    }

    private void measureBlobs(Rounds rounds) throws IOException, InterruptedException {
        URI blobs = cloud.endpoints(Workload.Service.BLOB).getFirst();
        Workload.BLOB_WRITE.prepare(blobs);
        for (int kib : BLOB_KIB) {
            String path = blobs.getPath() + "/bench/" + kib + Workload.SAS;
            try (HttpConnection connection = new HttpConnection(blobs)) {
                connection.exchange(connection.request("PUT", path, "x-ms-blob-type: BlockBlob\r\n", "b".repeat(kib * KIB)));
            }
            compare("blob reads from inside, " + kib + " KiB", rounds, side -> time -> {
                String output = cloud.lazuli(
                        "run", side + "/reader", "--", "-d" + Math.max(1, time.toSeconds()), blobs.resolve(path).toString());
                Matcher rate = RATE.matcher(output);
                if (!rate.find() || output.contains("Non-2xx")) {
                    throw new IOException("reads have failed:\n" + output);
                }
                return new ClosedLoop.Result(0, Double.parseDouble(rate.group(1)), 0, 0, 0, 0);
            });
        }
    }

    private void compare(String what, Rounds rounds, Function<String, Rounds.Load> ofSide)
            throws IOException, InterruptedException {
        Map<String, ClosedLoop.Result> results = rounds.medians(SIDES.stream().collect(Collectors.toMap(side -> side, ofSide)));
        SIDES.forEach(side -> table.rate(what + ", " + side + " network", cloud.nodes(), results.get(side),
                SpeedTable.ratio(results.get(side), results.get("shared"), "the shared one")));
    }

    /** A network has no process, so it costs only memory of the kernel. The machine must be idle for that figure. */
    private void measureMemory() throws IOException, InterruptedException {
        List<ProcessHandle> helpers = cloud.process(1).children().toList();
        Pattern ofKernel = Pattern.compile("(?:Slab|Percpu|VmallocUsed): +([0-9]+)");
        for (String side : SIDES) {
            long beforeKib = sumKib("meminfo", ofKernel);
            scale(side, "program", IDLE_INSTANCES);
            table.text("kernel memory of an instance, " + side + " network", cloud.nodes(),
                    (sumKib("meminfo", ofKernel) - beforeKib) / IDLE_INSTANCES + " KiB");
        }
        for (ProcessHandle helper : helpers) {
            table.text("memory (PSS) of the hub's " + Path.of(helper.info().command().orElseThrow()).getFileName(), cloud.nodes(),
                    sumKib(helper.pid() + "/smaps_rollup", Pattern.compile("\nPss: +([0-9]+)")) + " KiB");
        }
        for (String side : SIDES) {
            scale(side, "program", 0);
        }
    }

    private static long sumKib(String procFile, Pattern figures) throws IOException {
        return figures.matcher(Files.readString(Path.of("/proc", procFile))).results()
                .mapToLong(found -> Long.parseLong(found.group(1))).sum();
    }

    private void scale(String side, String role, int count) throws IOException, InterruptedException {
        SandboxLoad.scale(cloud.adminClient(), side, role, count, instances -> instances.size() == count
                && instances.findValuesAsText("state").stream().allMatch("ready"::equalsIgnoreCase));
    }
}
