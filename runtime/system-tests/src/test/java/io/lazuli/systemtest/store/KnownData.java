package io.lazuli.systemtest.store;

import com.azure.core.credential.AzureNamedKeyCredential;
import com.azure.core.http.policy.FixedDelayOptions;
import com.azure.core.http.policy.RetryOptions;
import com.azure.core.util.BinaryData;
import com.azure.data.tables.TableServiceClient;
import com.azure.data.tables.TableServiceClientBuilder;
import com.azure.data.tables.models.TableEntity;
import com.azure.storage.blob.BlobContainerClient;
import com.azure.storage.blob.BlobContainerClientBuilder;
import com.azure.storage.common.StorageSharedKeyCredential;
import com.azure.storage.common.policy.RequestRetryOptions;
import com.azure.storage.common.policy.RetryPolicyType;
import com.azure.storage.queue.QueueClient;
import com.azure.storage.queue.QueueClientBuilder;
import io.lazuli.systemtest.load.Traffic;
import io.lazuli.testing.process.MachineCloud;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

/** Messages, entities and blobs that a cloud has acknowledged. Looking for them changes nothing, so it can be repeated. */
final class KnownData {

    private static final String NAME = "known";
    private static final RequestRetryOptions ONE_TRY = new RequestRetryOptions(RetryPolicyType.FIXED, 1, 30, null, null, null);
    /** Too large to be kept in a row. */
    private static final int BLOB_BYTES = 300_000;
    /** Some dozens of entities fill the log up to the next snapshot. */
    private static final int PADDING_BYTES = 4_000;

    private final MachineCloud cloud;
    private int messages;
    private int entities;
    private int blobs;

    KnownData(MachineCloud cloud) {
        this.cloud = cloud;
        Traffic.create(attempt -> queue("node-1").createIfNotExists());
        Traffic.create(attempt -> tables("node-1").createTableIfNotExists(NAME));
        Traffic.create(attempt -> container("node-1").createIfNotExists());
    }

    void putMessages(String node, int count) {
        QueueClient queue = queue(node);
        for (int i = 0; i < count; i++) {
            Traffic.create(attempt -> queue.sendMessage("message " + messages));
            messages++;
        }
    }

    /** Adds so many messages and entities, and one blob. */
    void add(String node, int count) {
        putMessages(node, count);
        var table = tables(node).getTableClient(NAME);
        for (int i = 0; i < count; i++) {
            TableEntity entity = new TableEntity("p", "e" + entities).addProperty("padding", bytes(entities, PADDING_BYTES));
            Traffic.create(attempt -> table.upsertEntity(entity));
            entities++;
        }
        Traffic.create(attempt ->
                container(node).getBlobClient("b" + blobs).upload(BinaryData.fromBytes(bytes(blobs, BLOB_BYTES)), true));
        blobs++;
    }

    /** What this node does not serve as it was written. */
    List<String> missing(String node) {
        List<String> missing = new ArrayList<>();
        try {
            long counted = queue(node).getProperties().getApproximateMessagesCountLong();
            if (counted < messages) {
                missing.add("the queue has " + counted + " of " + messages + " messages");
            }
            long sound = tables(node).getTableClient(NAME).listEntities().stream().filter(entity -> Arrays.equals(
                    bytes(Integer.parseInt(entity.getRowKey().substring(1)), PADDING_BYTES),
                    (byte[]) entity.getProperty("padding"))).count();
            if (sound != entities) {
                missing.add("the table has " + sound + " of " + entities + " entities");
            }
            BlobContainerClient container = container(node);
            for (int i = 0; i < blobs; i++) {
                if (!Arrays.equals(bytes(i, BLOB_BYTES), container.getBlobClient("b" + i).downloadContent().toBytes())) {
                    missing.add("blob " + i + " has other bytes");
                }
            }
        } catch (RuntimeException e) {
            missing.add(e.toString().lines().findFirst().orElseThrow());
        }
        return missing;
    }

    private static byte[] bytes(int number, int length) {
        byte[] bytes = new byte[length];
        new Random(number).nextBytes(bytes);
        return bytes;
    }

    private QueueClient queue(String node) {
        return new QueueClientBuilder().endpoint(cloud.endpoint(node, "queue")).queueName(NAME).retryOptions(ONE_TRY)
                .credential(new StorageSharedKeyCredential(MachineCloud.ACCOUNT, cloud.key())).buildClient();
    }

    private TableServiceClient tables(String node) {
        return new TableServiceClientBuilder().endpoint(cloud.endpoint(node, "table"))
                .retryOptions(new RetryOptions(new FixedDelayOptions(0, Duration.ofSeconds(1))))
                .credential(new AzureNamedKeyCredential(MachineCloud.ACCOUNT, cloud.key())).buildClient();
    }

    private BlobContainerClient container(String node) {
        return new BlobContainerClientBuilder().endpoint(cloud.endpoint(node, "blob")).containerName(NAME).retryOptions(ONE_TRY)
                .credential(new StorageSharedKeyCredential(MachineCloud.ACCOUNT, cloud.key())).buildClient();
    }
}
