package io.lazuli.storage.conformance.fault;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.azure.core.util.Context;
import com.azure.storage.queue.QueueClient;
import com.azure.storage.queue.QueueClientBuilder;
import com.azure.storage.queue.models.QueueMessageItem;
import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.storage.conformance.cloud.LazuliCloud;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * A cloud of many nodes on one machine: it forms, serves while as many nodes are dead as every group's majority allows, and
 * becomes whole again. {@code -Dlazuli.fault.nodes=20} says how many; without it nothing runs.
 * {@code lazuli.fault.nodeOptions} are more options of their JVMs.
 */
@EnabledIfSystemProperty(named = "lazuli.fault.nodes", matches = "\\d+")
class ManyNodesIT {

    private static final int NODES = Integer.getInteger("lazuli.fault.nodes", 5);
    private static final String SMALL_HEAPS = "-Xms64m -Xmn32m -Xmx256m";
    private static final String MORE_OPTIONS = System.getProperty("lazuli.fault.nodeOptions", "");
    private static final long WHOLE_MILLIS = TimeUnit.MINUTES.toMillis(10);
    private static final int QUEUES = 6;
    private static final int MESSAGES = 20;
    private static final int RECEIVE_COUNT = 32;
    private static final Duration HIDDEN = Duration.ofHours(1);

    @Test
    void servesWithAllThatWasAcknowledgedWhileAsManyNodesAreDeadAsMajoritiesAllow() {
        try (LazuliCloud cloud = LazuliCloud.start(NODES, SMALL_HEAPS + " " + MORE_OPTIONS)) {
            cloud.keepLogs();
            JsonNode before = cloud.status();
            Set<String> dead = victims(before);
            assertFalse(dead.isEmpty(), before::toString);
            System.out.println(NODES + " nodes are ready; ending " + dead + " of groups " + before.path("groups"));
            List<String> living = new ArrayList<>(cloud.nodeIds());
            living.removeAll(dead);
            List<QueueClient> queues = queues(cloud.connectionString(living.getFirst()));
            Set<String> acknowledged = new TreeSet<>(put(queues, "before"));

            dead.forEach(cloud::kill);
            acknowledged.addAll(put(queues, "without"));
            cloud.awaitWhole(WHOLE_MILLIS);
            acknowledged.addAll(put(queues, "after"));

            assertEquals(acknowledged, received(queues), "acknowledged, and there once");
            cloud.deleteLogs();
        }
    }

    /** As many nodes as possible, so that each group keeps a majority of its voters. The first node answers the clients. */
    private static Set<String> victims(JsonNode status) {
        Set<String> victims = new TreeSet<>();
        for (JsonNode node : status.path("nodes")) {
            String id = node.path("id").asText();
            Set<String> more = new HashSet<>(victims);
            more.add(id);
            boolean allowed = !id.equals("node-1");
            for (JsonNode group : status.path("groups")) {
                int voters = group.path("replicas").size();
                int lost = 0;
                for (JsonNode replica : group.path("replicas")) {
                    lost += more.contains(replica.path("node").asText()) ? 1 : 0;
                }
                allowed &= voters - lost > voters / 2;
            }
            if (allowed && 2 * more.size() < status.path("nodes").size()) {
                victims.add(id);
            }
        }
        return victims;
    }

    private static List<QueueClient> queues(String connection) {
        List<QueueClient> queues = new ArrayList<>();
        for (int number = 0; number < QUEUES; number++) {
            QueueClient queue = new QueueClientBuilder().connectionString(connection).queueName("queue-" + number).buildClient();
            Traffic.create(attempt -> queue.createIfNotExists());
            queues.add(queue);
        }
        return queues;
    }

    private static Set<String> put(List<QueueClient> queues, String when) {
        Set<String> texts = new TreeSet<>();
        for (QueueClient queue : queues) {
            for (int number = 0; number < MESSAGES; number++) {
                String text = queue.getQueueName() + " " + when + " " + number;
                queue.sendMessage(text);
                texts.add(text);
            }
        }
        return texts;
    }

    private static Set<String> received(List<QueueClient> queues) {
        Set<String> texts = new TreeSet<>();
        for (QueueClient queue : queues) {
            List<QueueMessageItem> messages;
            do {
                messages = queue.receiveMessages(RECEIVE_COUNT, HIDDEN, null, Context.NONE).stream().toList();
                messages.forEach(message -> assertEquals(true, texts.add(message.getBody().toString()), "twice"));
            } while (!messages.isEmpty());
        }
        return texts;
    }
}
