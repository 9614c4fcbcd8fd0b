package io.lazuli.systemtest.store;

import com.azure.storage.common.StorageSharedKeyCredential;
import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.security.AccountSas;
import io.lazuli.security.SigningKey;
import io.lazuli.systemtest.load.Broken;
import io.lazuli.systemtest.load.ConstantRateClient;
import io.lazuli.systemtest.load.ConstantRateClient.Operation;
import io.lazuli.systemtest.load.QueueTraffic;
import io.lazuli.systemtest.load.RatedWork;
import io.lazuli.systemtest.load.RegisterTraffic;
import io.lazuli.systemtest.load.Traffic;
import io.lazuli.systemtest.support.FaultKind;
import io.lazuli.testing.process.MachineCloud;
import io.lazuli.testing.process.NamespaceNetwork;
import io.lazuli.testing.process.NodeNetwork;
import io.lazuli.testing.process.PowerDisk;
import io.lazuli.testsupport.Prerequisite;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;

/**
 * Faults, one after the other, under clients that send at a constant rate to the nodes that live on, and others that wait for
 * their answers and look whether promises are kept. Each kind has a cloud of its own, and a new one after a fault that it did
 * not get over in time.
 */
final class FaultRun {

    /**
     * @param launcher {@code bin/lazuli} of the version that is tested
     * @param requestsPerSecond of the clients with a constant rate
     * @param groups of the store; the clients have a queue, a table and a container for each
     * @param wholeTimeoutMillis after it a cloud counts as one that does not heal
     * @param nodeOptions of the nodes' JVMs
     * @param deadTime a killed node is started again after this, and a few seconds of service without it
     * @param warmUp of a new cloud under all clients before its first fault: cold JVMs keep a small machine busy
     */
    record Settings(
            Path launcher, int requestsPerSecond, int groups, long wholeTimeoutMillis, String nodeOptions, Duration deadTime,
            Duration warmUp) {}

    private static final int STORAGE_NODES = 3;
    private static final int FIRST_PORT_OFFSET = 2_700;
    private static final long FORM_TIMEOUT_MILLIS = 180_000;
    private static final Duration SILENCE = Duration.ofSeconds(10);
    /** For so long a cloud must say that it is whole: what it says of a moment ago may be out of date. */
    private static final Duration STAYS_WHOLE = Duration.ofSeconds(3);
    private static final int WARM_UP_SECONDS = 2;
    private static final int STEADY_SECONDS = 4;
    private static final long POLL_NANOS = 250_000_000;
    /** Of the clients that wait for their answers. */
    private static final Duration REST = Duration.ofMillis(50);
    /** Longer than any service is away; a message of a broken hold is seen until then. */
    private static final Duration HOLD = Duration.ofSeconds(20);

    private final Settings settings;
    private final FaultReport report = new FaultReport();
    private final Writer requests;

    /** @param requests gets a line of CSV for each request at a constant rate */
    FaultRun(Settings settings, Writer requests) throws IOException {
        this.settings = settings;
        this.requests = requests;
        requests.write("fault,run,service,operation,due_ms_after_fault,latency_ms,refusal\n");
    }

    /** Lets a kind of fault happen so many times, and notes it in the {@link #report}; skips it where it is not possible. */
    void run(FaultKind kind, int times) throws InterruptedException {
        Optional<String> obstacle = switch (kind) {
            case PARTITION -> Prerequisite.OWN_NETWORK.obstacleTo("partitions");
            case POWER -> Prerequisite.LOOP_DEVICES.obstacleTo("power cuts");
            default -> Optional.empty();
        };
        if (obstacle.isPresent()) {
            report.skip(kind, obstacle.get());
            return;
        }
        try {
            int done = 0;
            while (done < times) {
                done += series(kind, done, times);
            }
        } catch (IOException | RuntimeException | AssertionError e) {
            e.printStackTrace(System.out);
            report.add(kind, Broken.unchecked("the run ended early: " + e));
        }
    }

    FaultReport report() {
        return report;
    }

