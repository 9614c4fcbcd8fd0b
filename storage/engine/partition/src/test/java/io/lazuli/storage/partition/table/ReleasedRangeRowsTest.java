package io.lazuli.storage.partition.table;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lazuli.storage.partition.ReleasedRows;
import io.lazuli.storage.partition.range.RangeHeader;
import io.lazuli.storage.partition.range.RangeRows;
import io.lazuli.storage.partition.range.RangeSize;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Tables that released versions stored are read for ever. */
class ReleasedRangeRowsTest {

    @Test
    void aRangeOfFormat1IsRead() {
        ReleasedRows rows = new ReleasedRows("format-1-rows.txt", "tdevstoreaccount1-1");
        RangeHeader header = RangeHeader.decode(rows.get(RangeRows.headerKey("devstoreaccount1-1/2")));
        assertEquals(RangeHeader.State.LIVE, header.state());
        assertEquals(0, header.low().length + header.high().length);
        RangeSize size = RangeSize.of(rows.find(RangeRows.sizeKey("devstoreaccount1-1/2")));
        assertEquals(300, size.entities());

        EntityKey key = new EntityKey("city-0", "Straße 0007");
        StoredEntity entity = StoredEntity.of(key, rows.get(RangeRows.entityKey(key.encode())));
        Map<String, EdmValue> properties = new HashMap<>(EntityProperties.decode(entity.properties()));
        assertEquals(24, ((EdmValue.OfBinary) properties.remove("raw")).value().length);
        assertEquals(Map.of(
                "text", new EdmValue.OfString("Grüße 7"), "count", new EdmValue.OfInt32(7), "ratio", new EdmValue.OfDouble(1.75),
                "big", new EdmValue.OfInt64(9_007_199_254_741_000L), "when", new EdmValue.OfDateTime(638_505_760_891_234_567L),
                "id", new EdmValue.OfGuid(UUID.fromString("0f8fad5b-d9cb-469f-a165-70867728950e")),
                "yes", new EdmValue.OfBoolean(false)), properties);
    }
}
