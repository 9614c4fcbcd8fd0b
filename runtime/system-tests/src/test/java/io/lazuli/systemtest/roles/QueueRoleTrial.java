package io.lazuli.systemtest.roles;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.host.HostSettings.QueueSettings;
import io.lazuli.host.queue.QueueClient;
import io.lazuli.role.RoleQueue;
import io.lazuli.spec.instance.StorageAccess;
import io.lazuli.systemtest.support.EchoRole;
import io.lazuli.testing.Await;
import io.lazuli.testing.Cloud;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** An {@link ObedientRole} on a real cloud, with its queue and its notes. */
final class QueueRoleTrial {

    static final String NAME = "tasks";

    final RoleQueue queue;
    private final Cloud cloud;
    private final Path files;

    QueueRoleTrial(Cloud cloud, Path files) {
        this.cloud = cloud;
        this.files = files;
        this.queue = queueOf(cloud, NAME);
    }

    /** Its calls go on at another node when one has died. */
    static RoleQueue queueOf(Cloud cloud, String name) {
        List<URI> endpoints =
                cloud.nodeIds().stream().map(node -> URI.create(cloud.queueEndpoint(node) + "/" + Cloud.ACCOUNT)).toList();
        return new QueueClient(
                new StorageAccess("", endpoints, Cloud.ACCOUNT, Cloud.ACCOUNT_KEY),
                new QueueSettings(120_000, 50, 1_000, 60_000)).queue(name, new CompletableFuture<>());
    }

    void deploy(String keys) throws IOException {
        String conf = "roles.%s { class = %s, %s }".formatted(NAME, ObedientRole.class.getName(), keys);
        Path jar = EchoRole.writePackage(files.resolve("tasks.jar"), conf, List.of(ObedientRole.class));
        cloud.command("deploy", jar.toString(), "--set", NAME + ".directory=" + files);
    }

    void remove() {
        cloud.command("rm", NAME);
    }

    List<String> notes(String name) {
        try {
            return Files.exists(files.resolve(name)) ? Files.readAllLines(files.resolve(name)) : List.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void awaitEmpty() {
        Await.until("the queue is empty", () -> queue.approximateMessageCount() == 0);
    }

    /** A message of the largest size and one that kills its JVM become poison. A planned stop costs no attempt. */
    void checkPoisonAndStops() throws IOException {
        deploy("kind = queue, max-attempts = 1, visibility-timeout = 15 s, stop-timeout = 10 s");
        String largest = "&".repeat(64 << 10);
        queue.put(largest);
        awaitEmpty();
        assertEquals(1, cloud.command("queue", "requeue", NAME, "--json").json().path("requeued").asInt());
        awaitEmpty();
        assertEquals(List.of("1", "1"), notes("fail"));
        queue.put("halt");
        awaitEmpty();
        JsonNode poison = cloud.command("queue", "poison", NAME, "--json").json();
        assertEquals(List.of(largest, "halt"), poison.findValuesAsText("text"));
        assertEquals("java.io.IOException: <no>  1", poison.findValuesAsText("error").getFirst());
        assertTrue(poison.findValuesAsText("error").getLast().contains("its process ended"));

        queue.put("wait");
        Await.until("the handler runs", () -> !notes("wait").isEmpty());
        remove();
        RoleQueue.Message back = queue.receive(1, Duration.ofMinutes(1), Duration.ofMinutes(2)).getFirst();
        assertEquals(notes("wait").getFirst(), back.id() + " " + back.dequeueCount());
        queue.delete(back);
    }
}
