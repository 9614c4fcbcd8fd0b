package io.lazuli.systemtest.released;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.azure.data.tables.TableClient;
import com.azure.data.tables.TableServiceClient;
import com.azure.data.tables.TableServiceClientBuilder;
import com.azure.data.tables.models.TableEntity;
import com.azure.data.tables.models.TableItem;
import java.time.OffsetDateTime;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/** The table of the sample content: entities with a property of each type. */
final class SampleTable {

    private static final int ENTITIES = 300;
    private static final int RAW_BYTES = 24;

    private final TableServiceClient service;

    SampleTable(String connectionString) {
        service = new TableServiceClientBuilder().connectionString(connectionString).httpClient(Sample.http()).buildClient();
    }

    void check() {
        assertEquals(List.of("People"), service.listTables().stream().map(TableItem::getName).toList());
        TableClient people = service.getTableClient("People");
        Set<Integer> seen = new HashSet<>();
        for (TableEntity entity : people.listEntities()) {
            int number = (Integer) entity.getProperty("count");
            checkEntity(number, entity);
            seen.add(number);
        }
        assertEquals(ENTITIES, seen.size());
        checkEntity(7, people.getEntity("city-0", "Straße 0007"));
    }

    private static void checkEntity(int number, TableEntity entity) {
        Map<String, Object> properties = new HashMap<>(entity.getProperties());
        properties.keySet().removeIf(name -> name.equals("Timestamp") || name.contains("odata."));
        assertArrayEquals(Sample.bytes("e" + number, RAW_BYTES), (byte[]) properties.remove("raw"));
        assertEquals(Map.of(
                "PartitionKey", "city-" + number % 7, "RowKey", "Straße %04d".formatted(number), "text", "Grüße " + number,
                "count", number, "ratio", number / 4.0, "big", 9007199254740993L + number,
                "when", OffsetDateTime.parse("2024-05-06T07:08:09.1234567Z"),
                "id", UUID.fromString("0f8fad5b-d9cb-469f-a165-70867728950e"), "yes", number % 2 == 0), properties);
    }
}