    /** As many of the faults as one cloud gets over, at least one; returns how many. */
    private int series(FaultKind kind, int done, int times) throws IOException, InterruptedException {
        List<Traffic> waiting = new ArrayList<>();
        try (MachineCloud cloud = newCloud(kind)) {
            cloud.form(kind == FaultKind.KILL_OLDEST || kind == FaultKind.KILL_IDLE);
            if (awaitWhole(cloud, FORM_TIMEOUT_MILLIS, new TreeSet<>()) == Double.POSITIVE_INFINITY) {
                cloud.keepLogs();
                throw new AssertionError("the cloud was not whole " + FORM_TIMEOUT_MILLIS + " ms after its start");
            }
            String signature = AccountSas.until(
                    Instant.now().plus(1, ChronoUnit.DAYS).truncatedTo(ChronoUnit.SECONDS).toString(), "bqt", "sco", "rwdlacup")
                    .token(MachineCloud.ACCOUNT, SigningKey.ofBase64(cloud.key()));
            List<RatedWork> rated = new ArrayList<>();
            for (int group = 0; group < settings.groups; group++) {
                rated.add(new RatedWork(cloud, "rated" + group, signature));
            }
            rated.forEach(RatedWork::prepare);
            List<String> queues = cloud.ids().stream().map(id -> cloud.endpoint(id, "queue")).toList();
            StorageSharedKeyCredential account = new StorageSharedKeyCredential(MachineCloud.ACCOUNT, cloud.key());
            QueueTraffic messages = new QueueTraffic(queues, account, "waiting", HOLD, REST);
            RegisterTraffic entities =
                    registers(cloud, "table", "rated0(PartitionKey='r',RowKey='%s')?" + signature, "{\"number\":%d}");
            RegisterTraffic blobs = registers(cloud, "blob", "rated0/%s?" + signature, "number=%d");
            waiting.addAll(List.of(messages, entities, blobs));
            waiting.forEach(Traffic::start);
            warmUp(cloud, rated);

            int here = 0;
            boolean whole = true;
            while (whole && done + here < times) {
                here++;
                FaultReport.Outcome outcome = suffer(kind, done + here, cloud, rated);
                report.add(kind, outcome);
                System.out.println(kind.option() + " " + (done + here) + " of " + times + ": " + outcome);
                whole = outcome.wholeSeconds() < Double.POSITIVE_INFINITY;
            }
            waiting.forEach(Traffic::askToStop);
            for (Traffic traffic : waiting) {
                traffic.awaitStop();
            }
            Broken broken = messages.broken().and(entities.broken()).and(blobs.broken());
            for (RatedWork work : rated) {
                broken = broken.and(work.broken());
            }
            report.add(kind, broken);
            if (!broken.isNothing() || !whole || Boolean.getBoolean("lazuli.fault.keepLogs")) {
                cloud.keepLogs();
            }
            return here;
        } finally {
            waiting.forEach(Traffic::askToStop);
        }
    }

    private void warmUp(MachineCloud cloud, List<RatedWork> rated) throws InterruptedException {
        if (settings.warmUp.isPositive()) {
            try (ConstantRateClient client = new ConstantRateClient(settings.requestsPerSecond, operations(rated, cloud.ids()))) {
                pass(settings.warmUp);
                System.out.println("warm-up: " + client.finish());
            }
        }
    }

    private static List<Operation> operations(List<RatedWork> rated, List<String> nodes) {
        return rated.stream().flatMap(work -> nodes.stream().flatMap(id -> work.operationsAt(id).stream())).toList();
    }

    private MachineCloud newCloud(FaultKind kind) throws IOException {
        List<String> duties = new ArrayList<>(Collections.nCopies(STORAGE_NODES, MachineCloud.STORAGE));
        if (kind == FaultKind.KILL_COMPUTE) {
            duties.add(MachineCloud.COMPUTE);
        }
        NodeNetwork network = kind == FaultKind.PARTITION
                ? NamespaceNetwork.create(duties.size()) : NodeNetwork.loopback(duties.size(), FIRST_PORT_OFFSET);
        Optional<PowerDisk> disk = kind == FaultKind.POWER ? Optional.of(PowerDisk.mount()) : Optional.empty();
        String options = "-Dlazuli.store.max-groups=" + settings.groups + " " + settings.nodeOptions;
        return new MachineCloud(settings.launcher, duties, network, disk, options);
    }

    private static RegisterTraffic registers(MachineCloud cloud, String service, String path, String body) {
        Map<String, String> headers = Map.of("x-ms-version", "2021-12-02", "Content-Type", "application/json",
                "Accept", "application/json;odata=nometadata", "x-ms-blob-type", "BlockBlob");
        return new RegisterTraffic(service, cloud.ids().stream()
                .map(id -> new RegisterTraffic.Place(cloud.endpoint(id, service) + "/" + path, headers, body)).toList(), REST);
    }

