package io.lazuli.systemtest.upgrades;

import static io.lazuli.systemtest.load.NumberedOrders.HEADERS;
import static io.lazuli.systemtest.load.NumberedOrders.NAME;
import static io.lazuli.systemtest.load.NumberedOrders.PATH;
import static io.lazuli.systemtest.load.NumberedOrders.SIGNATURE;
import static org.junit.jupiter.api.Assertions.assertEquals;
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
import java.nio.file.Path;
import java.time.Instant;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The long form of {@link UpgradeIT}, as clients behind a load balancer meet it. Each node is drained, stopped and started with
 * this build, under requests at a constant rate to a queue, a table, blobs and web roles. None fails, and none is repeated.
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

            ConstantRateClient.Report report = replaceAllUnderLoad();

            System.out.println("from " + old + ": " + report);
            assertEquals(Map.of(), report.refused(), () -> failed(report));
            BitSet stored = NumberedOrders.stored(queue, tables.getTableClient(NAME));
            blobs.listBlobs().forEach(blob -> stored.set(Integer.parseInt(blob.getName())));
            assertEquals(List.of(), report.requests().stream().filter(request -> !request.operation().service().equals("gateway"))
                    .map(ConstantRateClient.Request::number).filter(number -> !stored.get(number)).toList(), "lost");
            cloud.deleteLogs();
        }
    }

    private ConstantRateClient.Report replaceAllUnderLoad() throws InterruptedException {
        try (ConstantRateClient client = new ConstantRateClient(REQUESTS_PER_SECOND, operations(cloud, balancer))) {
            client.awaitSuccesses(STEADY_SUCCESSES);
            cloud.use(Launcher.built());
            for (String node : cloud.nodeIds()) {
                replace(node);
                client.awaitSuccesses(STEADY_SUCCESSES);
            }
            return client.finish();
        }
    }

    private void replace(String node) {
        System.out.println(Instant.now() + " replacing " + node);
        cloud.command("node", "drain", node);
        balancer.await(node, false, CHECKS);
        cloud.stop(node);
        cloud.awaitWhole();
        cloud.command("node", "resume", node);
        balancer.await(node, true, CHECKS);
        String classPath = ProcessHandle.of(cloud.pid(node)).flatMap(process -> process.info().commandLine()).orElseThrow();
        assertTrue(classPath.contains("runtime/node/target/lazuli/lib"), classPath);
        cloud.nodeIds().forEach(asking -> cloud.nodeIds().forEach(asked -> awaitKnown(asking, asked)));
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
