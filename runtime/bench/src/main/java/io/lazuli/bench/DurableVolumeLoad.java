package io.lazuli.bench;

import io.lazuli.api.fabric.DeploymentApi;
import io.lazuli.api.fabric.OfDeployment;
import io.lazuli.api.volume.VolumeApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.kernel.config.Sizes;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Measures what held answers cost a SQLite application with a database of 64 MiB, beside the same application without them. */
final class DurableVolumeLoad {

    private static final String NAME = "durable";
    private static final String PLAIN = "plain";
    private static final String APPEND = "/append";
    private static final int CLIENTS = 64;
    private static final int NEIGHBOUR_MIB = 300;
    private static final int STEADY_WRITES_PER_SECOND = 400;
    private static final Duration WARM_UP = Duration.ofSeconds(40);
    private static final Duration ROUND = Duration.ofSeconds(15);
    private static final Duration QUIET_TIME = Duration.ofMinutes(10);
    private static final Duration POLL_PAUSE = Duration.ofMillis(20);
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final LaunchedCloud cloud;
    private final SpeedTable table;
    private AdminClient admin;

    DurableVolumeLoad(LaunchedCloud cloud, SpeedTable table) {
        this.cloud = cloud;
        this.table = table;
    }

    /** @param steadyTime of the writes before the space is measured on one node; zero to leave that out */
    void measure(Path directory, Duration steadyTime) throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory(directory, NAME);
        try (InputStream program = DurableVolumeLoad.class.getResourceAsStream("durable.py")) {
            Files.copy(program, folder.resolve("durable.py"));
        }
        Files.writeString(folder.resolve("Procfile"), "web: python3 durable.py\n");
        cloud.up();
        admin = cloud.adminClient();
        cloud.lazuli("deploy", folder.toString(), "--name", NAME, "--volume", "data", "--durable");
        post(NAME, "/fill");
        if (steadyTime.isZero()) {
            cloud.lazuli("deploy", folder.toString(), "--name", PLAIN, "--volume", "data");
            measureRates(folder);
        } else {
            measureSpace(steadyTime);
        }
        cloud.remove();
    }

    private void measureRates(Path folder) throws IOException, InterruptedException {
        load(NAME, APPEND, CLIENTS, WARM_UP);
        load(NAME, APPEND, 1, WARM_UP);
        table.rate("a lone write that is not held", cloud.nodes(), load(PLAIN, APPEND, 1, ROUND));
        table.rate("a lone durable write", cloud.nodes(), load(NAME, APPEND, 1, ROUND));
        ClosedLoop.Result plain = load(PLAIN, APPEND, CLIENTS, ROUND);
        cloud.lazuli("rm", PLAIN, "--purge", "--yes");
        ClosedLoop.Result many = load(NAME, APPEND, CLIENTS, ROUND);
        table.rate(CLIENTS + " clients append", cloud.nodes(), many, SpeedTable.ratio(many, plain, "writes that are not held"));
        // It writes its file again and again without a sync, so the file system always has much to write.
        Process neighbour = new ProcessBuilder("python3", "-c", """
                import os, time
                file = os.open("neighbour", os.O_CREAT | os.O_WRONLY)
                while True:
                    for mebibyte in range(%d):
                        os.pwrite(file, bytes(1 << 20), mebibyte << 20)
                    time.sleep(1)
                """.formatted(NEIGHBOUR_MIB)).directory(folder.toFile()).inheritIO().start();
        try {
            ClosedLoop.Result beside = load(NAME, APPEND, CLIENTS, ROUND);
            table.rate("the same beside a neighbour that writes " + NEIGHBOUR_MIB + " MiB", cloud.nodes(), beside,
                    SpeedTable.ratio(beside, many, "that alone"));
        } finally {
            neighbour.destroyForcibly().waitFor();
            Files.deleteIfExists(folder.resolve("neighbour"));
        }
        table.rate(CLIENTS + " clients overwrite random pages", cloud.nodes(), load(NAME, "/overwrite", CLIENTS, ROUND));
    }

    private void measureSpace(Duration steadyTime) throws IOException, InterruptedException {
        double first = restoreSeconds();
        long mostBytes = 0;
        long startNanos = System.nanoTime();
        AtomicLong sent = new AtomicLong();
        long answered = 0;
        while (System.nanoTime() - startNanos < steadyTime.toNanos()) {
            answered += ClosedLoop.run((connection, path) -> {
                LockSupport.parkNanos(startNanos - System.nanoTime()
                        + TimeUnit.SECONDS.toNanos(sent.getAndIncrement()) / STEADY_WRITES_PER_SECOND);
                return connection.request("POST", APPEND, "", "");
            }, cloud.gateways(NAME, ""), CLIENTS, ROUND).answered();
            mostBytes = Math.max(mostBytes, volume().storedBytes());
        }
        Thread.sleep(QUIET_TIME);
        VolumeApi.Summary volume = volume();
        table.text("stored ten minutes after " + answered + " writes in " + steadyTime.toMinutes() + " minutes", cloud.nodes(),
                Sizes.format(volume.storedBytes()) + "; at most " + Sizes.format(mostBytes) + " before",
                SpeedTable.ratio(volume.storedBytes(), volume.usedBytes(), "the volume"));
        long diskBytes;
        try (Stream<Path> files = Files.walk(cloud.directoryOf("node-1"))) {
            diskBytes = files.mapToLong(file -> file.toFile().length()).sum();
        }
        table.text("all files of the first node", cloud.nodes(), Sizes.format(diskBytes),
                SpeedTable.ratio(diskBytes, volume.usedBytes(), "the volume"));
        double last = restoreSeconds();
        table.seconds("restore into an empty directory", cloud.nodes(), last, SpeedTable.ratio(last, first, "that before"));
    }

    /** The median of three. Each takes the directory from the stopped instance, and times a start until a node holds it. */
    private double restoreSeconds() throws IOException, InterruptedException {
        double[] seconds = new double[3];
        for (int round = 0; round < seconds.length; round++) {
            cloud.lazuli("stop", NAME);
            cloud.lazuli("volume", "snapshot", NAME);
            Path volumes = cloud.directoryOf(volume().node()).resolve("volumes");
            Files.move(volumes.resolve(volume().id()), cloud.directoryOf("taken-" + UUID.randomUUID()));
            await(VolumeApi.Summary::canFailOver);
            cloud.lazuli("volume", "failover", NAME, "--yes");
            long startNanos = System.nanoTime();
            admin.call(DeploymentApi.START, new OfDeployment(NAME));
            await(volume -> volume.node() != null);
            seconds[round] = (System.nanoTime() - startNanos) / 1e9;
            post(NAME, APPEND);
        }
        Arrays.sort(seconds);
        return seconds[1];
    }

    private ClosedLoop.Result load(String deployment, String path, int clients, Duration time)
            throws IOException, InterruptedException {
        ClosedLoop.Result result = ClosedLoop.run(
                (connection, own) -> connection.request("POST", path, "", ""), cloud.gateways(deployment, ""), clients, time);
        if (result.failures() > 0) {
            throw new IOException(result.failures() + " writes to " + deployment + " have failed");
        }
        return result;
    }

    private void post(String deployment, String path) throws IOException {
        try (HttpConnection connection = new HttpConnection(cloud.gateways(deployment, "").getFirst())) {
            if (connection.exchange(connection.request("POST", path, "", "")) != HttpURLConnection.HTTP_OK) {
                throw new IOException(path + " has failed: " + connection.body());
            }
        }
    }

    private void await(Predicate<VolumeApi.Summary> wanted) throws IOException, InterruptedException {
        for (long startNanos = System.nanoTime(); !wanted.test(volume()); Thread.sleep(POLL_PAUSE)) {
            if (System.nanoTime() - startNanos > TIMEOUT.toNanos()) {
                throw new IOException("waited too long for " + volume());
            }
        }
    }

    private VolumeApi.Summary volume() {
        return admin.call(VolumeApi.SHOW, new VolumeApi.OfVolume(NAME, "web", 0, "data")).volume();
    }
}
