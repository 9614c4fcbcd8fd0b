package io.lazuli.systemtest.load;

import static org.junit.jupiter.api.Assertions.assertFalse;

import com.azure.core.util.Context;
import com.azure.data.tables.TableClient;
import com.azure.data.tables.models.ListEntitiesOptions;
import com.azure.storage.queue.QueueClient;
import com.azure.storage.queue.models.QueueMessageItem;
import com.fasterxml.jackson.databind.JsonNode;
import io.lazuli.security.AccountSas;
import io.lazuli.security.SigningKey;
import io.lazuli.systemtest.load.ConstantRateClient.Call;
import io.lazuli.systemtest.load.ConstantRateClient.Operation;
import io.lazuli.testing.process.LazuliCloud;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.BitSet;
import java.util.List;
import java.util.Map;

/** Requests that write numbers into the queue and the table {@link #NAME}, for a {@link ConstantRateClient}. */
public final class NumberedOrders {

    public static final String NAME = "orders";
    public static final String PATH = "/" + LazuliCloud.ACCOUNT + "/" + NAME;
    public static final String SIGNATURE = "?" + AccountSas
            .until(Instant.now().plus(1, ChronoUnit.DAYS).truncatedTo(ChronoUnit.SECONDS).toString(), "bqt", "sco", "rwdlacup")
            .token(LazuliCloud.ACCOUNT, SigningKey.ofBase64(LazuliCloud.ACCOUNT_KEY));
    public static final Map<String, String> HEADERS = Map.of(
            "x-ms-version", "2021-12-02", "Content-Type", "application/json", "Accept", "application/json",
            "Prefer", "return-no-content");

    private static final int RECEIVE_COUNT = 32;
    /** Longer than the queue is read. */
    private static final Duration HIDDEN = Duration.ofHours(1);

    private NumberedOrders() {}

    public static Operation putsAt(JsonNode node) {
        String url = node.at("/endpoints/queue").asText() + PATH + "/messages" + SIGNATURE;
        return new Operation("queue", "put", number ->
                Call.post(url, HEADERS, "<QueueMessage><MessageText>" + number + "</MessageText></QueueMessage>"));
    }

    public static Operation insertsAt(JsonNode node) {
        String url = node.at("/endpoints/table").asText() + PATH + SIGNATURE;
        return new Operation("table", "insert", number ->
                Call.post(url, HEADERS, "{\"PartitionKey\":\"p\",\"RowKey\":\"" + number + "\"}"));
    }

    /** The numbers that are in the queue or in the table. The messages stay hidden afterwards. */
    public static BitSet stored(QueueClient queue, TableClient table) {
        BitSet found = new BitSet();
        List<QueueMessageItem> messages;
        do {
            messages = queue.receiveMessages(RECEIVE_COUNT, HIDDEN, null, Context.NONE).stream().toList();
            for (QueueMessageItem message : messages) {
                int number = Integer.parseInt(message.getBody().toString());
                assertFalse(found.get(number), "put twice, though a client sends each message once: " + number);
                found.set(number);
            }
        } while (!messages.isEmpty());
        table.listEntities(new ListEntitiesOptions().setSelect(List.of("RowKey")), null, null)
                .forEach(entity -> found.set(Integer.parseInt(entity.getProperty("RowKey").toString())));
        return found;
    }
}
