package io.lazuli.systemtest.entities;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.lazuli.systemtest.load.ConstantRateClient.Call;
import io.lazuli.systemtest.load.ConstantRateClient.Operation;
import io.vertx.core.http.HttpMethod;
import java.io.IOException;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;

/** Appends to {@link LedgerRole}s by HTTP, each attempt with an id of its own, and compares the answers with what they store. */
final class LedgerTraffic {

    static final int KEYS = 40;
    private static final ObjectMapper JSON = new ObjectMapper();

    private final AtomicInteger ids = new AtomicInteger();
    private final Map<Integer, String> answers = new ConcurrentHashMap<>();
    private final AtomicIntegerArray seenLengths = new AtomicIntegerArray(KEYS);
    /** Refused with 503, which promises that nothing was done. */
    private final Set<Integer> unhandled = ConcurrentHashMap.newKeySet();

    /** The header asks the gateway to repeat a request, which it must not do for an entity. @param ledgers ends with a slash */
    Operation at(String ledgers) {
        return at(ledgers, id -> id % KEYS);
    }

    Operation at(String ledgers, IntUnaryOperator keyOfId) {
        return new Operation("entities", "append", number -> {
            int id = nextId();
            int key = keyOfId.applyAsInt(id);
            return new Call(HttpMethod.POST, ledgers + key, Map.of("Idempotency-Key", "k" + id), append(id), answer ->
                    note(key, id, answer.succeeded(), !answer.succeeded() && answer.refusal().startsWith("503"), answer.body()));
        });
    }

    int nextId() {
        return ids.getAndIncrement();
    }

    static String append(int id) {
        return "{\"type\": \"Append\", \"id\": " + id + "}";
    }

    void note(int key, int id, boolean answered, boolean unavailable, String body) {
        if (answered) {
            answers.put(id, body);
            saw(key, 1 + assertDoesNotThrow(() -> JSON.readTree(body)).path("position").asInt());
        } else if (unavailable) {
            unhandled.add(id);
        }
    }

    /** An answer has shown that the key has so many ids. */
    void saw(int key, int length) {
        seenLengths.accumulateAndGet(key, length, Math::max);
    }

    int seenLength(int key) {
        return seenLengths.get(key);
    }

    /** Two writers of a key would have given one position twice. @param stored the JSON of a key's ids */
    void verify(IntFunction<String> stored) throws IOException {
        Set<Integer> seen = new HashSet<>();
        for (int key = 0; key < KEYS; key++) {
            int[] ledger = JSON.readValue(stored.apply(key), int[].class);
            assertTrue(ledger.length >= seenLength(key), "key " + key + " has shown ids that are not stored");
            int version = 0;
            for (int position = 0; position < ledger.length; position++) {
                int id = ledger[position];
                assertTrue(seen.add(id), id + " stands twice");
                assertFalse(unhandled.contains(id), id + " was said to be not handled");
                if (answers.containsKey(id)) {
                    JsonNode answer = JSON.readTree(answers.get(id));
                    assertEquals(position, answer.path("position").asInt(), "position of " + id);
                    assertTrue(answer.path("version").asInt() >= version, "key " + key + " went back to old code");
                    version = answer.path("version").asInt();
                }
            }
        }
        assertTrue(seen.containsAll(answers.keySet()), "answered ids are lost");
        System.out.println(ids + " attempts, " + answers.size() + " answered, " + seen.size() + " stored, none twice");
    }
}
