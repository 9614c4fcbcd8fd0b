package io.lazuli.systemtest.entities;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.systemtest.entities.LedgerLoad.Plan;
import io.lazuli.systemtest.load.ConstantRateClient;
import io.lazuli.systemtest.support.FaultKind;
import io.lazuli.systemtest.support.TestPackage;
import io.lazuli.systemtest.support.TrialSite;
import io.lazuli.testing.Await;
import io.lazuli.testing.TestCloud;
import io.lazuli.testing.process.LazuliCloud;
import io.lazuli.testing.process.MachineCloud;
import io.lazuli.testing.process.NamespaceNetwork;
import io.lazuli.testing.process.NodeNetwork;
import io.lazuli.testsupport.Area;
import io.lazuli.testsupport.LongForm;
import io.lazuli.testsupport.Prerequisite;
import io.vertx.core.Context;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Entities under faults, and their speed. The short form cuts off a node in this JVM. The long form has processes, as many as
 * {@code lazuli.entity.nodes} says, and so has a run with {@code lazuli.entity.run}. That lists the steps: {@code sleep} (for
 * one node), {@code warm-up}, {@code speed}, {@code kill-leader}, {@code kill-oldest}, {@code pause} and {@code partition}.
 * Times are printed, not asserted. {@code lazuli.entity.seconds} is the length of each measurement of speed.
 */
@Tag(Area.PROMISES)
class EntityTrialIT {

    private static final Optional<String> GIVEN_STEPS = Optional.ofNullable(System.getProperty("lazuli.entity.run"));
    private static final boolean PROCESSES = LongForm.isOn() || GIVEN_STEPS.isPresent();
    private static final int NODES = Integer.getInteger("lazuli.entity.nodes", 3);
    private static final int SECONDS = Integer.getInteger("lazuli.entity.seconds", 4);
    private static final int REQUESTS_PER_SECOND =
            Integer.getInteger("lazuli.fault.entityRequestsPerSecond", PROCESSES ? 40 : 20);
    /** So few that each is asked several times a second. */
    private static final int WATCHED_KEYS = 10;
    /** On few cores the better compiler of so many JVMs takes minutes. */
    private static final String NODE_OPTIONS = System.getProperty("lazuli.fault.nodeOptions",
            "-XX:TieredStopAtLevel=1 -Dlazuli.host.role-host.jvm-options.0=-XX:TieredStopAtLevel=1");
    private static final int CONCURRENCY = 64;
    /** For each way of writing. The short form shares its JVM with the nodes. */
    private static final int FLOOD_CLIENTS = PROCESSES ? CONCURRENCY / 2 : 1;
    private static final int LIVE_KEYS = 10_000;
    private static final int WOKEN_KEYS = 100_000;
    /** Few enough for one request through the gateway, also on a busy machine. */
    private static final int KEYS_PER_PLAN = 500;
    private static final int EVENTS = 10_000;
    private static final int EVENTS_PER_WRITE = 100;
    private static final int RECOVERIES = 5;
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String COUNT = "{\"type\": \"Count\"}";
    private static final String SERVICE = """
            name = shop
            roles.ledger {
              kind = entity, class = "%1$s", instances = %2$d, settings.version = 1, isolation = %6$s
              http = [Append, Count, Read], max-live = 20000, memory = 256 MiB
            }
            roles.pipelined {
              kind = entity, class = "%1$s", instances = %2$d, settings.version = 1, isolation = %6$s
              http = [Append, Count, Read], writes = pipelined
            }
            roles.sleepy {
              kind = entity, class = "%1$s", instances = %3$d, settings.version = 1, http = [Fill, Count], idle-timeout = 10 s
            }
            roles.load { kind = web, class = "%4$s", instances = %5$d }
            """;

    @AutoClose
    private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
    private final Context eventLoop = vertx.getOrCreateContext();
    private final HttpClient http = vertx.createHttpClient(new PoolOptions().setHttp1MaxSize(CONCURRENCY));
    private final LedgerTraffic traffic = new LedgerTraffic();
    private final LedgerTraffic pipelinedTraffic = new LedgerTraffic();
    private final long beganNanos = System.nanoTime();
    @AutoClose
    private TrialSite cloud;

