package io.lazuli.systemtest.blobs;

import com.azure.core.util.BinaryData;
import com.azure.storage.blob.BlobContainerClient;
import com.azure.storage.blob.BlobServiceClient;
import com.azure.storage.blob.BlobServiceClientBuilder;
import com.azure.storage.common.StorageSharedKeyCredential;
import com.azure.storage.queue.QueueClient;
import com.azure.storage.queue.QueueServiceClient;
import com.azure.storage.queue.QueueServiceClientBuilder;
import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.systemtest.support.TestPackage;
import io.lazuli.testing.Await;
import io.lazuli.testing.Cloud;
import io.lazuli.testing.TestCloud;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A cloud with deployments of {@link BlobRoles}, and the SDKs' clients of one of its nodes. */
record TriggerCloud(TestCloud cloud, BlobServiceClient blobs, QueueServiceClient queues) {

    static TriggerCloud through(TestCloud cloud, String node) {
        StorageSharedKeyCredential key = new StorageSharedKeyCredential(Cloud.ACCOUNT, Cloud.ACCOUNT_KEY);
        return new TriggerCloud(cloud,
                new BlobServiceClientBuilder().endpoint(cloud.blobEndpoint(node) + "/" + Cloud.ACCOUNT).credential(key)
                        .buildClient(),
                new QueueServiceClientBuilder().endpoint(cloud.queueEndpoint(node) + "/" + Cloud.ACCOUNT).credential(key)
                        .buildClient());
    }

    /** @param keys of its only role {@code work} */
    void deploy(Path directory, String name, Class<?> role, String keys, String... options) throws IOException {
        queues.getQueueClient("seen-" + name).createIfNotExists();
        String jar = TestPackage.of("roles.work { kind = queue, class = \"" + role.getName() + "\", " + keys + " }",
                BlobRoles.class).write(directory.resolve(name + ".jar"));
        cloud.command(Stream.concat(Stream.of("deploy", jar, "--no-wait", "--name", name), Stream.of(options))
                .toArray(String[]::new));
    }

    /** Creates the container if it is missing. */
    void upload(String container, String... names) {
        BlobContainerClient client = blobs.createBlobContainerIfNotExists(container);
        Stream.of(names).forEach(name -> client.getBlobClient(name).upload(BinaryData.fromString(name), true));
    }

    /** Takes the notes of the deployment until these were among them. Returns all that it took, sorted. */
    List<String> awaitSeen(String deployment, Collection<String> wanted) {
        QueueClient notes = queues.getQueueClient("seen-" + deployment);
        List<String> seen = new ArrayList<>();
        Await.until(() -> "these come: " + wanted.stream().filter(one -> !seen.contains(one)).toList(), Await.PATIENCE, () -> {
            notes.receiveMessages(32, Duration.ofDays(1), null, null).forEach(note -> {
                seen.add(note.getBody().toString());
                notes.deleteMessage(note.getMessageId(), note.getPopReceipt());
            });
            return seen.containsAll(wanted);
        });
        return seen.stream().sorted().toList();
    }

    /** Waits for what the management API tells of the role's blobs. */
    JsonNode awaitStatus(String deployment, Predicate<JsonNode> wanted) {
        JsonNode[] last = new JsonNode[1];
        Await.until(() -> "the status changes from " + last[0], Await.PATIENCE, () -> {
            last[0] = cloud.admin().get("/deployments/" + deployment).at("/roles/0/blobs");
            return wanted.test(last[0]);
        });
        return last[0];
    }

    /** Returns the name of the role's queue, when all is handled. */
    String awaitIdle(String deployment) {
        return awaitStatus(deployment, status -> status.path("backlog").asInt(1) == 0 && !status.path("unread").asBoolean())
                .get("queue").asText();
    }
}
