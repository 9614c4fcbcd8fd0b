package io.lazuli.storage.service.backup;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.api.backup.BackupException;
import io.lazuli.api.backup.Entry;
import io.lazuli.storage.partition.table.EdmType;
import io.lazuli.storage.partition.table.EdmValue;
import io.lazuli.storage.partition.table.EntityKey;
import io.lazuli.storage.partition.table.EntityProperties;
import io.lazuli.storage.partition.table.StoredEntity;
import io.lazuli.testsupport.TestSeed;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Entities come back from their JSON byte for byte. {@code -Dlazuli.seed} repeats a run. */
class EntityJsonTest {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final long MAX_TICKS = 3_155_378_975_999_999_999L;
    private static final double[] ODD_DOUBLES = {
        Double.NaN, -0.0, 0.0, Double.POSITIVE_INFINITY, Double.NEGATIVE_INFINITY, Double.MIN_VALUE, Double.MAX_VALUE, 1};
    private static final String DOCUMENTED = """
            {"partitionKey":"p","rowKey":"r","timestamp":"2026-01-02T03:04:05.123456700Z","properties":[\
            {"name":"b","type":"Edm.Int64","value":"9007199254740993"},{"name":"a","type":"Edm.Int32","value":7}]}""";

    @Test
    void everyTypeAndValueAndTheirOrderComeBack() throws IOException {
        long seed = TestSeed.get();
        Random random = new Random(seed);
        for (int run = 0; run < 500; run++) {
            Map<String, EdmValue> properties = new LinkedHashMap<>();
            for (int i = random.nextInt(12); i > 0; i--) {
                properties.put(text(random, 'A'), value(random));
            }
            StoredEntity entity = new StoredEntity(new EntityKey(text(random, ' '), text(random, ' ')),
                    random.nextLong(MAX_TICKS), EntityProperties.encode(properties));

            StoredEntity back = read(JSON.writeValueAsString(EntityJson.entryOf(entity).value()));

            assertEquals(entity.key(), back.key(), "seed " + seed);
            assertEquals(entity.timestampTicks(), back.timestampTicks(), "seed " + seed);
            assertArrayEquals(entity.properties(), back.properties(), "seed " + seed);
        }
    }

    @Test
    void formIsAsDocumented() throws IOException {
        assertEquals(DOCUMENTED, JSON.writeValueAsString(EntityJson.entryOf(read(DOCUMENTED)).value()));
    }

    @Test
    void entryThatIsNoEntityIsRefusedWithItsKey() {
        for (String broken : List.of(DOCUMENTED.replace("Edm.Int32", "Edm.Decimal"), DOCUMENTED.replace(":7", ":7.5"),
                DOCUMENTED.replace("\"p\"", "\"p\\u0000\""), DOCUMENTED.replace("2026-", "x"),
                DOCUMENTED.replace("993", "x"), "{}")) {
            BackupException refusal = assertThrows(BackupException.class, () -> read(broken), broken);
            assertEquals(BackupException.Reason.FAILED, refusal.reason());
            assertTrue(refusal.getMessage().contains("p/r"), refusal.getMessage());
        }
    }

    private static StoredEntity read(String json) throws IOException {
        return EntityJson.entityOf(new Entry("p/r", (ObjectNode) JSON.readTree(json)));
    }

    private static EdmValue value(Random random) {
        return switch (EdmType.values()[random.nextInt(EdmType.values().length)]) {
            case STRING -> new EdmValue.OfString(text(random, 0));
            case INT32 -> new EdmValue.OfInt32(random.nextInt());
            case INT64 -> new EdmValue.OfInt64(random.nextLong());
            case DOUBLE -> new EdmValue.OfDouble(random.nextBoolean()
                    ? ODD_DOUBLES[random.nextInt(ODD_DOUBLES.length)]
                    : Math.scalb(random.nextGaussian(), random.nextInt(-1070, 1020)));
            case BOOLEAN -> new EdmValue.OfBoolean(random.nextBoolean());
            case DATE_TIME -> new EdmValue.OfDateTime(
                    random.nextBoolean() ? random.nextLong(MAX_TICKS) : random.nextInt(2) * MAX_TICKS);
            case GUID -> new EdmValue.OfGuid(new UUID(random.nextLong(), random.nextLong()));
            case BINARY -> {
                byte[] bytes = new byte[random.nextInt(9)];
                random.nextBytes(bytes);
                yield new EdmValue.OfBinary(bytes);
            }
        };
    }

    private static String text(Random random, int lowest) {
        StringBuilder text = new StringBuilder();
        for (int i = random.nextInt(6); i > 0; i--) {
            text.appendCodePoint(random.nextBoolean() ? random.nextInt(lowest, 0x100) : random.nextInt(0xE000, 0x12000));
        }
        return text.toString();
    }
}
