package io.lazuli.systemtest.upgrades;

import static io.lazuli.systemtest.load.NumberedOrders.HEADERS;
import static io.lazuli.systemtest.load.NumberedOrders.NAME;
import static io.lazuli.systemtest.load.NumberedOrders.PATH;
import static io.lazuli.systemtest.load.NumberedOrders.SIGNATURE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.azure.data.tables.TableServiceClient;
import com.azure.data.tables.TableServiceClientBuilder;
import com.azure.storage.blob.BlobContainerClient;
import com.azure.storage.blob.BlobContainerClientBuilder;
import com.azure.storage.queue.QueueClient;
import com.azure.storage.queue.QueueClientBuilder;
import io.lazuli.cli.local.CloudDirectory;
import io.lazuli.cli.local.LocalNode;
import io.lazuli.systemtest.load.ConstantRateClient;
import io.lazuli.systemtest.load.ConstantRateClient.Call;
import io.lazuli.systemtest.load.ConstantRateClient.Operation;
import io.lazuli.systemtest.load.NumberedOrders;
import io.lazuli.systemtest.load.Traffic;
import io.lazuli.systemtest.support.EchoRole;
import io.lazuli.testing.Await;
import io.lazuli.testing.process.Launcher;
import io.lazuli.testing.process.LazuliCloud;
import io.lazuli.testsupport.Area;
import io.vertx.core.http.HttpMethod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The long form of {@link UpgradeIT}, as clients behind a load balancer meet it. Each node is drained, stopped and started with
 * this build, under requests at a constant rate to a queue, a table, blobs and web roles. None fails, and none is repeated.
 * While the versions are mixed, a {@link MixedDeployment} is made and used under a controller of each version.
 *
 * <p>{@code -Dlazuli.upgrade.from=DIR} names the distribution that the cloud begins with; without it that is this build.
 * {@code -Dlazuli.fault.requestsPerSecond} is 60.
 */
@Tag("long")
@Tag(Area.COMMANDS)
class ReplacementIT {

    private static final int NODES = 3;
    private static final int REQUESTS_PER_SECOND = Integer.getInteger("lazuli.fault.requestsPerSecond", 60);
    /** Of each operation, between two steps. */
    private static final int STEADY_SUCCESSES = 30;
    /** The manual says to drain a node some checks before it is stopped. */
    private static final int CHECKS = 4;
    /** Too large to be kept in a row. */
    private static final String BLOB = "b".repeat(40_000);
    private static final Pattern CONTROLLER_START = Pattern.compile("fabric controller of epoch (\\d+) reads");

    private LazuliCloud cloud;
    private LoadBalancer balancer;

    @Test
    void noRequestFailsWhileTheNodesAreReplacedOneByOne(@TempDir Path files) throws Exception {
        String from = System.getProperty("lazuli.upgrade.from", "");
        Path old = from.isEmpty() ? Launcher.built() : Path.of(from, "bin", "lazuli").toAbsolutePath();
        try (LazuliCloud started = LazuliCloud.startWith(old, NODES); LoadBalancer checking = new LoadBalancer(started)) {
            cloud = started;
            balancer = checking;
            cloud.keepLogs();
            cloud.command("deploy", EchoRole.writePackage(files.resolve("echo.jar")).toString(), "--route", "echo.test");
            String connection = cloud.connectionString("node-1");
            QueueClient queue = new QueueClientBuilder().connectionString(connection).queueName(NAME).buildClient();
            TableServiceClient tables = new TableServiceClientBuilder().connectionString(connection).buildClient();
            BlobContainerClient blobs =
                    new BlobContainerClientBuilder().connectionString(connection).containerName(NAME).buildClient();
            Traffic.create(attempt -> queue.createIfNotExists());
            Traffic.create(attempt -> tables.createTableIfNotExists(NAME));
            Traffic.create(attempt -> blobs.createIfNotExists());
            cloud.nodeIds().forEach(node -> balancer.await(node, true, 1));

            ConstantRateClient.Report report = replaceAllUnderLoad(old, files);

            System.out.println("from " + old + ": " + report);
            assertEquals(Map.of(), report.refused(), () -> failed(report));
            BitSet stored = NumberedOrders.stored(queue, tables.getTableClient(NAME));
            blobs.listBlobs().forEach(blob -> stored.set(Integer.parseInt(blob.getName())));
            assertEquals(List.of(), report.requests().stream().filter(request -> !request.operation().service().equals("gateway"))
                    .map(ConstantRateClient.Request::number).filter(number -> !stored.get(number)).toList(), "lost");
            cloud.deleteLogs();
        }
    }

