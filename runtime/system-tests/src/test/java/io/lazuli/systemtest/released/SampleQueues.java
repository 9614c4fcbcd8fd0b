package io.lazuli.systemtest.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.azure.storage.queue.QueueClient;
import com.azure.storage.queue.QueueServiceClient;
import com.azure.storage.queue.QueueServiceClientBuilder;
import com.azure.storage.queue.models.QueueItem;
import com.azure.storage.queue.models.QueueMessageItem;
import com.azure.storage.queue.models.QueueProperties;
import com.azure.storage.queue.models.QueueSignedIdentifier;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The queues of the sample content, and what a role makes of a line. */
final class SampleQueues {

    private static final int BATCH = 32;
    private static final Duration HIDDEN = Duration.ofMinutes(10);
    private static final int NEVER = 9999;
    /** Of 40 orders, five were received and two of these deleted. */
    private static final int FIRST_ORDER = 2;
    private static final int FIRST_UNTOUCHED = 5;
    private static final int ORDERS = 40;

    private final QueueServiceClient service;

    SampleQueues(String connectionString) {
        service = new QueueServiceClientBuilder()
                .connectionString(connectionString).httpClient(Sample.http()).retryOptions(Sample.retries()).buildClient();
    }

    /**
     * Receives all messages of the queue.
     *
     * @param names of all queues, also those that roles have made
     */
    void check(String... names) {
        assertEquals(List.of(names), service.listQueues().stream().map(QueueItem::getName).toList());
        QueueClient orders = service.getQueueClient("orders");
        QueueProperties properties = orders.getProperties();
        assertEquals(ORDERS - FIRST_ORDER, properties.getApproximateMessagesCountLong());
        assertEquals(Map.of("owner", "shop"), properties.getMetadata());
        List<QueueSignedIdentifier> policies = orders.getAccessPolicy().stream().toList();
        assertEquals(1, policies.size());
        assertEquals("readers", policies.getFirst().getId());
        assertEquals(OffsetDateTime.parse("2024-01-01T00:00:00Z"), policies.getFirst().getAccessPolicy().getStartsOn());
        assertEquals(OffsetDateTime.parse("2034-01-01T00:00:00Z"), policies.getFirst().getAccessPolicy().getExpiresOn());
        assertEquals("rp", policies.getFirst().getAccessPolicy().getPermissions());

        Map<String, QueueMessageItem> received = new HashMap<>();
        Sample.await("all orders are received", () -> {
            for (QueueMessageItem message : orders.receiveMessages(BATCH, HIDDEN, null, null)) {
                received.putIfAbsent(message.getBody().toString(), message);
            }
            return received.size() >= ORDERS - FIRST_ORDER;
        });
        assertEquals(
                IntStream.range(FIRST_ORDER, ORDERS).mapToObj(SampleQueues::order).collect(Collectors.toSet()),
                received.keySet());
        received.values().forEach(message -> assertEquals(NEVER, message.getExpirationTime().getYear()));
        for (int i = FIRST_ORDER; i < FIRST_UNTOUCHED; i++) {
            assertTrue(received.get(order(i)).getDequeueCount() > 1, order(i) + " had been received before");
        }
    }

    private static String order(int number) {
        return "order " + number + " <&> ü";
    }

    /** Puts a line as role {@code word-count} takes it; returns when it was put. */
    OffsetDateTime putLine(String linesQueue) {
        return service.getQueueClient(linesQueue).sendMessage("doc:0\tto be or not to be").getInsertionTime();
    }

    /** Waits for what the role makes of that line; returns when the role put it. */
    OffsetDateTime awaitCounts(String totalsQueue) {
        QueueClient totals = service.getQueueClient(totalsQueue);
        List<QueueMessageItem> received = new ArrayList<>();
        Sample.await("there are counts in " + totalsQueue, () -> {
            if (exists(totalsQueue)) {
                totals.receiveMessages(1).forEach(received::add);
            }
            return !received.isEmpty();
        });
        QueueMessageItem counts = received.getFirst();
        assertEquals("doc:0\tbe=2 not=1 or=1 to=2", counts.getBody().toString());
        totals.deleteMessage(counts.getMessageId(), counts.getPopReceipt());
        return counts.getInsertionTime();
    }

    /** Roles make their queues when they start. */
    private boolean exists(String queue) {
        return service.listQueues().stream().anyMatch(item -> item.getName().equals(queue));
    }

    void delete(String queue) {
        service.deleteQueue(queue);
    }
}
