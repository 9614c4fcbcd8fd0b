package io.lazuli.storage.conformance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.azure.data.tables.TableClient;
import com.azure.data.tables.TableServiceClientBuilder;
import com.azure.data.tables.models.ListEntitiesOptions;
import com.azure.data.tables.models.TableEntity;
import com.azure.data.tables.models.TableTransactionAction;
import com.azure.data.tables.models.TableTransactionActionType;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** Queries a PartitionKey of several internal pages while transactions change every fifth of its entities. */
final class WholeTransactions {

    private static final int PER_TRANSACTION = 100;
    private static final int STRIDE = 5;
    private static final int ROUNDS = 30;

    private WholeTransactions() {}

    static void check(String connectionString) {
        TableClient table = new TableServiceClientBuilder().connectionString(connectionString).buildClient().createTable("whole");
        IntStream.range(0, STRIDE).forEach(offset -> write(table, offset, 1));
        CompletableFuture<Void> writer = CompletableFuture.runAsync(
                () -> IntStream.rangeClosed(2, ROUNDS).forEach(value -> write(table, 0, value)), Thread.ofPlatform()::start);
        ListEntitiesOptions query = new ListEntitiesOptions().setFilter("PartitionKey eq 'p' and v ge 1");
        do {
            // The first answer alone, as for a client that ignores continuation tokens.
            List<TableEntity> answer = table.listEntities(query, null, null).iterableByPage().iterator().next().getValue();
            assertEquals(STRIDE * PER_TRANSACTION, answer.size());
            List<Object> values = IntStream.range(0, PER_TRANSACTION)
                    .mapToObj(i -> answer.get(STRIDE * i).getProperty("v")).distinct().toList();
            assertEquals(1, values.size(), () -> "an answer shows parts of the transactions " + values);
        } while (!writer.isDone());
        writer.join();
    }

    private static void write(TableClient table, int offset, int value) {
        table.submitTransaction(IntStream.range(0, PER_TRANSACTION)
                .mapToObj(i -> new TableEntity("p", Integer.toString(1_000 + STRIDE * i + offset)).addProperty("v", value))
                .map(entity -> new TableTransactionAction(TableTransactionActionType.UPSERT_REPLACE, entity)).toList());
    }
}