    private ConstantRateClient.Report replaceAllUnderLoad(Path old, Path files) throws InterruptedException, IOException {
        try (ConstantRateClient client = new ConstantRateClient(REQUESTS_PER_SECOND, operations(cloud, balancer))) {
            client.awaitSuccesses(STEADY_SUCCESSES);
            replace("node-1", Launcher.built(), client);
            MixedDeployment early = new MixedDeployment(cloud, "early", files, "node-1", "node-3");
            early.assertBothSidesWork();
            assertNotEquals("node-1", controllerNode());

            replace("node-2", Launcher.built(), client);
            // The controller runs on the oldest member. So a new one meets an old agent only if that has started again.
            replace("node-3", old, client);
            early.assertAdopted();
            early.remove();
            new MixedDeployment(cloud, "late", files, "node-3", "node-1").assertBothSidesWork();
            assertEquals("node-1", controllerNode());

            replace("node-3", Launcher.built(), client);
            return client.finish();
        }
    }

    private String controllerNode() throws IOException {
        TreeMap<Long, String> byEpoch = new TreeMap<>();
        for (String node : cloud.nodeIds()) {
            CONTROLLER_START.matcher(Files.readString(cloud.data().resolve(node).resolve("log/node.log"))).results()
                    .forEach(start -> byEpoch.put(Long.valueOf(start.group(1)), node));
        }
        return byEpoch.lastEntry().getValue();
    }

    private void replace(String node, Path launcher, ConstantRateClient client) throws InterruptedException, IOException {
        System.out.println(Instant.now() + " replacing " + node + " by " + launcher);
        cloud.use(launcher);
        cloud.command("node", "drain", node);
        balancer.await(node, false, CHECKS);
        cloud.stop(node);
        cloud.awaitWhole();
        cloud.command("node", "resume", node);
        balancer.await(node, true, CHECKS);
        String classPath = ProcessHandle.of(cloud.pid(node)).flatMap(process -> process.info().commandLine()).orElseThrow();
        String libraries = launcher.equals(Launcher.built()) ? "node/target/lazuli/lib" : "lib";
        assertTrue(classPath.contains(launcher.toRealPath().getParent().resolveSibling(libraries).toString()), classPath);
        cloud.nodeIds().forEach(asking -> cloud.nodeIds().forEach(asked -> awaitKnown(asking, asked)));
        cloud.use(Launcher.built());
        client.awaitSuccesses(STEADY_SUCCESSES);
        System.out.println(Instant.now() + " replaced " + node);
    }

    /** Whatever their versions, one node has the other's present card and reaches its informant. */
    private void awaitKnown(String asking, String asked) {
        Await.until(asking + " knows " + asked, () -> cloud.admin(asking).get("/status").path("nodes").valueStream()
                .anyMatch(node -> node.path("id").asText().equals(asked) && node.path("pid").asLong() == cloud.pid(asked)));
        assertTrue(cloud.admin(asking).get("/diagnosis/" + asked + "/load").isObject());
    }

    static List<Operation> operations(LazuliCloud cloud, LoadBalancer balancer) {
        Map<String, String> blockBlob = Map.of("x-ms-version", "2021-12-02", "x-ms-blob-type", "BlockBlob");
        return List.of(
                balanced(cloud, balancer, "queue", "put", (url, number) -> Call.post(url + PATH + "/messages" + SIGNATURE,
                        HEADERS, "<QueueMessage><MessageText>" + number + "</MessageText></QueueMessage>")),
                balanced(cloud, balancer, "table", "insert", (url, number) ->
                        Call.post(url + PATH + SIGNATURE, HEADERS, "{\"PartitionKey\":\"p\",\"RowKey\":\"" + number + "\"}")),
                balanced(cloud, balancer, "blob", "put", (url, number) ->
                        new Call(HttpMethod.PUT, url + PATH + "/" + number + SIGNATURE, blockBlob, BLOB, answer -> {})),
                balanced(cloud, balancer, "gateway", "handler", (url, number) ->
                        Call.post(url, Map.of("Host", "echo.test"), "text")),
                balanced(cloud, balancer, "gateway", "program", (url, number) ->
                        Call.post(url, Map.of("Host", "program-echo.localhost"), "text")));
    }

    /** @param calls gets the URL of the service at the chosen node, and the number of the request */
    private static Operation balanced(
            LazuliCloud cloud, LoadBalancer balancer, String service, String name, BiFunction<String, Integer, Call> calls) {
        Map<String, String> urls = new CloudDirectory(cloud.data()).nodes().stream()
                .collect(Collectors.toMap(LocalNode::id, node -> node.conf().endpoints().get(service)));
        AtomicInteger turn = new AtomicInteger();
        return new Operation(service, name, number -> calls.apply(urls.get(balancer.choose(turn.getAndIncrement())), number));
    }

    static String failed(ConstantRateClient.Report report) {
        return report.requests().stream().filter(request -> request.refusal() != null)
                .map(request -> Instant.now().minusNanos(System.nanoTime() - request.dueNanos()) + " "
                        + request.operation().service() + " " + request.refusal())
                .collect(Collectors.joining("\n"));
    }
}