    @Test
    void answeredCommandsAreStoredOnceAndOthersAtMostOnce(@TempDir Path files) throws Exception {
        List<String> steps = List.of(GIVEN_STEPS.orElseGet(EntityTrialIT::usualSteps).split(","));
        if (PROCESSES) {
            MachineCloud machines = new MachineCloud(LazuliCloud.launcher(), Collections.nCopies(NODES, MachineCloud.STORAGE),
                    network(steps), Optional.empty(), NODE_OPTIONS);
            cloud = new TrialSite.OnMachines(machines);
            machines.keepLogs();
            machines.form(steps.contains(FaultKind.KILL_OLDEST.option()));
        } else {
            cloud = new TrialSite.InThisJvm(TestCloud.start(NODES));
        }
        cloud.awaitWhole();
        cloud.command("deploy", TestPackage.of(
                SERVICE.formatted(LedgerRole.class.getName(), NODES, steps.contains("sleep") ? 1 : 0, LedgerLoad.class.getName(),
                        PROCESSES ? 1 : 0, PROCESSES ? "service" : "node"),
                LedgerRole.class, LedgerLoad.class).write(files.resolve("shop.jar")));
        for (String step : steps) {
            print("%s", step);
            switch (step) {
                case "sleep" -> sleepAndRecover();
                case "warm-up" -> warmUp(CONCURRENCY);
                case "speed" -> speed();
                default -> {
                    for (FaultKind fault : FaultKind.plan(step + ":1").keySet()) {
                        suffer(fault);
                    }
                }
            }
        }
    }

    private static String usualSteps() {
        if (!PROCESSES) {
            return FaultKind.PARTITION.option();
        }
        return "speed,kill-oldest,kill-leader,pause" + (Prerequisite.OWN_NETWORK.isMetFor("partitions") ? ",partition" : "");
    }

    private static NodeNetwork network(List<String> steps) throws IOException {
        if (!steps.contains(FaultKind.PARTITION.option())) {
            return NodeNetwork.loopback(NODES, 900);
        }
        Prerequisite.OWN_NETWORK.assume();
        return NamespaceNetwork.create(NODES);
    }

    private void warmUp(int keys) {
        print("warming up");
        measure(new Plan("ledger", true, 0, keys, CONCURRENCY, Integer.MAX_VALUE, 3 * SECONDS));
    }

    private void speed() {
        wake("ledger", LIVE_KEYS);
        warmUp(LIVE_KEYS);
        for (int keys : List.of(LIVE_KEYS, 1)) {
            for (boolean writes : List.of(false, true)) {
                measure(new Plan("ledger", writes, 0, keys, CONCURRENCY, Integer.MAX_VALUE, SECONDS));
            }
        }
    }

    private void measure(Plan plan) {
        String what = (plan.writes() ? "writes" : "reads") + " of " + plan.keys() + " keys";
        print("%s from a role: %s", what, fromRole(plan));
        String keys = keysAt("node-1", plan.role());
        print("%s by HTTP: %s", what,
                plan.run(ask -> post(keys + plan.key(ask), plan.writes() ? "{\"type\": \"Append\"}" : COUNT)));
    }

    private void wake(String role, int keys) {
        for (int first = 0; first < keys; first += KEYS_PER_PLAN) {
            print("first writes: %s",
                    fromRole(new Plan(role, true, first, KEYS_PER_PLAN, CONCURRENCY, KEYS_PER_PLAN, Integer.MAX_VALUE)));
        }
    }

    private String fromRole(Plan plan) {
        return post(cloud.gateway("node-1") + "/.lazuli/roles/shop/load/", plan.text()).join();
    }

    /** With the default {@code memory} and {@code max-live}. */
    private void sleepAndRecover() throws IOException {
        String keys = keysAt("node-1", "sleepy") + "long-";
        Plan fill =
                new Plan("sleepy", true, 0, RECOVERIES, RECOVERIES, RECOVERIES * EVENTS / EVENTS_PER_WRITE, Integer.MAX_VALUE);
        fill.run(ask -> post(keys + fill.key(ask), "{\"type\": \"Fill\", \"events\": " + EVENTS_PER_WRITE + "}"));
        printMemory();
        wake("sleepy", WOKEN_KEYS);
        printMemory();
        Await.until("all keys sleep", () -> liveKeys() == 0);
        printMemory();
        for (int key = 0; key < RECOVERIES; key++) {
            long sentNanos = System.nanoTime();
            assertEquals("" + EVENTS, post(keys + fill.key(key), COUNT).join());
            print("recovery with %d events: %.0f ms", EVENTS, (System.nanoTime() - sentNanos) / 1e6);
        }
    }

    private int liveKeys() {
        return admin("/deployments/shop/entities/sleepy").path("live").asInt();
    }

    private void printMemory() throws IOException {
        print("%d live keys; role host: %s; node: %s", liveKeys(), memory(instances("sleepy").getFirst()),
                memory(admin("/status").path("nodes").path(0)));
    }

