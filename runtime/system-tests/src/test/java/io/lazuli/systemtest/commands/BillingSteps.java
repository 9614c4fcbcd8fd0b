package io.lazuli.systemtest.commands;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.azure.storage.blob.BlobContainerClient;
import com.azure.storage.blob.BlobServiceClient;
import com.azure.storage.blob.BlobServiceClientBuilder;
import com.azure.storage.queue.QueueServiceClient;
import com.azure.storage.queue.QueueServiceClientBuilder;
import com.azure.storage.queue.models.QueueAnalyticsLogging;
import com.azure.storage.queue.models.QueueRetentionPolicy;
import com.azure.storage.queue.models.QueueServiceProperties;
import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.testing.Await;
import io.lazuli.testing.process.LazuliCloud;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.stream.Collectors;

/** The steps of {@link CommandLineIT} about bills and logs. */
final class BillingSteps {

    private BillingSteps() {}

    /** The deployment "wc" has two instances. */
    static void aBudgetStopsATaggedDeploymentUntilItIsResumed(LazuliCloud cloud, Path files) throws IOException {
        Path sheet = Files.writeString(files.resolve("prices.txt"), "currency USD\ninstances 3600 per hour\n");
        cloud.command("prices", "set", sheet.toString(), "--from", YearMonth.now(ZoneOffset.UTC).atDay(1).toString());
        cloud.command("tag", "deployment/wc", "team=words");
        cloud.command("budget", "set", "small", "1", "--for", "team=words", "--stop");
        Await.until("the budget stops it", () -> CommandLineIT.instances(cloud).isEmpty());
        Await.until("the status says why", () -> cloud.status().toString().contains("budget 'small' has reached 100%"));
        Await.until("each second costs one dollar", () -> {
            JsonNode used = cloud.command("usage", "--for", "deployment/wc", "--json").json();
            JsonNode bill = cloud.command("bill", "--for", "team=words", "--json").json();
            return bill.path("total").asText().equals(used.path("lines").path(0).path("quantity").asText() + ".00");
        });
        cloud.command("budget", "resume", "small");
        Await.until("it runs again", () -> CommandLineIT.instances(cloud).size() == 2);
        cloud.command("budget", "rm", "small");
    }

    static void theRequestsOfAllNodesAreLogged(LazuliCloud cloud) {
        BlobServiceClient blobs = new BlobServiceClientBuilder().connectionString(cloud.connectionString("node-1")).buildClient();
        BlobContainerClient logs = blobs.getBlobContainerClient("$logs");
        queues(cloud, "node-1").setProperties(new QueueServiceProperties().setAnalyticsLogging(new QueueAnalyticsLogging()
                .setVersion("1.0").setRead(true).setRetentionPolicy(new QueueRetentionPolicy().setEnabled(true).setDays(1))));
        Await.until("each node has written a log", () -> {
            cloud.nodeIds().forEach(node -> queues(cloud, node).getQueueClient("letters").peekMessage());
            String text = !logs.exists() ? "" : logs.listBlobs().stream()
                    .map(log -> logs.getBlobClient(log.getName()).downloadContent().toString()).collect(Collectors.joining());
            return cloud.nodeIds().stream().allMatch(node -> text.lines()
                    .anyMatch(line -> line.contains(";PeekMessages;Success;200;") && line.contains(cloud.queueEndpoint(node))));
        });
        assertTrue(blobs.listBlobContainers().stream().noneMatch(container -> container.getName().equals("$logs")));
    }

    private static QueueServiceClient queues(LazuliCloud cloud, String node) {
        return new QueueServiceClientBuilder().connectionString(cloud.connectionString(node)).buildClient();
    }
}
