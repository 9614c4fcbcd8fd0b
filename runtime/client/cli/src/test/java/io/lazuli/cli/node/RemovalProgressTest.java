package io.lazuli.cli.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lazuli.api.ApiJson;
import io.lazuli.api.storage.PartitionApi;
import java.util.List;
import org.junit.jupiter.api.Test;

class RemovalProgressTest {

    private static final String EMPTY = """
            {"nodes": [{"node": "a", "answered": true, "chunks": 0, "damagedChunks": 0}],
             "placement": {"tableVersion": 3, "complete": true, "moves": [], "members": [{"node": "a", "state": "leaving",
               "slots": 0, "answered": true, "surveyed": true, "surplusChunks": 0, "disks": [{"state": "in_use"}]}]}}""";

    @Test
    void aLivingNodeMayBeWipedOnlyWhenItKnowsThatItLeavesAndIsEmpty() {
        assertEquals("", pending(EMPTY));
        for (String json : List.of(EMPTY.replace("leaving", "active"), with("slots", 1), with("surveyed", false),
                with("chunks", 1), with("surplusChunks", 1), EMPTY.replace("in_use", "opening"),
                with("complete", false).replace("in_use", "offline"))) {
            assertFalse(pending(json).isEmpty(), json);
        }
    }

    @Test
    void aSilentNodeMayBeWipedOnlyWhenItHasLeftTheTable() {
        assertTrue(pending(with("answered", false)).startsWith("a does not answer"));
        assertFalse(pending("{\"placement\": {\"tableVersion\": 0}}").isEmpty());
        assertEquals("", pending("{\"placement\": {\"tableVersion\": 4}}"));
    }

    @Test
    void blobsAreCheckedUnlessTheNodeAndAllItsDisksAnswer() {
        assertFalse(mayHideChunks(EMPTY));
        assertTrue(mayHideChunks(EMPTY.replace("in_use", "offline")));
        assertTrue(mayHideChunks("{\"placement\": {\"tableVersion\": 4}}"));
        assertFalse(mayHideChunks("{}"), "an older cloud has no such search, and waits for the chunks by itself");
    }

    @Test
    void damagedChunksThatRemainAreNamed() {
        assertTrue(pending(with("damagedChunks", 2)).startsWith("only 2 damaged chunks left on a"));
    }

    @Test
    void progressHasTheRemainingTime() {
        assertEquals("Removal of a: 25%, 3.0 KiB left, about 5 minutes at 10 B/s", pending(with("chunks", 3).replace("[]", """
                [{"kind": "removal", "node": "a", "doneBytes": 1024, "pendingBytes": 3072, "bytesPerSecond": 10,
                  "remainingSeconds": 308}]""")));
    }

    private static boolean mayHideChunks(String json) {
        return RemovalProgress.mayHideChunks("a", ApiJson.read(json, PartitionApi.Chunks.class).placement());
    }

    private static String with(String field, Object value) {
        return EMPTY.replaceAll("(\"" + field + "\": )\\w+", "$1 " + value);
    }

    private static String pending(String json) {
        return RemovalProgress.pending("a", ApiJson.read(json, PartitionApi.Chunks.class)).orElse("");
    }
}
