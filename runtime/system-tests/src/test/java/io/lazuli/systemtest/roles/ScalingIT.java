package io.lazuli.systemtest.roles;

import static io.lazuli.systemtest.roles.Burst.DEPLOYMENT;
import static io.lazuli.systemtest.roles.Burst.WEB;
import static io.lazuli.systemtest.roles.Burst.WORKER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.azure.core.util.Context;
import com.azure.storage.blob.BlobServiceClientBuilder;
import com.azure.storage.queue.QueueClient;
import com.azure.storage.queue.QueueClientBuilder;
import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.cli.local.Processes;
import io.lazuli.systemtest.roles.Burst.Messages;
import io.lazuli.systemtest.roles.Burst.Requests;
import io.lazuli.systemtest.support.TestPackage;
import io.lazuli.testing.Await;
import io.lazuli.testing.process.LazuliCloud;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.LongForm;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * A queue role and a web role follow bursts from zero and back on three nodes, also while the controller's node is killed. No
 * request may fail and no message be lost. Times are printed, not asserted.
 * {@code -Dlazuli.fault.bursts=wake,bill,kill-web,kill-worker} chooses the steps of the long form.
 */
@Tag(Area.ROLES)
@Isolated("Its bursts start many instances at once.")
class ScalingIT {
    private static final int NODES = 3;
    private static final int MAX_WORKERS = 20;
    private static final int MAX_WEB = 10;
    private static final String CONF = """
            roles.worker {
              kind = queue, class = %1$s, concurrency = 2, visibility-timeout = 10 s
              scale { min = 0, max = %2$d, messages-per-instance = 100, shrink-after = %4$d s }
            }
            roles.web {
              kind = web, class = %1$s
              scale { min = 0, max = %3$d, requests-per-instance = 20, shrink-after = %4$d s }
            }""".formatted(BurstRole.class.getName(), MAX_WORKERS, MAX_WEB, LongForm.choose(2, 5));
    /** A cent for each instance-second, because a bill has no smaller amounts. */
    private static final String PRICES = "currency USD\ninstances 36 per hour\n";
    /** 200 requests a second of 450 ms each are 90 under way. */
    private static final int FULL_WEB = 5;
    private static final int SECONDS_PER_HOUR = 3_600;
    private static final Pattern CONTROLLER_STARTS = Pattern.compile("fabric controller of epoch (\\d+) reads");

    @TempDir
    private Path files;
    private LazuliCloud cloud;
    private final List<String> running = new ArrayList<>();
    private final List<String> table = new ArrayList<>(List.of(
            "| Load | Killed at | Decision | First handler or answer | Most instances | Full count | Done | Then at zero |",
            "|---|---|---|---|---|---|---|---|"));

    @Test
    void rolesFollowBurstsFromZeroAndBackWithoutLoss() throws Exception {
        try (LazuliCloud started = LazuliCloud.start(NODES)) {
            cloud = started;
            cloud.keepLogs();
            running.addAll(cloud.nodeIds());
            cloud.command("prices", "set", Files.writeString(files.resolve("prices.txt"), PRICES).toString(),
                    "--from", YearMonth.now(ZoneOffset.UTC).atDay(1).toString());
            cloud.command("deploy", TestPackage.of(CONF, BurstRole.class).write(files.resolve(DEPLOYMENT + ".jar")),
                    "--set", WORKER + ".directory=" + files, "--set", WEB + ".directory=" + files);
            awaitZero(WORKER);
            awaitZero(WEB);
            if (LongForm.isOn()) {
                longBursts();
            } else {
                follow(true, new Messages(400, 2, files), new Requests(25, 6, 1_200, 2, true));
            }
            rolesAtZeroCostNothing();
            aCountPausesTheRuleAndAQuotaCapsIt();
            cloud.deleteLogs();
        } finally {
            table.forEach(System.out::println);
        }
    }

    private void longBursts() throws Exception {
        for (String step : System.getProperty("lazuli.fault.bursts", "wake,bill,kill-web,kill-worker").split(",")) {
            if (running.size() < NODES) {
                cloud.awaitWhole();
                running.clear();
                running.addAll(cloud.nodeIds());
            }
            switch (step) {
                case "wake" -> {
                    follow(false, new Messages(1, 1, files));
                    follow(false, Requests.one());
                }
                case "bill" -> billedBursts();
                case "kill-worker" -> follow(true, manyMessages());
                case "kill-web" -> follow(true, manyRequests(true));
                default -> throw new IllegalArgumentException("there is no step '" + step + "'");
            }
        }
    }

