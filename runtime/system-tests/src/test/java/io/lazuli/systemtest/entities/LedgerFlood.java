package io.lazuli.systemtest.entities;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** Full load on {@link LedgerRole}s: each client appends and counts as fast as it is answered, and checks each count. */
final class LedgerFlood implements AutoCloseable {

    /** Enough for every node to have some. */
    private static final int KEYS = 24;
    /** The clients of a group send to the same key for a turn, so that its commands queue up. */
    private static final int GROUPS = 6;
    private static final int APPENDS_PER_TURN = 16;
    private static final int APPENDS_PER_COUNT = 3;

    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final LedgerTraffic traffic;
    private final String ledgers;
    private final List<Thread> clients;
    private final Queue<String> faults = new ConcurrentLinkedQueue<>();
    private final AtomicInteger answered = new AtomicInteger();
    private volatile boolean closed;

    /** @param ledgers ends with a slash */
    LedgerFlood(LedgerTraffic traffic, String ledgers, int clients) {
        this.traffic = traffic;
        this.ledgers = ledgers;
        this.clients = IntStream.range(0, clients)
                .mapToObj(client -> Thread.startVirtualThread(() -> run(client % GROUPS))).toList();
    }

    private void run(int group) {
        try {
            for (int round = 1; !closed; round++) {
                int id = traffic.nextId();
                int key = LedgerTraffic.KEYS - 1 - (id / APPENDS_PER_TURN + group * KEYS / GROUPS) % KEYS;
                post(key, LedgerTraffic.append(id)).ifPresent(answer -> traffic.note(key, id, isOk(answer),
                        answer.statusCode() == HttpURLConnection.HTTP_UNAVAILABLE, answer.body()));
                if (round % APPENDS_PER_COUNT == 0) {
                    count(key);
                }
            }
        } catch (InterruptedException | RuntimeException e) {
            faults.add(e.toString());
        }
    }

    private void count(int key) throws InterruptedException {
        int seenBefore = traffic.seenLength(key);
        post(key, "{\"type\": \"Count\"}").filter(LedgerFlood::isOk).map(answer -> Integer.parseInt(answer.body()))
                .ifPresent(count -> {
                    if (count < seenBefore) {
                        faults.add("a stale read: key " + key + " has " + count + " ids after it had " + seenBefore);
                    }
                    traffic.saw(key, count);
                });
    }

    /** Empty if the connection has failed. */
    private Optional<HttpResponse<String>> post(int key, String command) throws InterruptedException {
        try {
            HttpResponse<String> answer = http.send(HttpRequest.newBuilder(URI.create(ledgers + key))
                    .POST(HttpRequest.BodyPublishers.ofString(command)).build(), HttpResponse.BodyHandlers.ofString());
            answered.addAndGet(isOk(answer) ? 1 : 0);
            return Optional.of(answer);
        } catch (IOException e) {
            System.out.println("a command of the full load has no answer: " + e);
            return Optional.empty();
        }
    }

    private static boolean isOk(HttpResponse<String> answer) {
        return answer.statusCode() == HttpURLConnection.HTTP_OK;
    }

    @Override
    public void close() {
        closed = true;
        clients.forEach(client -> assertDoesNotThrow(() -> client.join()));
        http.close();
        assertEquals(List.of(), List.copyOf(faults));
        assertTrue(answered.get() > 0, "the full load got no answer");
    }
}
