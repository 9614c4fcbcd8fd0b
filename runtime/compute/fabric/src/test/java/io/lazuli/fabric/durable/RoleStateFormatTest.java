package io.lazuli.fabric.durable;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lazuli.fabric.api.DurableRecord;
import io.lazuli.spec.role.EntityOptions;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Pins what format level 6 has added. */
class RoleStateFormatTest {

    private static final ObjectMapper JSON = new ObjectMapper();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            removal-requested/1       | {"atMillis":5,"disposal":"DELETE"}
            removal-requested/1       | {"atMillis":5,"disposal":"DELETE_ALL"}
            update-event-type-noted/1 | {"className":"shop.Paid"}
            update-halted/1           | {"error":"it fails"}
            """)
    void storedEventsAreReadWhole(String manifest, String stored) throws IOException {
        DurableRecord event = DurableFormat.fromJson(manifest, (ObjectNode) JSON.readTree(stored));
        assertEquals(manifest, DurableFormat.manifest(event));
        assertEquals(stored, DurableFormat.toJson(event).toString());
    }

    @Test
    void optionsOfEntitiesKeepTheirForm() {
        EntityOptions options = new EntityOptions(List.of("Add"), "Get", 1_000, 7, false);
        ObjectNode stored = StoredOptions.of("entity", options);
        assertEquals("""
                {"entity":{"stateCommand":"Get","idleTimeoutMillis":1000,"maxLive":7,"httpCommands":["Add"]}}""",
                stored.toString());
    }

    @Test
    void pipelinedWritesAreStored() {
        EntityOptions options = new EntityOptions(List.of(), "", 1_000, 7, true);
        ObjectNode stored = StoredOptions.of("entity", options);
        assertEquals("""
                {"entity":{"stateCommand":"","idleTimeoutMillis":1000,"maxLive":7,"httpCommands":[],"pipelined":true}}""",
                stored.toString());
    }
}
