package io.lazuli.systemtest.machines;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.azure.core.util.Context;
import com.azure.storage.common.policy.RequestRetryOptions;
import com.azure.storage.common.policy.RetryPolicyType;
import com.azure.storage.queue.QueueClient;
import com.azure.storage.queue.QueueClientBuilder;
import com.azure.storage.queue.models.QueueMessageItem;
import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.systemtest.load.Traffic;
import io.lazuli.testing.process.LazuliCloud;
import io.lazuli.testsupport.Area;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A cloud of many nodes on one machine: it forms, serves while as many nodes are dead as every group's majority allows, and
 * becomes whole again. {@code -Dlazuli.fault.nodes=20} says how many (5).
 * {@code lazuli.fault.nodeOptions} are more options of their JVMs.
 */
@Tag("long")
@Tag(Area.COMMANDS)
class ManyNodesIT {

    private static final int NODES = Integer.getInteger("lazuli.fault.nodes", 5);
    private static final String SMALL_HEAPS = "-Xms64m -Xmn32m -Xmx256m";
    private static final String MORE_OPTIONS = System.getProperty("lazuli.fault.nodeOptions", "");
    private static final long WHOLE_MILLIS = TimeUnit.MINUTES.toMillis(10);
    private static final int QUEUES = 6;
    private static final int MESSAGES = 20;
    private static final int RECEIVE_COUNT = 32;
    private static final Duration HIDDEN = Duration.ofHours(1);
    /** Answers the clients, so it lives on. */
    private static final String FRONT_NODE = "node-1";
    /** Longer than the store pauses between two moves of replicas. */
    private static final Duration STAYS_SPREAD = Duration.ofSeconds(20);
    private static final Duration POLL = Duration.ofSeconds(5);
    private static final RequestRetryOptions ONE_TRY = new RequestRetryOptions(RetryPolicyType.FIXED, 1, 60, null, null, null);

    /** Messages whose request failed. They may be there or not. */
    private final Set<String> unanswered = new TreeSet<>();

    @Test
    void servesWithAllThatWasAcknowledgedWhileAsManyNodesAreDeadAsMajoritiesAllow() {
        try (LazuliCloud cloud = LazuliCloud.start(NODES, SMALL_HEAPS + " " + MORE_OPTIONS)) {
            cloud.keepLogs();
            System.out.println(Instant.now() + " " + NODES + " nodes are ready");
            List<QueueClient> queues = queues(cloud.connectionString(FRONT_NODE));
            Set<String> acknowledged = new TreeSet<>(put(queues, "before"));
            JsonNode before = awaitSpread(cloud);
            List<String> candidates = cloud.nodeIds().stream().filter(id -> !id.equals(FRONT_NODE)).toList();
            Set<String> dead = victims(voters(before), Set.of(), candidates);
            assertFalse(dead.isEmpty(), before::toString);
            System.out.println(Instant.now() + " ending " + dead + "; voters by group: " + voters(before));
            List<String> living = new ArrayList<>(cloud.nodeIds());
            living.removeAll(dead);

            long killedMillis = System.currentTimeMillis();
            dead.forEach(cloud::kill);
            acknowledged.addAll(put(queues, "without"));
            System.out.println(Instant.now() + " it serves without them");
            cloud.awaitWhole(WHOLE_MILLIS);
            acknowledged.addAll(put(queues, "after"));
            System.out.println(Instant.now() + " it is whole again; failed requests: " + unanswered);
            JsonNode after = cloud.status();

            Set<String> received = received(queues);
            received.removeAll(unanswered);
            assertEquals(acknowledged, received, "acknowledged, and there once");
            assertEquals(List.of(), startedSince(killedMillis, after, living), "no other node has ended");
            if (!Boolean.getBoolean("lazuli.fault.keepLogs")) {
                cloud.deleteLogs();
            }
        }
    }

    /** The status once replicas move no more. Before that, it is not known which nodes a majority can do without. */
    private static JsonNode awaitSpread(LazuliCloud cloud) {
        long deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(WHOLE_MILLIS);
        List<List<String>> known = List.of();
        long sinceNanos = System.nanoTime();
        while (System.nanoTime() - deadlineNanos < 0) {
            JsonNode status = cloud.status();
            if (!status.path("ready").asBoolean() || !voters(status).equals(known)) {
                known = voters(status);
                sinceNanos = System.nanoTime();
            } else if (System.nanoTime() - sinceNanos >= STAYS_SPREAD.toNanos()) {
                return status;
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
        throw new AssertionError("replicas do not come to rest: " + known);
    }

    private static List<List<String>> voters(JsonNode status) {
        return status.path("groups").findValues("replicas").stream()
                .map(replicas -> replicas.findValuesAsText("node").stream().sorted().toList()).toList();
    }

    /** Of these nodes, those that have begun a new life as members. */
    private static List<String> startedSince(long epochMillis, JsonNode status, List<String> ids) {
        List<String> started = new ArrayList<>();
        for (JsonNode node : status.path("nodes")) {
            if (node.path("startedAtMillis").asLong() > epochMillis && ids.contains(node.path("id").asText())) {
                started.add(node.path("id").asText());
            }
        }
        return started;
    }

    /** The chosen nodes and as many of the candidates as possible, so that each group keeps a majority of its voters. */
    private static Set<String> victims(List<List<String>> groups, Set<String> chosen, List<String> candidates) {
        Set<String> most = chosen;
        for (int next = 0; next < candidates.size(); next++) {
            Set<String> more = new TreeSet<>(chosen);
            more.add(candidates.get(next));
            if (groups.stream().allMatch(voters -> 2 * voters.stream().filter(more::contains).count() < voters.size())) {
                Set<String> found = victims(groups, more, candidates.subList(next + 1, candidates.size()));
                most = found.size() > most.size() ? found : most;
            }
        }
        return most;
    }

    private static List<QueueClient> queues(String connection) {
        List<QueueClient> queues = new ArrayList<>();
        for (int number = 0; number < QUEUES; number++) {
            QueueClient queue = new QueueClientBuilder().connectionString(connection).queueName("queue-" + number)
                    .retryOptions(ONE_TRY).buildClient();
            Traffic.create(attempt -> queue.createIfNotExists());
            queues.add(queue);
        }
        return queues;
    }

    private Set<String> put(List<QueueClient> queues, String when) {
        Set<String> texts = new TreeSet<>();
        for (QueueClient queue : queues) {
            for (int number = 0; number < MESSAGES; number++) {
                String name = queue.getQueueName() + " " + when + " " + number;
                Traffic.create(attempt -> {
                    String text = name + " " + attempt;
                    unanswered.add(text);
                    queue.sendMessage(text);
                    unanswered.remove(text);
                    texts.add(text);
                });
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