    /** The histogram collects the garbage first, and ends with the sum of bytes. */
    private static String memory(JsonNode process) throws IOException {
        String pid = process.path("pid").asText();
        long residentKib = lastNumber("ps", "-o", "rss=", "-p", pid);
        long heapBytes =
                lastNumber(Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(), pid, "GC.class_histogram");
        return (heapBytes >> 20) + " MiB of heap, " + (residentKib >> 10) + " MiB resident";
    }

    private static long lastNumber(String... command) throws IOException {
        try (InputStream output = new ProcessBuilder(command).redirectErrorStream(true).start().getInputStream()) {
            String text = new String(output.readAllBytes(), StandardCharsets.UTF_8).strip();
            return Long.parseLong(text.substring(text.lastIndexOf(' ') + 1));
        }
    }

    /** A second client writes to the same keys through the victim, where the old copies are. Others are under full load. */
    @SuppressWarnings("try") // the floods only run
    private void suffer(FaultKind fault) throws IOException, InterruptedException {
        String victim = fault.victim(admin("/status"));
        for (String role : List.of("ledger", "pipelined")) {
            if (instances(role).stream().noneMatch(one -> one.path("node").asText().equals(victim))) {
                // Instances do not move to a node that has come back.
                cloud.command("scale", "shop", role + "=" + (instances(role).size() + 1));
            }
        }
        String survivor = victim.equals("node-3") ? "node-2" : "node-3";
        String ledgers = keysAt(survivor, "ledger");
        String pipelined = keysAt(survivor, "pipelined");
        try (ConstantRateClient client = new ConstantRateClient(REQUESTS_PER_SECOND,
                        IntStream.range(0, WATCHED_KEYS).mapToObj(key -> traffic.at(ledgers, id -> key)).toList());
                ConstantRateClient rival = new ConstantRateClient(Math.max(1, REQUESTS_PER_SECOND / 10),
                        List.of(traffic.at(keysAt(victim, "ledger"), id -> id % WATCHED_KEYS),
                                pipelinedTraffic.at(keysAt(victim, "pipelined"))));
                LedgerFlood oneByOne = new LedgerFlood(traffic, ledgers, FLOOD_CLIENTS);
                LedgerFlood gathered = new LedgerFlood(pipelinedTraffic, pipelined, FLOOD_CLIENTS)) {
            awaitKeyAt(victim, "ledger", "\\d");
            awaitKeyAt(victim, "pipelined", "\\d+");
            client.awaitSuccesses(REQUESTS_PER_SECOND * SECONDS / WATCHED_KEYS);
            client.forgetGaps();
            cloud.inflict(fault, victim, () -> client.awaitSuccesses(3));
            double gapSeconds = client.longestGapSeconds();
            cloud.awaitWhole();
            client.awaitSuccesses(5);
            print("%s, %s: a key had no answer for %.1f s (%.1f s with healing); %s", fault.option(), victim, gapSeconds,
                    client.longestGapSeconds(), client.finish());
            print("through the victim: %s", rival.finish());
        }
        traffic.verify(key -> post(ledgers + key, "{\"type\": \"Read\"}").join());
        pipelinedTraffic.verify(key -> post(pipelined + key, "{\"type\": \"Read\"}").join());
    }

    private void awaitKeyAt(String node, String role, String pattern) {
        Await.until(node + " holds a key of " + role, () -> admin("/deployments/shop/entities/" + role).path("keys")
                .findParents("key").stream()
                .anyMatch(key -> key.path("key").asText().matches(pattern) && key.path("node").asText().equals(node)));
    }

    private List<JsonNode> instances(String role) {
        return admin("/instances").findParents("role").stream().filter(one -> one.path("role").asText().equals(role)).toList();
    }

    private JsonNode admin(String path) {
        return cloud.admin().get(path);
    }

    private String keysAt(String node, String role) {
        return cloud.gateway(node) + "/.lazuli/roles/shop/" + role + "/" + role + "/";
    }

    private CompletableFuture<String> post(String url, String body) {
        Promise<String> answer = Promise.promise();
        RequestOptions options =
                new RequestOptions().setMethod(HttpMethod.POST).setAbsoluteURI(url).setTimeout(TIMEOUT.toMillis());
        eventLoop.runOnContext(none -> http.request(options).compose(request -> request.send(body))
                .compose(response -> response.body().map(text -> {
                    assertEquals(2, response.statusCode() / 100, text::toString);
                    return text.toString();
                })).onComplete(answer));
        return answer.future().toCompletionStage().toCompletableFuture();
    }

    private void print(String format, Object... values) {
        System.out.printf(Locale.ROOT, "%6.1f s  %s%n", (System.nanoTime() - beganNanos) / 1e9,
                String.format(Locale.ROOT, format, values));
    }
}