    private Burst manyMessages() throws IOException {
        return new Messages(10_000, MAX_WORKERS, files);
    }

    private static Burst manyRequests(boolean repeatable) {
        return new Requests(200, 20, 450, FULL_WEB, repeatable);
    }

    private void billedBursts() throws Exception {
        Map<String, Long> before = instanceSeconds();
        BigDecimal billedBefore = billed();
        long beganNanos = System.nanoTime();
        follow(false, manyMessages());
        follow(false, manyRequests(false));
        long runSeconds = Math.round(secondsBetween(beganNanos, System.nanoTime()));
        Map<String, Long> used = instanceSeconds();
        used.replaceAll((role, seconds) -> seconds - before.get(role));
        printBill(used, billed().subtract(billedBefore), runSeconds);
    }

    /** Runs the bursts at the same time. The kill comes when each has been served first, and its role is to grow. */
    private void follow(boolean kill, Burst... bursts) throws IOException, InterruptedException, ExecutionException {
        String controller = controller();
        if (kill) {
            running.remove(controller);
        }
        List<Run> runs = new ArrayList<>();
        try (ExecutorService waiting = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Burst burst : bursts) {
                CountWatch counts = new CountWatch(cloud.admin(running.getLast()), DEPLOYMENT, burst.role());
                counts.await("the role is at zero", count -> count.wanted() == 0);
                runs.add(new Run(burst, counts, burst.begin(cloud, running)));
            }
            for (Run run : runs) {
                run.burst().awaitFirst();
                run.counts().await("the role grows", count -> count.wanted() >= Math.min(2, run.burst().fullCount()));
            }
            long killedNanos = System.nanoTime();
            if (kill) {
                cloud.kill(controller);
            }
            for (Future<String> row : runs.stream().map(run -> waiting.submit(() -> finish(run, kill, killedNanos))).toList()) {
                table.add(row.get());
            }
        } finally {
            for (Run run : runs) {
                System.out.println(run.counts());
                run.counts().close();
                run.burst().close();
            }
        }
        assertEquals(!kill, controller.equals(controller()), "the controller moves with a kill, and only then");
    }

    private record Run(Burst burst, CountWatch counts, long beganNanos) {
        String secondsTo(long nanos) {
            return String.format(Locale.ROOT, "%.1f s", secondsBetween(beganNanos, nanos));
        }
    }

    /** Returns the row of the table. */
    private String finish(Run run, boolean killed, long killedNanos) throws InterruptedException {
        Burst burst = run.burst();
        CountWatch counts = run.counts();
        burst.awaitEnd(counts);
        long doneNanos = System.nanoTime();
        awaitZero(burst.role());
        double zeroSeconds = secondsBetween(doneNanos, System.nanoTime());
        assertTrue(counts.mostWanted() <= (burst.role().equals(WEB) ? MAX_WEB : MAX_WORKERS), counts.toString());
        return String.format(Locale.ROOT, "| %s | %s | %s | %s | %d | %s | %s | %.1f s |",
                burst.title(), killed ? run.secondsTo(killedNanos) : "",
                run.secondsTo(counts.nanosOf(counts.decisions().getFirst())), run.secondsTo(burst.awaitFirst()),
                counts.mostWanted(),
                counts.mostReady() < burst.fullCount() ? "never"
                        : run.secondsTo(counts.await("it was full", count -> count.ready() >= burst.fullCount()).nanos()),
                run.secondsTo(doneNanos), zeroSeconds);
    }

    private void rolesAtZeroCostNothing() throws IOException {
        List<Long> processes = Files.readAllLines(files.resolve(BurstRole.PROCESSES)).stream().map(Long::valueOf).toList();
        Await.until("all role hosts have ended: " + processes,
                () -> processes.stream().flatMap(pid -> ProcessHandle.of(pid).stream()).noneMatch(Processes::isRunning));
        Map<String, Long> used = instanceSeconds();
        assertEquals(List.of(WEB, WORKER), List.copyOf(used.keySet()));
        assertEquals(dollars(used.get(WEB) + used.get(WORKER)), billed());
        assertEquals(used, instanceSeconds());
    }

    /** The idle web role keeps its one instance for longer than the worker needs to grow and to return to zero. */
    private void aCountPausesTheRuleAndAQuotaCapsIt() {
        cloud.command("project", "set", "default", "--max-instances", "3");
        cloud.command("scale", DEPLOYMENT, WEB + "=1");
        cloud.command("scale", DEPLOYMENT, WORKER + "=0");
        QueueClient queue = new QueueClientBuilder().connectionString(cloud.connectionString(running.getLast()))
                .queueName(WORKER).buildClient();
        try (CountWatch workers = new CountWatch(cloud.admin(running.getLast()), DEPLOYMENT, WORKER)) {
            // Delayed messages count, and no instance can take them.
            for (int i = 0; i < 250; i++) {
                queue.sendMessageWithResponse("later", Duration.ofHours(1), null, null, Context.NONE);
            }
            assertEquals(0, workers.mostWanted(), workers.toString());
            cloud.command("scale", DEPLOYMENT, WORKER, "--auto");
            workers.await("the rest of the quota is used", count -> count.ready() >= 2);
            queue.clearMessages();
            awaitZero(WORKER);
            assertEquals(2, workers.mostWanted(), workers.toString());
            assertTrue(workers.decisions().stream().anyMatch(decision -> decision.reason().contains("quota allows only 2")),
                    workers.toString());
        }
        assertEquals(List.of("Ready"), states(WEB));
    }

    private void printBill(Map<String, Long> used, BigDecimal billed, long runSeconds) {
        long seconds = used.get(WORKER) + used.get(WEB);
        assertEquals(dollars(seconds), billed);
        System.out.printf(Locale.ROOT, "| Counts | Instance-seconds in the %d s | USD | In an hour with these bursts | USD |%n"
                + "|---|---|---|---|---|%n", runSeconds);
        System.out.printf(Locale.ROOT, "| by the rules: %s | %d | %s | %2$d | %3$s |%n", used, seconds, billed);
        for (int workers : List.of(MAX_WORKERS, 1)) {
            int web = Math.min(workers, FULL_WEB);
            long fixed = (long) workers + web;
            System.out.printf(Locale.ROOT, "| fixed: worker=%d web=%d | %d | %s | %d | %s |%n", workers, web,
                    fixed * runSeconds, dollars(fixed * runSeconds), fixed * SECONDS_PER_HOUR, dollars(fixed * SECONDS_PER_HOUR));
        }
    }

    private static BigDecimal dollars(long instanceSeconds) {
        return BigDecimal.valueOf(instanceSeconds, 2);
    }

    private BigDecimal billed() {
        return new BigDecimal(cloud.command("bill", "--for", "deployment/" + DEPLOYMENT, "--json").json().path("total").asText());
    }

    /** By role, up to now. A node stores its instances' time with its next requests, so each gets one that is easy to tell. */
    private Map<String, Long> instanceSeconds() {
        long expected = used("transactions").getOrDefault("blob", 0L) + running.size();
        running.forEach(node ->
                new BlobServiceClientBuilder().connectionString(cloud.connectionString(node)).buildClient().getProperties());
        Await.until("all nodes have stored their usage", () -> used("transactions").getOrDefault("blob", 0L) >= expected);
        return used("instances");
    }

    private Map<String, Long> used(String meter) {
        Map<String, Long> byResource = new TreeMap<>();
        for (JsonNode line : cloud.command("usage", "--json").json().path("lines")) {
            if (line.path("meter").asText().equals(meter)) {
                byResource.merge(line.path("resource").asText(), line.path("quantity").asLong(), Long::sum);
            }
        }
        return byResource;
    }

    private void awaitZero(String role) {
        Await.until(() -> role + " is at zero: " + states(role), Await.PATIENCE, () -> states(role).isEmpty());
    }

    private List<String> states(String role) {
        return cloud.asked("/instances?deployment=" + DEPLOYMENT).map(answer -> answer.path("instances").valueStream()
                .filter(instance -> instance.path("role").asText().equals(role))
                .map(instance -> instance.path("state").asText()).toList()).orElse(List.of("unknown"));
    }

    /** The node whose log tells of the highest epoch. Nodes that start together are not as old as their processes. */
    private String controller() throws IOException {
        TreeMap<Long, String> byEpoch = new TreeMap<>();
        for (String node : cloud.nodeIds()) {
            CONTROLLER_STARTS.matcher(Files.readString(cloud.data().resolve(node).resolve("log/node.log"))).results()
                    .forEach(start -> byEpoch.put(Long.valueOf(start.group(1)), node));
        }
        return byEpoch.lastEntry().getValue();
    }

    private static double secondsBetween(long fromNanos, long toNanos) {
        return (toNanos - fromNanos) / 1e9;
    }
}
