package io.lazuli.bench;

import io.lazuli.api.fabric.DeploymentApi;
import io.lazuli.api.fabric.OfDeployment;
import io.lazuli.api.volume.VolumeApi;
import io.lazuli.cli.admin.AdminClient;
import io.lazuli.kernel.files.DurableFiles;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Measures a volume with 100,000 files and a SQLite database: its snapshots on one node, and its moves on several. */
final class VolumeLoad {

    private static final String NAME = "rows";
    private static final VolumeApi.OfVolume VOLUME = new VolumeApi.OfVolume(NAME, "web", 0, "data");
    private static final int PAUSES = 9;
    private static final int SNAPSHOTS = 200;
    private static final int IDLE_SECONDS = 120;
    private static final Duration LOAD_TIME = Duration.ofSeconds(3);
    private static final Duration POLL_PAUSE = Duration.ofMillis(50);
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final double SECOND_NANOS = 1e9;

    private interface Step {
        double run() throws IOException, InterruptedException;
    }

    private final LaunchedCloud cloud;
    private final SpeedTable table;
    private final int rounds;
    private final HttpClient http;
    private AdminClient admin;

    VolumeLoad(LaunchedCloud cloud, SpeedTable table, int rounds) {
        this.cloud = cloud;
        this.table = table;
        this.rounds = rounds;
        // Not every resolver knows the names below localhost.
        this.http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).proxy(ProxySelector.of(
                new InetSocketAddress(GatewayProcess.LOOPBACK, cloud.gateways(NAME, "").getFirst().getPort()))).build();
    }

    void measure(Path directory, int mebibytes) throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory(directory, NAME);
        try (InputStream program = VolumeLoad.class.getResourceAsStream("volume.py")) {
            Files.copy(program, folder.resolve("volume.py"));
        }
        Files.writeString(folder.resolve("Procfile"), "web: python3 volume.py\n");
        cloud.addNodeOption("-Dlazuli.gateway.silence-timeout=5m");
        cloud.up();
        admin = cloud.adminClient();
        cloud.lazuli("deploy", folder.toString(), "--name", NAME, "--volume", "data");
        call("fill/" + mebibytes);
        snapshot();
        if (cloud.nodes() == 1) {
            measureRestores();
            measurePauses();
            measureIdle();
        } else {
            measureMoves(folder);
        }
        cloud.remove();
    }

    private void measureRestores() throws IOException, InterruptedException {
        double first = median(rounds, this::restoreSeconds);
        table.seconds("restore into an empty directory after one snapshot", 1, first);
        DoubleSummaryStatistics stored = new DoubleSummaryStatistics();
        while (stored.getCount() < SNAPSHOTS) {
            double before = uploadedBytes();
            long changedBytes = call("change/1");
            snapshot();
            stored.accept((uploadedBytes() - before) / changedBytes);
        }
        table.text("bytes stored when 1 % of the pages change", 1, String.format(Locale.ROOT,
                "%.2f times the change; %.2f to %.2f", stored.getAverage(), stored.getMin(), stored.getMax()));
        double last = median(rounds, this::restoreSeconds);
        table.seconds("restore after " + SNAPSHOTS + " snapshots", 1, last, SpeedTable.ratio(last, first, "that after one"));
    }

    /** Takes the directory from a stopped instance, and times a start after the failover until the node holds the volume. */
    private double restoreSeconds() throws IOException, InterruptedException {
        cloud.lazuli("stop", NAME);
        snapshot();
        // Deleting so many files would slow the disk down.
        Files.move(directory(), cloud.directoryOf("node-1").resolve(UUID.randomUUID().toString()));
        await(detail -> detail.volume().canFailOver());
        cloud.lazuli("volume", "failover", NAME, "--yes");
        long startNanos = System.nanoTime();
        admin.call(DeploymentApi.START, new OfDeployment(NAME));
        await(detail -> detail.volume().node() != null);
        double seconds = (System.nanoTime() - startNanos) / SECOND_NANOS;
        call("echo/0");
        return seconds;
    }

    private void measurePauses() throws IOException, InterruptedException {
        double read = median(PAUSES, this::readSeconds);
        table.seconds("a plain read of the cached database", 1, read);
        for (int rate : List.of(50, 1_000)) {
            call("rate/" + rate);
            long startNanos = System.nanoTime();
            double pause = median(PAUSES, () -> {
                // This keeps it in the page cache.
                readSeconds();
                Thread.sleep(LOAD_TIME);
                return snapshot().pauseMillis() / 1e3;
            });
            long reached = Math.round(call("rate/0") * SECOND_NANOS / (System.nanoTime() - startNanos));
            table.text("pauses of a snapshot at " + rate + " commits a second (" + reached + " with pauses)", 1,
                    String.format(Locale.ROOT, "%.3f s", pause), SpeedTable.ratio(pause, read, "a plain read"));
        }
    }

    private double readSeconds() throws IOException {
        ByteBuffer buffer = ByteBuffer.allocateDirect(128 << 10);
        try (FileChannel file = FileChannel.open(directory().resolve("data/rows.db"))) {
            long startNanos = System.nanoTime();
            while (file.read(buffer) >= 0) {
                buffer.clear();
            }
            return (System.nanoTime() - startNanos) / SECOND_NANOS;
        }
    }

    /** The rest of an idle node takes ten times as much, so it counts only the threads that are named after volumes. */
    private void measureIdle() throws IOException, InterruptedException {
        VolumeApi.Summary before = snapshot();
        Map<Path, Long> first = threadNanos();
        Map<Path, Long> last = new HashMap<>();
        for (int second = 0; second < IDLE_SECONDS; second++) {
            Thread.sleep(Duration.ofSeconds(1));
            last.putAll(threadNanos());
        }
        long nanos = last.keySet().stream().mapToLong(thread -> last.get(thread) - first.getOrDefault(thread, 0L)).sum();
        table.text("idle", 1, String.format(Locale.ROOT, "%.4f of a core, %d snapshots", nanos / SECOND_NANOS / IDLE_SECONDS,
                volume().newest().number() - before.newest().number()));
    }

    private Map<Path, Long> threadNanos() throws IOException {
        Map<Path, Long> nanos = new HashMap<>();
        for (Path thread : DurableFiles.list(Path.of("/proc/" + cloud.process(1).pid() + "/task"))) {
            try {
                if (Files.readString(thread.resolve("comm")).contains("volume")) {
                    nanos.put(thread, Long.parseLong(Files.readString(thread.resolve("schedstat")).split(" ", 2)[0]));
                }
            } catch (IOException e) {
                System.err.println("a thread has ended: " + e);
            }
        }
        return nanos;
    }

    private void measureMoves(Path folder) throws IOException, InterruptedException {
        Files.createFile(Files.createDirectory(folder.resolve("data")).resolve("rows.db"));
        cloud.lazuli("deploy", folder.toString(), "--name", "plain");
        double restart = median(rounds, () -> gapSeconds("plain", "restart", "plain/web/0"));
        table.seconds("gap of a restart without a volume", cloud.nodes(), restart);
        double move = median(rounds, () -> {
            String node = volume().node();
            call("rate/50");
            double gap = gapSeconds(NAME, "node", "drain", node);
            cloud.lazuli("node", "resume", node);
            return gap;
        });
        table.seconds("gap of a move at 50 commits a second", cloud.nodes(), move,
                String.format(Locale.ROOT, "%.2f s more", move - restart));
    }

    /** The longest wait of the requests that are sent at a constant rate during the command. None may fail. */
    private double gapSeconds(String deployment, String... command) throws IOException, InterruptedException {
        List<CompletableFuture<Long>> waits = new CopyOnWriteArrayList<>();
        try (ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor()) {
            var unused = timer.scheduleAtFixedRate(() -> {
                long sentNanos = System.nanoTime();
                waits.add(send(deployment, "echo/0").thenApply(answer -> System.nanoTime() - sentNanos));
            }, 0, 2 * POLL_PAUSE.toMillis(), TimeUnit.MILLISECONDS);
            cloud.lazuli(command);
            Thread.sleep(LOAD_TIME);
        }
        return waits.stream().mapToLong(CompletableFuture::join).max().orElseThrow() / SECOND_NANOS;
    }

    /** It deletes the one before, because the number of those made by hand is limited. */
    private VolumeApi.Summary snapshot() throws IOException, InterruptedException {
        String id = UUID.randomUUID().toString();
        admin.call(VolumeApi.ORDER, new VolumeApi.PlaceOrder(NAME, "web", 0, "data", id, null, "", null));
        VolumeApi.Detail done = await(detail -> detail.snapshots().stream().anyMatch(one -> id.equals(one.requestId())));
        done.snapshots().stream().filter(one -> one.cause().equals("manual") && !id.equals(one.requestId())).forEach(
                old -> admin.call(VolumeApi.DELETE_SNAPSHOT, new VolumeApi.OfSnapshot(NAME, "web", 0, "data", old.number())));
        return done.volume();
    }

    private VolumeApi.Detail await(Predicate<VolumeApi.Detail> wanted) throws IOException, InterruptedException {
        for (long startNanos = System.nanoTime(); System.nanoTime() - startNanos < TIMEOUT.toNanos(); Thread.sleep(POLL_PAUSE)) {
            VolumeApi.Detail detail = admin.call(VolumeApi.SHOW, VOLUME);
            if (wanted.test(detail)) {
                return detail;
            }
        }
        throw new IOException("waited too long for " + volume());
    }

    private VolumeApi.Summary volume() {
        return admin.call(VolumeApi.SHOW, VOLUME).volume();
    }

    private Path directory() {
        return cloud.directoryOf("node-1").resolve("volumes").resolve(volume().id());
    }

    private double uploadedBytes() {
        return admin.metrics(cloud.adminEndpoint(1)).join().orElseThrow().lines()
                .filter(line -> line.startsWith("lazuli_volume_uploaded_bytes"))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ')))).findAny().orElseThrow();
    }

    private long call(String path) {
        return send(NAME, path).join();
    }

    private CompletableFuture<Long> send(String deployment, String path) {
        URI url = cloud.gateways(deployment, "/" + path).getFirst();
        return http.sendAsync(HttpRequest.newBuilder(url).build(), BodyHandlers.ofString())
                .thenApply(answer -> Long.parseLong(answer.body()));
    }

    private static double median(int count, Step step) throws IOException, InterruptedException {
        double[] figures = new double[count];
        for (int i = 0; i < count; i++) {
            figures[i] = step.run();
        }
        System.err.println(Arrays.toString(figures));
        Arrays.sort(figures);
        return figures[count / 2];
    }
}