    private FaultReport.Outcome suffer(FaultKind kind, int run, MachineCloud cloud, List<RatedWork> rated)
            throws IOException, InterruptedException {
        JsonNode before = cloud.status();
        Map<String, Long> startsBefore = starts(cloud);
        String victim = kind.victim(before);
        List<String> others = cloud.ids().stream().filter(id -> kind == FaultKind.POWER || !id.equals(victim)).toList();
        List<Operation> operations = operations(rated, others);
        int successesPerSecond = Math.max(1, settings.requestsPerSecond / operations.size());
        TreeSet<String> ended = new TreeSet<>();
        try (ConstantRateClient client = new ConstantRateClient(settings.requestsPerSecond, operations)) {
            client.awaitSuccesses(WARM_UP_SECONDS * successesPerSecond);
            System.out.println(Instant.now() + " " + kind.option() + ", which happens to " + victim);
            long faultNanos = System.nanoTime();
            happen(kind, victim, cloud);
            if (kind.leavesDeadNode()) {
                // What follows from the death may come later than the first successes.
                pass(settings.deadTime);
                awaitService(client, STEADY_SECONDS * successesPerSecond);
            }
            long recoverNanos = System.nanoTime();
            recover(kind, victim, cloud);
            double wholeSeconds = awaitWhole(cloud, settings.wholeTimeoutMillis, ended);
            long wholeNanos = System.nanoTime();
            awaitService(client, STEADY_SECONDS * successesPerSecond);
            long endNanos = System.nanoTime();
            ConstantRateClient.Report seen = client.finish();
            System.out.println(seen);
            write(kind, run, faultNanos, seen);
            if (kind != FaultKind.POWER) {
                starts(cloud).forEach((id, start) -> {
                    if (!id.equals(victim) && !startsBefore.getOrDefault(id, start).equals(start)) {
                        ended.add(id);
                    }
                });
            }
            Map<String, Double> gaps = new TreeMap<>();
            FaultReport.SERVICES.forEach(service -> gaps.put(service, seen.longestGapSeconds(service, faultNanos, endNanos)));
            return new FaultReport.Outcome(seen.refused(), gaps, wholeSeconds, seen.medianLatencyMillis(0, faultNanos),
                    seen.medianLatencyMillis(recoverNanos, wholeNanos), List.copyOf(ended));
        }
    }

    /** A park alone may end early. */
    private static void pass(Duration time) {
        long endNanos = System.nanoTime() + time.toNanos();
        for (long left = time.toNanos(); left > 0; left = endNanos - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
    }

    /** Returns when it is over, for those kinds that end by themselves. */
    private static void happen(FaultKind kind, String victim, MachineCloud cloud) throws IOException {
        switch (kind) {
            case KILL_LEADER, KILL_OLDEST, KILL_IDLE, KILL_COMPUTE, DISK -> cloud.kill(List.of(victim));
            case PAUSE -> {
                cloud.pause(victim);
                pass(SILENCE);
                cloud.resume(victim);
            }
            case PARTITION -> {
                cloud.cutOff(victim);
                pass(SILENCE);
                cloud.joinAgain(victim);
            }
            case POWER -> cloud.cutPower();
        }
    }

    private static void recover(FaultKind kind, String victim, MachineCloud cloud) throws IOException {
        switch (kind) {
            case KILL_LEADER, KILL_OLDEST, KILL_IDLE, KILL_COMPUTE -> cloud.start(victim);
            case DISK -> {
                cloud.replaceDisk(victim);
                cloud.start(victim);
            }
            case POWER -> {
                for (String id : cloud.ids()) {
                    cloud.start(id);
                }
            }
            case PAUSE, PARTITION -> { }
        }
    }

    /** A service that does not come back is seen in the gaps. */
    private static void awaitService(ConstantRateClient client, int successes) throws InterruptedException {
        try {
            client.awaitSuccesses(successes);
        } catch (AssertionError e) {
            System.out.println("no service: " + e.getMessage());
        }
    }

    /** Starts what ends by itself, as service managers do. @return how many seconds it took; infinite if too many */
    private static double awaitWhole(MachineCloud cloud, long timeoutMillis, TreeSet<String> ended) throws IOException {
        long beganNanos = System.nanoTime();
        long wholeNanos = beganNanos;
        while (System.nanoTime() - wholeNanos < STAYS_WHOLE.toNanos()) {
            if (!cloud.isWhole()) {
                wholeNanos = System.nanoTime();
                ended.addAll(cloud.startEnded());
            }
            if (wholeNanos - beganNanos > timeoutMillis * 1_000_000) {
                return Double.POSITIVE_INFINITY;
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
        return (wholeNanos - beganNanos) / 1e9;
    }

    /** When the actor system of each node started, as the node itself says: others may not know yet. Silent nodes are missing. */
    private static Map<String, Long> starts(MachineCloud cloud) {
        Map<String, Long> starts = new TreeMap<>();
        for (String id : cloud.ids()) {
            cloud.status(id).ifPresent(status -> status.path("nodes").forEach(node -> {
                if (node.path("id").asText().equals(id) && node.path("startedAtMillis").asLong() > 0) {
                    starts.put(id, node.path("startedAtMillis").asLong());
                }
            }));
        }
        return starts;
    }

    private void write(FaultKind kind, int run, long faultNanos, ConstantRateClient.Report seen) throws IOException {
        for (ConstantRateClient.Request request : seen.requests()) {
            requests.write(String.join(",", kind.option(), Integer.toString(run), request.operation().service(),
                    request.operation().name(), Long.toString((request.dueNanos() - faultNanos) / 1_000_000),
                    Integer.toString(request.latencyMillis()), request.refusal() == null ? "" : request.refusal()) + "\n");
        }
    }
}
